import { fill } from "@/lib/i18n/fill";
import * as grading from "@/lib/i18n/messages/grading";
import type { Locale } from "@/lib/i18n/locales";

export type Words = typeof grading.en;

export function wordsOf(locale: Locale): Words {
  return locale === "zh" ? grading.zh : grading.en;
}

/** The same seed as a run in the browser that names none. */
export const defaultSeed = 1;

/** Something the person at the terminal can put right; put into their language by its code. */
export class UsageError extends Error {
  readonly code: keyof Words["cli"];
  readonly values: Readonly<Record<string, string | number>>;

  constructor(code: keyof Words["cli"], values: Readonly<Record<string, string | number>> = {}) {
    super(code);
    this.name = "UsageError";
    this.code = code;
    this.values = values;
  }

  inWords(words: Words): string {
    return fill(words.cli[this.code], this.values);
  }
}
