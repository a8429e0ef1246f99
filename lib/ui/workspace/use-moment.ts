"use client";
import { useLocale } from "./words";

/** Says when something was, by the reader's own clock: the time alone for today, with seconds if need be. */
export function useMoment(): (at: number, exact?: boolean) => string {
  const locale = useLocale();
  return (at, exact = false) => {
    const today = new Date(at).toDateString() === new Date().toDateString();
    return new Date(at).toLocaleString(locale, {
      ...(!today && { dateStyle: "medium" }),
      timeStyle: exact ? "medium" : "short",
    });
  };
}
