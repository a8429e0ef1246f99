import { createContext, useContext } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { getExamWords } from "@/lib/i18n/messages/class-problem-sets";

/** Tells the parts of the form whether it sets up an exam or a problem set. */
export const FormKind = createContext<"exam" | "problem-set">("exam");

export const useIsProblemSet = (): boolean => useContext(FormKind) === "problem-set";

export function useFormWords(locale: Locale): ReturnType<typeof getExamWords> {
  return getExamWords(locale, { kind: useContext(FormKind) });
}
