import type { HttpRequest, RequestInfo } from "@reconcile/api";
import { isPathSegment, queryOf } from "./query";

/** Verbs that old clients put into the path: `/api/v1/watch/pods`. */
const specialVerbs = ["proxy", "watch"];
/**
 * After `/namespaces/<name>/`, these segments are subresources of the Namespace itself, not
 * resources inside it.
 */
const namespaceSubresources = ["status", "finalize"];
const verbs: Readonly<Record<string, string>> = {
  POST: "create",
  GET: "get",
  HEAD: "get",
  PUT: "update",
  PATCH: "patch",
  DELETE: "delete",
};

/**
 * Parses a request's method and path into its verb, resource, namespace and name
 * (k8s.io/apiserver/pkg/endpoints/request/requestinfo.go).
 */
export function requestInfoOf({ method, url }: HttpRequest): RequestInfo {
  const { path, query } = queryOf(url);
  const none: RequestInfo = {
    isResourceRequest: false,
    path,
    verb: method.toLowerCase(),
    apiPrefix: "",
    apiGroup: "",
    apiVersion: "",
    namespace: "",
    resource: "",
    subresource: "",
    name: "",
    parts: [],
    fieldSelector: "",
    labelSelector: "",
  };
  let parts = path.split("/").filter((part) => part !== "");
  const [apiPrefix = ""] = parts;
  if (parts.length < 3 || (apiPrefix !== "api" && apiPrefix !== "apis")) return none;
  parts = parts.slice(1);
  let apiGroup = "";
  if (apiPrefix === "apis") {
    // A resource request has a group, a version and a resource. A shorter path is a discovery
    // request.
    if (parts.length < 3) return { ...none, apiPrefix };
    [apiGroup = "", ...parts] = parts;
  }
  const [apiVersion = "", ...rest] = parts;
  parts = rest;

  let verb = verbs[method] ?? "";
  const special = specialVerbs.find((word) => word === parts[0]);
  if (special !== undefined) {
    if (parts.length < 2) return { ...none, apiPrefix, apiGroup, apiVersion };
    verb = special;
    parts = parts.slice(1);
  }
  let namespace = "";
  if (parts[0] === "namespaces" && parts[1] !== undefined) {
    namespace = parts[1];
    if (parts[2] !== undefined && !namespaceSubresources.includes(parts[2])) parts = parts.slice(2);
  }
  const [resource = "", ownName = "", third = ""] = parts;
  // With the verb "proxy", the rest of the path belongs to the target, so it is not a subresource.
  const subresource = verb === "proxy" ? "" : third;
  let name = ownName;
  let selectors = { fieldSelector: "", labelSelector: "" };
  // A GET or DELETE without a name applies to a collection. A verb from the path, such as
  // `/watch/`, skips this step and gets no selectors.
  if (name === "" && (verb === "get" || verb === "delete")) {
    if (verb === "get") verb = isTrue(query.get("watch")) ? "watch" : "list";
    else verb = "deletecollection";
    selectors = {
      fieldSelector: query.get("fieldSelector") ?? "",
      labelSelector: query.get("labelSelector") ?? "",
    };
    if (verb !== "deletecollection") name = nameSelected(selectors.fieldSelector);
  }
  return {
    ...none,
    isResourceRequest: true,
    verb,
    apiPrefix,
    apiGroup,
    apiVersion,
    namespace,
    resource,
    subresource,
    name,
    parts,
    ...selectors,
  };
}

/**
 * Returns the name that a field selector requires, or "". This lets a user whose permission is
 * limited to one name list or watch that object.
 */
function nameSelected(fieldSelector: string): string {
  const terms = fieldSelector.split(",").map((term) => /^([^=!]+)==?([^=]*)$/.exec(term));
  if (terms.some((term) => term === null)) return "";
  const name = terms.find((term) => term?.[1] === "metadata.name")?.[2] ?? "";
  return isPathSegment(name) ? name : "";
}

function isTrue(value: string | undefined): boolean {
  return value !== undefined && value !== "false" && value !== "0";
}
