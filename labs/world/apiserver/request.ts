import { newBadRequest, newGenericServerResponse } from "@reconcile/api";
import type {
  CreateOptions,
  DeleteOptions,
  HttpRequest,
  KubernetesObject,
  ListOptions,
  PatchType,
} from "@reconcile/api";
import { queryOf } from "./query";

export type Verb =
  "get" | "list" | "watch" | "create" | "update" | "patch" | "delete" | "deletecollection";

/** What an HTTP request wants of which resource. */
export interface ApiRequest {
  readonly verb: Verb;
  readonly group: string;
  readonly version: string;
  /** `pods`, `pods/status`. */
  readonly resource: string;
  /** `""`: of none, or of all. */
  readonly namespace: string;
  /** `""`: no single object is meant. */
  readonly name: string;
  readonly options: ListOptions & CreateOptions;
}

/** Undefined: it is about no resource. */
export function readRequest({ method, url }: HttpRequest): ApiRequest | undefined {
  const query = url.includes("?") ? queryOf(url) : undefined;
  const parts = (query?.path ?? url).split("/").filter(Boolean);
  const core = parts[0] === "api";
  if (!core && parts[0] !== "apis") return undefined;
  let at = core ? 2 : 3;
  const group = core ? "" : (parts[1] ?? "");
  const version = parts[at - 1] ?? "";
  let namespace = "";
  // `namespaces/shop/pods` is about pods, `namespaces/shop/status` about a namespace.
  const third = parts[at + 2];
  if (parts[at] === "namespaces" && third && third !== "status" && third !== "finalize") {
    namespace = parts[at + 1] ?? "";
    at += 2;
  }
  const rest = url.includes("%") ? parts.slice(at).map(decodeURIComponent) : parts.slice(at);
  const resource = rest[0];
  if (resource === undefined) return undefined;
  const name = rest[1] ?? "";
  const subresource = rest[2];
  const options = query ? optionsIn(query.all) : {};
  return {
    verb: verbOf(method, name !== "", options.watch ?? false),
    group,
    version,
    resource: subresource === undefined ? resource : `${resource}/${subresource}`,
    namespace,
    name,
    options,
  };
}

function verbOf(method: string, one: boolean, watch: boolean): Verb {
  switch (method) {
    case "GET":
      return one ? "get" : watch ? "watch" : "list";
    case "POST":
      return "create";
    case "PUT":
      return "update";
    case "PATCH":
      return "patch";
    case "DELETE":
      return one ? "delete" : "deletecollection";
    default:
      throw newGenericServerResponse({ code: 405, verb: method });
  }
}

const numbers: readonly string[] = ["limit", "timeoutSeconds"];
const flags: readonly string[] = ["watch", "allowWatchBookmarks", "sendInitialEvents"];

function optionsIn(query: readonly (readonly [string, string])[]): ApiRequest["options"] {
  const options: Record<string, unknown> = {};
  for (const [name, value] of query) {
    if (name === "dryRun") options.dryRun = [...((options.dryRun as string[]) ?? []), value];
    else if (numbers.includes(name)) options[name] = Number(value);
    else if (flags.includes(name)) options[name] = value !== "false" && value !== "0";
    else options[name] = value;
  }
  return options;
}

/** The object that was sent. */
export function objectIn({ body = "" }: HttpRequest): KubernetesObject {
  const object = jsonIn(body);
  if (typeof object === "object" && object !== null && !Array.isArray(object)) return object;
  throw newBadRequest("the body of the request is no object");
}

export function patchIn({ headers, body = "" }: HttpRequest): [type: PatchType, patch: unknown] {
  return [(headers["content-type"] ?? "") as PatchType, jsonIn(body)];
}

/** Options for a deletion stand in the query, or in the body. */
export function deleteOptionsIn(request: HttpRequest, { options }: ApiRequest): DeleteOptions {
  return { ...options, ...(request.body ? objectIn(request) : {}) } as DeleteOptions;
}

function jsonIn(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    throw newBadRequest("the body of the request is no JSON");
  }
}
