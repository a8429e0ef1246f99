import {
  newBadRequest,
  newGenericServerResponse,
  newMethodNotSupported,
  StatusError,
} from "@reconcile/api";
import type {
  HttpRequest,
  HttpResponse,
  KubernetesObject,
  ListOptions,
  PatchType,
  RequestContext,
  RequestHandler,
  RequestInfo,
  RESTStorage,
  ServedResource,
} from "@reconcile/api";
import { queryOf } from "./query";
import { errorResponse, objectResponse, watchResponse } from "./responses";

/**
 * Stage 6. The innermost handler. Finds the requested resource and calls the storage method for the
 * verb.
 *
 * @param otherwise handles non-resource requests, such as /healthz and discovery
 */
export function routeTo(
  resources: readonly ServedResource[],
  otherwise: RequestHandler,
): RequestHandler {
  return async (request, context) => {
    throw new Error("not written yet: routeTo");
  };
}

/**
 * Sets the object's name from the path. For example, a POST to pods/web/binding creates a binding
 * named web.
 */
function named(object: KubernetesObject, name: string): KubernetesObject {
  return name === "" ? object : { ...object, metadata: { ...object.metadata, name } };
}

/** Parses the options from the query string. */
function optionsOf(url: string): ListOptions & { dryRun?: string[] } {
  const { query, all } = queryOf(url);
  const text = (name: string) => (query.has(name) ? { [name]: query.get(name) } : {});
  const number = (name: string) => (query.has(name) ? { [name]: Number(query.get(name)) } : {});
  const flag = (name: string) =>
    query.has(name) ? { [name]: query.get(name) !== "false" && query.get(name) !== "0" } : {};
  const dryRun = all.filter(([name]) => name === "dryRun").map(([, value]) => value);
  return {
    ...text("labelSelector"),
    ...text("fieldSelector"),
    ...text("resourceVersion"),
    ...text("resourceVersionMatch"),
    ...text("continue"),
    ...text("fieldManager"),
    ...number("limit"),
    ...number("timeoutSeconds"),
    ...flag("allowWatchBookmarks"),
    ...flag("sendInitialEvents"),
    ...(dryRun.length > 0 ? { dryRun } : {}),
  };
}

function deleteOptions(request: HttpRequest): object {
  return { ...optionsOf(request.url), ...(request.body ? bodyOf<object>(request) : {}) };
}

const patchTypes: readonly string[] = [
  "application/json-patch+json",
  "application/merge-patch+json",
  "application/strategic-merge-patch+json",
  "application/apply-patch+yaml",
];

function patchType(request: HttpRequest): PatchType {
  return mediaType(request) as PatchType;
}

function mediaType({ headers }: HttpRequest): string {
  return (headers["content-type"] ?? "application/json").split(";")[0]?.trim() ?? "";
}

/** Parses the request body as an object. */
function bodyOf<T>(request: HttpRequest, accepted: readonly string[] = ["application/json"]): T {
  return JSON.parse(request.body ?? "") as T;
}
