import { newConflict } from "@reconcile/api";
import type {
  Filter,
  HttpResponse,
  KubernetesObject,
  RequestInfo,
  Status,
  WatchEvent,
} from "@reconcile/api";
import { errorResponse, objectResponse, watchResponse } from "@/labs/world/apiserver/responses";
import { versionInfo } from "@/cluster/basics/version";
import type { KindOf } from "./registry/serving";

/** A delete answers with the object for these, and with a Status for all others (`ReturnDeletedObject`). */
const returnedWhenDeleted = new Set([
  ...["namespaces", "persistentvolumeclaims", "persistentvolumes", "pods", "podtemplates"],
  ...["resourcequotas", "serviceaccounts", "services"],
  ...["csidrivers", "csinodes", "storageclasses", "volumeattachments", "volumeattributesclasses"],
  ...["deviceclasses", "resourceclaims", "resourceclaimtemplates", "resourceslices"],
]);

const noSuchResource = "the server could not find the requested resource";

const statusResponse = (code: number, status: Status): HttpResponse =>
  objectResponse(code, { kind: "Status", apiVersion: "v1", metadata: {}, ...status });

const failure = (code: number, reason: Status["reason"], message: string): HttpResponse =>
  statusResponse(code, { status: "Failure", message, reason, details: {}, code });

function asDeleted(response: HttpResponse, { apiGroup, resource }: RequestInfo): HttpResponse {
  const { kind, metadata: { name, uid, deletionTimestamp } = {} } = JSON.parse(
    response.body as string,
  ) as KubernetesObject;
  // An object that finalizers hold is still there to be shown.
  if (kind === "Status" || deletionTimestamp) return response;
  const details = { name, group: apiGroup || undefined, kind: resource, uid };
  return { ...response, body: statusResponse(200, { status: "Success", details }).body };
}

/** Upstream checks a delete's preconditions before the storage does, and has other words for them. */
function asFailedPrecondition(
  body: string,
  info: RequestInfo,
  kind: string,
): HttpResponse | undefined {
  const [, field, wanted, found] =
    /Precondition failed: (\w+) in precondition: ([\w-]*), \w+ in object meta: ([\w-]*)/.exec(
      body,
    ) ?? [];
  if (!field) return undefined;
  const cause = field === "UID" ? "deleted and then recreated" : "modified";
  const why = `the ${field} in the precondition (${wanted}) does not match the ${field} in record (${found}). The object might have been ${cause}`;
  return errorResponse(newConflict({ group: info.apiGroup, resource: kind }, info.name, why));
}

/** A watch whose resourceVersion can't be served still begins, and its only event is the error (storage/cacher, errWatcher). */
function asErrorEvent(status: string): HttpResponse {
  const events: WatchEvent<KubernetesObject>[] = [
    { type: "ERROR", object: { metadata: {}, ...(JSON.parse(status) as Status) } },
  ];
  return watchResponse({ next: async () => events.pop(), stop: () => void events.pop() });
}

/** The answers in which Kubernetes differs from the router of the handler-chain lab. */
export const withRESTConventions =
  (kindOf: KindOf): Filter =>
  (next) =>
  async (request, context) => {
    const { info } = context;
    if (!info?.isResourceRequest) {
      return /^\/version\/?(\?|$)/.test(request.url)
        ? objectResponse(200, versionInfo)
        : next(request, context);
    }
    if (info.verb === "create" && info.name && !info.subresource) {
      return failure(
        405,
        "MethodNotAllowed",
        "the server does not allow this method on the requested resource",
      );
    }
    const response = await next(request, context);
    const { status, body } = response;
    if (typeof body !== "string") return response;
    if (info.verb === "watch" && (status === 410 || body.includes("ResourceVersionTooLarge")))
      return asErrorEvent(body);
    if (status === 404 && body.includes(`"${noSuchResource} (`))
      return failure(404, "NotFound", noSuchResource);
    if (status === 409 && info.verb === "delete") {
      const kind = kindOf(info.apiGroup, info.resource)?.strategy.kind.kind ?? info.resource;
      return asFailedPrecondition(body, info, kind) ?? response;
    }
    const isDeletion = status === 200 && info.verb === "delete" && !info.subresource;
    return isDeletion && !returnedWhenDeleted.has(info.resource)
      ? asDeleted(response, info)
      : response;
  };
