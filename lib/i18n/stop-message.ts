import { engineMessage } from "./engine-message";
import type { Locale } from "./locales";
import { parserMessage } from "./parser-message";

interface Said {
  readonly explanation?: Readonly<Record<Locale, string>> | undefined;
  readonly message?: string | undefined;
  readonly habits?: readonly { readonly isCause?: true }[] | undefined;
}

/** Why a run stopped, in the reader's language: the grader's explanation, or else what the compiler or the engine said. */
export function stopMessage({ explanation, message = "", habits }: Said, locale: Locale): string {
  // A language hint is plain text already, and its backticks belong to the code that it quotes.
  if (explanation && habits?.[0]?.isCause) return explanation[locale];
  // Explanations mark code with backticks, but are shown as plain text.
  const code = locale === "zh" ? / ?`([^`]+)` ?/g : /`([^`]+)`/g;
  return (
    explanation?.[locale].replace(code, "“$1”") ??
    engineMessage(parserMessage(message, locale), locale)
  );
}
