import { newGenericServerResponse, StatusError } from "@reconcile/api";
import type { HttpResponse, Status } from "@reconcile/api";

/** The verb and the target of a request, for error messages. */
export interface About {
  readonly verb: string;
  readonly group: string;
  /** The resource, or `""` if the path has none. */
  readonly resource: string;
  readonly name: string;
}

/** An error body that is not a Status is truncated to this length. */
const maxUnstructuredText = 2048;

/**
 * Returns the object in a response, or throws a StatusError. The API server describes its errors
 * with a Status. An error from a proxy has no Status, so this builds one from the HTTP status code.
 * See `transformResponse` and `newUnstructuredResponseError` in client-go's rest/request.go.
 */
export async function resultOf<T>(
  response: HttpResponse,
  { verb, group, resource, name }: About,
): Promise<T> {
  const text = await textOf(response);
  const object = parse(text);
  if (isStatus(object) && object.status === "Failure") throw new StatusError(object);
  if (response.status >= 200 && response.status <= 206) return object as T;
  const contentType = response.headers["content-type"] ?? "";
  const message =
    contentType === "" || contentType.startsWith("text/")
      ? text.slice(0, maxUnstructuredText).trim()
      : "unknown";
  throw newGenericServerResponse({
    code: response.status,
    verb,
    resource: { group, resource },
    name,
    serverMessage: message,
    retryAfterSeconds: retryAfter(response),
    isUnexpectedResponse: true,
  });
}

async function textOf({ body }: HttpResponse): Promise<string> {
  if (typeof body === "string") return body;
  let text = "";
  for (let chunk = await body.read(); chunk !== undefined; chunk = await body.read()) text += chunk;
  return text;
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}

function isStatus(object: unknown): object is Status {
  return typeof object === "object" && object !== null && (object as Status).kind === "Status";
}

function retryAfter({ headers }: HttpResponse): number {
  const seconds = headers["retry-after"];
  return seconds !== undefined && /^[0-9]+$/.test(seconds) ? Number(seconds) : 0;
}
