/** Keeps the LMS's own explanation of a failure, wherever in the response it is. */
import * as oidc from "openid-client";
import { clip, visibleText } from "@/lib/i18n/names";
import { fetchResponse } from "@/lib/network/client";

export class ServiceError extends Error {
  readonly status: number;
  readonly url: string;
  /** How many seconds the LMS's clock is ahead of ours, by the response's Date header. */
  readonly clockAhead: number;

  constructor(url: string, { status, statusText, headers }: Response, body: string) {
    super(`HTTP ${status} ${explanationIn(body) || statusText} (${url})`);
    this.status = status;
    this.url = url;
    const lmsTime = Date.parse(headers.get("date") ?? "");
    this.clockAhead = Number.isNaN(lmsTime) ? 0 : Math.round((lmsTime - Date.now()) / 1000);
  }
}

/**
 * The JSON fields in which an LMS may explain an error. OAuth uses `error` and `error_description`.
 * Moodle uses `reason`, or only the HTTP status line. Canvas uses the other three.
 */
const explainingFields = [
  "error",
  "error_description",
  "reason",
  "message",
  "errorMessage",
  "errors",
];

function textsIn(value: unknown): string[] {
  if (typeof value === "string") return [value];
  if (Array.isArray(value)) return value.flatMap(textsIn);
  if (typeof value !== "object" || value === null) return [];
  return explainingFields.flatMap((name) => textsIn((value as Record<string, unknown>)[name]));
}

function explanationIn(body: string): string {
  try {
    return textsIn(JSON.parse(body)).join(": ").slice(0, 200);
  } catch {
    const isHtml = body.trimStart().startsWith("<");
    const text = isHtml ? messageInPage(body) : body;
    return text.slice(0, 200).replace(/\s+/g, " ").trim();
  }
}

/** The message on Moodle's error page, or else the title of a page such as a proxy's. */
function messageInPage(html: string): string {
  const match = /class="errormessage">([^<]*)/.exec(html) ?? /<title>([^<]*)/i.exec(html);
  return match?.[1] ?? "";
}

/** Follows no redirect, and throws a {@link ServiceError} for anything but a success. */
export async function fetchFromLms(url: string, options: RequestInit): Promise<Response> {
  const signal = options.signal ?? AbortSignal.timeout(30_000);
  const response = await fetchResponse(url, { ...options, signal });
  if (!response.ok) throw new ServiceError(url, response, await response.text());
  return response;
}

export function reasonOf(error: unknown): string {
  return clip(visibleText(describe(error)), 400);
}

function describe(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  if (error instanceof oidc.AuthorizationResponseError)
    return [error.error, error.error_description].filter(Boolean).join(": ");
  if (error.cause instanceof ServiceError) return error.cause.message;
  return error.cause instanceof Error ? `${error.message}: ${error.cause.message}` : error.message;
}
