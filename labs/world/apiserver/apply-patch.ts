import {
  applyJSONPatch,
  applyMergePatch,
  newBadRequest,
  newGenericServerResponse,
  newMethodNotSupported,
} from "@reconcile/api";
import type {
  GroupResource,
  JSONPatchOperation,
  KubernetesObject,
  PatchType,
} from "@reconcile/api";
import { patchSchemaOf } from "../patch/schema";
import { applyStrategicMergePatch, isListDirective, isMap } from "../patch/strategic";

/** The object after a PATCH request. Throws the Status error that the API server answers with. */
export function applyPatch<T extends KubernetesObject>(
  current: T,
  type: PatchType,
  patch: unknown,
  resource: GroupResource,
): T {
  switch (type) {
    case "application/json-patch+json":
      try {
        return applyJSONPatch(current, patch as JSONPatchOperation[]);
      } catch (error) {
        throw newGenericServerResponse({
          code: 422,
          verb: "PATCH",
          serverMessage: (error as Error).message,
          isUnexpectedResponse: true,
        });
      }
    case "application/merge-patch+json":
      return applyMergePatch(current, patch);
    case "application/strategic-merge-patch+json":
      return applyStrategic(current, patch);
    default:
      throw newMethodNotSupported(resource, `patch with ${type}`);
  }
}

function applyStrategic<T extends KubernetesObject>(current: T, patch: unknown): T {
  const schema = patchSchemaOf(current.apiVersion ?? "", current.kind ?? "");
  if (schema === undefined) {
    throw newGenericServerResponse({
      code: 415,
      verb: "PATCH",
      serverMessage:
        "the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json",
    });
  }
  try {
    return decoded(applyStrategicMergePatch(current, patch, schema)) as T;
  } catch (error) {
    throw newBadRequest((error as Error).message);
  }
}

/** A newly added part can still hold nulls and directives. Upstream loses them when it decodes the result into a Go type. */
function decoded(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(decoded);
  if (!isMap(value)) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(
        ([key, field]) =>
          field !== null && key !== "$patch" && key !== "$retainKeys" && !isListDirective(key),
      )
      .map(([key, field]) => [key, decoded(field)]),
  );
}
