"use client";
import type { LanguageHint } from "@/lib/contract/language-hint";
import { LanguageHintList } from "../../language-hints/language-hint-list";
import { useWorkspace } from "../context";
import { useLocale } from "../words";
import { Place } from "./place";

/** The language hints of a stop or a failure, each with a button that goes to its line. */
export function LanguageHints({
  habits,
}: {
  readonly habits: readonly LanguageHint[] | undefined;
}) {
  const { setup } = useWorkspace();
  const locale = useLocale();
  return (
    <LanguageHintList
      habits={habits}
      locale={locale}
      primer={setup.primer}
      place={(at) => <Place at={at} />}
    />
  );
}
