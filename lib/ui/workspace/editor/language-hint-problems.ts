import {
  formatLanguageHint,
  type FoundLanguageHint,
  type LanguageHint,
} from "@/lib/contract/language-hint";
import type { Locale } from "@/lib/i18n/locales";
import type { Problem } from "./types";

export function severityOf({ kind }: LanguageHint): "error" | "warning" {
  return kind === "meaning" ? "warning" : "error";
}

/** Leaves out each suspected hint, unless the type checker has found a problem with its name. */
export function keepConfirmedHints(
  hints: readonly FoundLanguageHint[],
  problems: readonly Problem[],
): readonly FoundLanguageHint[] {
  return hints.filter(
    ({ doubted: at }) =>
      !at ||
      problems.some(
        ({ file, line, column }) => file === at.file && line === at.line && column === at.column,
      ),
  );
}

/**
 * The problem list, with the language hints first. Each hint names a habit from Python or Go.
 * Errors that follow from a habit are left out: those on its line, and after a habit of syntax all
 * later ones in its file, because the parser has lost its place.
 */
export function withLanguageHints(
  problems: readonly Problem[],
  hints: readonly FoundLanguageHint[],
  locale: Locale,
): readonly Problem[] {
  if (hints.length === 0) return problems;
  const isCausedByHint = ({ file, line }: Problem): boolean =>
    hints.some(
      ({ habit: { kind, at } }) =>
        at.file === file &&
        (kind === "syntax" ? line >= at.line : line === at.line && kind !== "meaning"),
    );
  return [
    ...hints.map(({ habit }) => ({
      ...habit.at,
      severity: severityOf(habit),
      message: formatLanguageHint(habit)[locale],
      habit,
    })),
    ...problems.filter((problem) => !isCausedByHint(problem)),
  ];
}
