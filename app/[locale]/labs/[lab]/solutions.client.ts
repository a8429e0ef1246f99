import type { LabSolutions } from "@/lib/contract/solutions";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import { call } from "@/lib/progress/client/http";
import type { Refusal, Solutions } from "@/lib/ui/workspace/types";

/** Requests something that may be withheld. Undefined if the server could not be reached. */
export async function requestWithheld<Body extends object>(
  url: string,
  locale: Locale,
): Promise<Body | Refusal | undefined> {
  // A static site's refusal is a file, so it has the status 200.
  const response = await call<Body | { message: Text }>((...args) => fetch(...args), "GET", url);
  if (response.kind === "ok") {
    const { value } = response;
    return "message" in value ? { refusal: value.message[locale] } : value;
  }
  const refused = response.kind === "problem" && [401, 403].includes(response.status);
  const message = refused ? (response.body["message"] as Text | undefined) : undefined;
  return message && { refusal: message[locale] };
}

export function solutionsOf(url: string, locale: Locale): Solutions {
  return {
    check: () => requestWithheld(`${url}?check`, locale),
    fetch: () => requestWithheld<LabSolutions>(url, locale),
  };
}
