import type { LabSolutions } from "@/lib/contract/solutions";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import { call } from "@/lib/progress/client/http";
import type { Solutions } from "@/lib/ui/workspace/types";

export function solutionsOf(url: string, locale: Locale): Solutions {
  return {
    async fetch() {
      // A static site's refusal is a file, so it has the status 200.
      type Body = LabSolutions | { message: Text };
      const response = await call<Body>((...args) => fetch(...args), "GET", url);
      if (response.kind === "ok") {
        return "files" in response.value
          ? response.value
          : { refusal: response.value.message[locale] };
      }
      const refused = response.kind === "problem" && [401, 403].includes(response.status);
      const message = refused ? (response.body["message"] as Text | undefined) : undefined;
      return message && { refusal: message[locale] };
    },
  };
}
