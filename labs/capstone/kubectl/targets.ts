import type { KubernetesObject } from "@reconcile/api";
import { parseAllDocuments } from "yaml";
import { apiVersionOf, pathOf, qualifiedKind, type Resource } from "./api";
import { ExplainedError, type Invocation } from "./command";

/** What a command line refers to: one object, or all of a type. */
export interface Reference {
  readonly resource: Resource;
  readonly namespace: string;
  readonly name?: string;
}

export interface Target<T = KubernetesObject> extends Reference {
  readonly name: string;
  readonly object: T;
  readonly path: string;
  /** `deployment.apps/web` */
  readonly label: string;
}

export const selecting = "selector|l= filename|f= all";
export const strategicPatch = "application/strategic-merge-patch+json";
export const mergePatch = "application/merge-patch+json";

export function targetOf<T extends KubernetesObject>(
  resource: Resource,
  object: T,
  otherwise = "",
): Target<T> {
  const { name = "", namespace = otherwise } = object.metadata ?? {};
  return {
    resource,
    object,
    name,
    namespace,
    path: pathOf(resource, namespace, name),
    label: `${qualifiedKind(resource)}/${name}`,
  };
}

export function readFile({ files }: Pick<Invocation, "files">, name: string): string {
  const text = files.get(name.replace(/^\.\//, ""));
  if (text === undefined)
    throw new ExplainedError({
      en: `the path "${name}" does not exist. Run "ls" to list the files.`,
      zh: `文件“${name}”不存在。运行 ls 可以列出所有文件。`,
    });
  return text;
}

export async function manifestTarget(
  { api, namespace }: Invocation,
  object: KubernetesObject,
): Promise<Target> {
  const [resource] = await api.resources(
    (one) => one.kind === object.kind && apiVersionOf(one) === object.apiVersion,
  );
  if (!resource)
    throw new Error(`no matches for kind "${object.kind}" in version "${object.apiVersion}"`);
  return targetOf(resource, object, namespace);
}

/** The objects in the files of `-f`. All are parsed before any is sent. */
export async function manifests(call: Invocation): Promise<Target[]> {
  const objects = call.flags("filename").flatMap((name) =>
    parseAllDocuments(readFile(call, name)).flatMap((document) => {
      if (document.errors[0])
        throw new Error(`error parsing ${name}: ${document.errors[0].message}`);
      const object = document.toJS() as (KubernetesObject & { items?: KubernetesObject[] }) | null;
      if (object === null) return [];
      if (!object.kind || !object.apiVersion)
        throw new Error(`error validating "${name}": apiVersion or kind not set`);
      return object.kind === "List" ? (object.items ?? []) : [object];
    }),
  );
  if (objects.length === 0) throw new Error("no objects passed: use -f with a file that has some");
  return Promise.all(objects.map((object) => manifestTarget(call, object)));
}

/** Reads `pods`, `pods,svc`, `all`, `pod a b`, `pod/a svc/b` or `-f file`. */
export async function references(call: Invocation, args = call.args): Promise<Reference[]> {
  const { api, namespace } = call;
  if (call.has("filename")) return manifests(call);
  const [types, ...names] = args;
  if (!types)
    throw new Error(
      'You must specify the type of resource. Use "kubectl api-resources" for a complete list.',
    );
  const found: Reference[] = [];
  if (types.includes("/")) {
    for (const [type = "", name] of args.map((one) => one.split("/"))) {
      if (!name)
        throw new Error("arguments in resource/name form must have a single resource and name");
      found.push({ resource: await api.resource(type), namespace, name });
    }
    return found;
  }
  for (const type of types.split(",")) {
    const resources =
      type === "all"
        ? await api.resources((one) => one.categories?.includes(type) ?? false)
        : [await api.resource(type)];
    for (const resource of resources)
      for (const name of names.length > 0 ? names : [undefined])
        found.push({ resource, namespace, name });
  }
  return found;
}

export const selectorsOf = ({ flag }: Invocation) => ({
  labelSelector: flag("selector"),
  fieldSelector: flag("field-selector"),
});

export async function fetchAll<T extends KubernetesObject>(
  call: Invocation,
  wanted: readonly Reference[],
): Promise<Target<T>[]> {
  const found = await Promise.all(
    wanted.map(async ({ resource, namespace, name }) => {
      const path = pathOf(resource, namespace, name);
      const objects = name
        ? [await call.api.json<T>("GET", path)]
        : await call.api.list<T>(path, selectorsOf(call));
      return objects.map((object) => targetOf(resource, object));
    }),
  );
  return found.flat();
}

/** The objects that a command changes. Changing all of a type takes `--all` or a selector. */
export async function targets<T extends KubernetesObject>(
  call: Invocation,
  args = call.args,
): Promise<Target<T>[]> {
  const wanted = await references(call, args);
  if (wanted.some(({ name }) => !name) && !["all", "selector", "field-selector"].some(call.has))
    throw new Error("resource(s) were provided, but no name was specified");
  const found = await fetchAll<T>(call, wanted);
  if (found.length === 0) call.print("No resources found");
  return found;
}

/** Resolves to whether the object changed. */
export async function patch(
  { api }: Invocation,
  { path, object }: Target,
  body: unknown,
  contentType = mergePatch,
): Promise<boolean> {
  const { metadata } = await api.json("PATCH", path, { body, contentType });
  return metadata?.resourceVersion !== object.metadata?.resourceVersion;
}
