import type { CustomResourceDefinition, Filter, ServedResource } from "@reconcile/api";
import { queryOf } from "@/labs/world/apiserver/query";
import { objectResponse } from "@/labs/world/apiserver/responses";
import {
  closureOf,
  nameOfKind,
  schemaName,
  withObjectFields,
  type Schema,
  type Schemas,
} from "./schema";

interface Sources {
  readonly schemas: Schemas;
  readonly resources: () => readonly ServedResource[];
  readonly definitionOf: (group: string, resource: string) => CustomResourceDefinition | undefined;
}

const root = "/openapi/v3";

/** `api/v1`, `apis/apps/v1` */
export const groupPath = ({ group, version }: Pick<ServedResource, "group" | "version">) =>
  group === "" ? `api/${version}` : `apis/${group}/${version}`;

/** Serves /openapi/v3: the schemas for `kubectl explain`, and the one parameter that tells kubectl to leave validation to the server. */
export function withOpenAPI(sources: Sources): Filter {
  return (next) => (request, context) => {
    if (!request.url.startsWith(root)) return next(request, context);
    const document = documentAt(queryOf(request.url).path, sources);
    return document ? Promise.resolve(objectResponse(200, document)) : next(request, context);
  };
}

function documentAt(
  path: string,
  { schemas, resources, definitionOf }: Sources,
): object | undefined {
  const all = resources().filter(({ resource }) => !resource.includes("/"));
  if (path === root) {
    return {
      paths: Object.fromEntries(
        all.map(groupPath).map((one) => [one, { serverRelativeURL: `${root}/${one}` }]),
      ),
    };
  }
  const served = all.filter((one) => path === `${root}/${groupPath(one)}`);
  if (served.length === 0) return undefined;
  const kinds: Record<string, Schema> = {};
  const paths: Record<string, object> = {};
  for (const { group, version, kind, resource } of served) {
    const custom = definitionOf(group, resource)?.spec.versions.find((one) => one.name === version);
    const name = nameOfKind(schemas, { group, version, kind }) ?? schemaName(version, kind);
    const schema = custom
      ? withObjectFields(custom.schema?.openAPIV3Schema as Schema)
      : schemas[name];
    kinds[name] = { ...schema, "x-kubernetes-group-version-kind": [{ group, version, kind }] };
    paths[`/${groupPath({ group, version })}/${resource}/{name}`] = {
      patch: {
        "x-kubernetes-group-version-kind": { group, version, kind },
        parameters: [{ name: "fieldValidation", in: "query", schema: { type: "string" } }],
        requestBody: { content: { "application/merge-patch+json": {} } },
      },
    };
  }
  return {
    openapi: "3.0.0",
    info: { title: "Kubernetes", version: "unversioned" },
    paths,
    components: { schemas: closureOf(Object.keys(kinds), (name) => kinds[name] ?? schemas[name]) },
  };
}
