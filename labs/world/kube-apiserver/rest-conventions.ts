import type { Filter, HttpResponse, KubernetesObject, RequestInfo, Status } from "@reconcile/api";
import { objectResponse } from "../apiserver/responses";

/** A delete answers with the object for these, and with a Status for all others (`ReturnDeletedObject`). */
const returnedWhenDeleted = new Set([
  ...["namespaces", "persistentvolumeclaims", "persistentvolumes", "pods", "podtemplates"],
  ...["resourcequotas", "serviceaccounts", "services"],
  ...["csidrivers", "csinodes", "storageclasses", "volumeattachments", "volumeattributesclasses"],
  ...["deviceclasses", "resourceclaims", "resourceclaimtemplates", "resourceslices"],
]);

const noSuchResource = "the server could not find the requested resource";

const statusResponse = (code: number, status: Status): HttpResponse =>
  objectResponse(code, { kind: "Status", apiVersion: "v1", metadata: {}, details: {}, ...status });

const failure = (code: number, reason: Status["reason"], message: string): HttpResponse =>
  statusResponse(code, { status: "Failure", message, reason, code });

function asDeleted(response: HttpResponse, { apiGroup, resource }: RequestInfo): HttpResponse {
  const { kind, metadata: { name, uid, deletionTimestamp } = {} } = JSON.parse(
    response.body as string,
  ) as KubernetesObject;
  // An object that finalizers hold is still there to be shown.
  if (kind === "Status" || deletionTimestamp) return response;
  const details = { name, group: apiGroup || undefined, kind: resource, uid };
  return { ...response, body: statusResponse(200, { status: "Success", details }).body };
}

/** The answers in which Kubernetes differs from the router of the handler-chain lab. */
export const withRESTConventions: Filter = (next) => async (request, context) => {
  const { info } = context;
  if (!info?.isResourceRequest) return next(request, context);
  if (info.verb === "create" && info.name && !info.subresource)
    return failure(
      405,
      "MethodNotAllowed",
      "the server does not allow this method on the requested resource",
    );
  const response = await next(request, context);
  const { status, body } = response;
  if (typeof body !== "string") return response;
  if (status === 404 && body.includes(`"${noSuchResource} (`))
    return failure(404, "NotFound", noSuchResource);
  const isDeletion = status === 200 && info.verb === "delete" && !info.subresource;
  return isDeletion && !returnedWhenDeleted.has(info.resource)
    ? asDeleted(response, info)
    : response;
};
