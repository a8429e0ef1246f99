import { newGenericServerResponse, StatusError } from "@reconcile/api";
import type { HttpResponse, Status } from "@reconcile/api";

/** A description of a request, for error messages. */
export interface About {
  readonly verb: string;
  readonly group: string;
  /** `""` if the request's path does not include this part. */
  readonly resource: string;
  readonly name: string;
}

/**
 * Stage 2. Returns the object in a response, or throws a StatusError. Use `new StatusError(status)`
 * if the server sent a Status, and `newGenericServerResponse` to build an error from the HTTP
 * status code.
 */
export async function resultOf<T>(
  response: HttpResponse,
  { verb, group, resource, name }: About,
): Promise<T> {
  const text = await textOf(response);
  throw new Error("not written yet: resultOf");
}

/** Reads the whole body, even if it arrives in chunks. */
async function textOf({ body }: HttpResponse): Promise<string> {
  if (typeof body === "string") return body;
  let text = "";
  for (let chunk = await body.read(); chunk !== undefined; chunk = await body.read()) text += chunk;
  return text;
}
