import type {
  Clock,
  CustomResourceDefinition,
  Filter,
  KubernetesObject,
  List,
} from "@reconcile/api";
import { queryOf } from "@/labs/world/apiserver/query";
import { age, at, customColumns, name } from "@/cluster/basics/printers/columns";
import { convertedResponse } from "./converted-response";
import { metadataOf } from "./partial-metadata";
import type { KindOf } from "./registry/serving";

/** meta.k8s.io/v1 */
export interface Table extends KubernetesObject {
  readonly columnDefinitions: readonly {
    readonly name: string;
    readonly format: string;
    readonly priority: number;
  }[];
  readonly rows: readonly {
    readonly cells: readonly string[];
    readonly object: KubernetesObject;
  }[];
}

const apiVersion = "meta.k8s.io/v1";

const scaleColumns = [
  name,
  at("Desired", ".spec.replicas", "0"),
  at("Available", ".status.replicas", "0"),
  age,
];

/** Answers reads with a Table when the client asks for one. That is how kubectl prints kinds it has never heard of. */
export function withTables(
  clock: Clock,
  definitionOf: (group: string, resource: string) => CustomResourceDefinition | undefined,
  kindOf: KindOf,
): Filter {
  return (next) => async (request, context) => {
    const response = await next(request, context);
    const { info } = context;
    const isWanted = request.method === "GET" && request.headers.accept?.includes("as=Table");
    if (!isWanted || !info?.isResourceRequest || response.status !== 200) return response;
    if (!["", "status", "scale"].includes(info.subresource)) return response;
    const definition = definitionOf(info.apiGroup, info.resource);
    const ownColumns = definition
      ? customColumns(info.apiVersion, definition)
      : (kindOf(info.apiGroup, info.resource, info.apiVersion)?.columns ?? [name, age]);
    const columns = info.subresource === "scale" ? scaleColumns : ownColumns;
    const isWhole = queryOf(request.url).query.get("includeObject") === "Object";
    const tableOf = (found: KubernetesObject): Table => ({
      kind: "Table",
      apiVersion,
      metadata:
        info.verb === "list"
          ? found.metadata
          : { resourceVersion: found.metadata?.resourceVersion },
      columnDefinitions: columns.map(({ name, priority }) => ({
        name,
        priority,
        type: "string",
        format: name === "Name" ? "name" : "",
        description: "",
      })),
      rows: (info.verb === "list" ? (found as List<KubernetesObject>).items : [found]).map(
        (object) => ({
          cells: columns.map((column) => column.cell(object, clock.now())),
          object: isWhole ? object : metadataOf(object),
        }),
      ),
    });
    return convertedResponse(response, tableOf, ["ERROR", "BOOKMARK"]);
  };
}
