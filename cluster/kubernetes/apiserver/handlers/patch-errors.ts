import { newBadRequest, type HttpRequest, type HttpResponse, type Status } from "@reconcile/api";
import { objectResponse } from "@/labs/world/apiserver/responses";
import { goText } from "@/cluster/basics/printers/go-values";
import { mediaTypeOf } from "./options";

/** Refuses a patch that was written for another `--type`, in Go's words. */
export function checkPatchShape(request: HttpRequest): void {
  const type = mediaTypeOf(request);
  const first = request.body?.trimStart()[0];
  if (type === "application/json-patch+json" && first === "{") {
    throw newBadRequest(
      "error decoding patch: json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp",
    );
  }
  if (type.endsWith("merge-patch+json") && first === "[") {
    throw newBadRequest(
      `${type.includes("strategic") ? "" : "error decoding patch: "}json: cannot unmarshal array into Go value of type map[string]interface {}`,
    );
  }
}

/** Upstream answers 500, without a reason, if a list item in a strategic merge patch lacks its merge key. */
export function withMergeKeyError(response: HttpResponse): HttpResponse {
  if (response.status !== 400 || typeof response.body !== "string") return response;
  const { reason: _, message = "", ...status } = JSON.parse(response.body) as Status;
  const [, item, rest] =
    /^map: (.*)( does not contain declared merge key: .*)$/.exec(message) ?? [];
  if (!item) return response;
  const changed: Status = {
    ...status,
    message: `map: ${goText(JSON.parse(item))}${rest}`,
    code: 500,
  };
  return objectResponse(500, changed);
}
