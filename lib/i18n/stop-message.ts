import { engineMessage } from "./engine-message";
import type { Locale } from "./locales";
import { parserMessage } from "./parser-message";

interface Said {
  readonly explanation?: Readonly<Record<Locale, string>> | undefined;
  readonly message?: string | undefined;
}

/** Why a run stopped, in the reader's language: the grader's explanation, or else what the compiler or the engine said. */
export function stopMessage({ explanation, message = "" }: Said, locale: Locale): string {
  // Explanations mark code with backticks, but are shown as plain text.
  const code = locale === "zh" ? / ?`([^`]+)` ?/g : /`([^`]+)`/g;
  return (
    explanation?.[locale].replace(code, "“$1”") ??
    engineMessage(parserMessage(message, locale), locale)
  );
}
