/** The contents of the gradebook's cells, and the legend that explains them. */
import type { ReactNode } from "react";
import type { Assignment } from "@/lib/classes/model/assignments";
import { countReadings, findResult, listScoreColumns } from "@/lib/classes/reports/table-columns";
import type { Gradebook, GradebookRow } from "@/lib/classes/scoring/gradebook";
import { hasEarlyScore, type Result, type Status } from "@/lib/classes/scoring/result";
import * as grades from "@/lib/i18n/messages/class-grades";
import { flagsOf } from "../_parts/marks";
import type { ClassPage } from "../_parts/open-page";
import type { Cell, CellAppearance } from "./cells.client";
import styles from "./gradebook.module.css";

export function describeReadings(
  { locale }: ClassPage,
  book: Gradebook,
  row: GradebookRow,
): Cell | null {
  const { read, assigned } = countReadings(book.assignments, row);
  if (assigned === 0) return null;
  return ["read", `${read}/${assigned}`, grades[locale].table.readCount(read, assigned), ""];
}

/** Only full points are green, so that a weak exam does not look like a passed lab. */
function chooseLook({
  status,
  basis,
  mostlyReference,
  counts,
  score,
  maximum,
}: Result): CellAppearance {
  if (basis === "override") return "override";
  if (mostlyReference) return status === "late" ? "late-reference" : "reference";
  if (status === "unmarked" && counts) return "overdue";
  if (status !== "done" && status !== "marked") return status;
  return counts && score >= maximum ? "full" : "partial";
}

/** A score that the staff have entered, and that does not count yet. Other work shows its progress. */
function isShownInParentheses(result: Result): boolean {
  return hasEarlyScore(result) && (result.basis === "override" || result.status === "marked");
}

export function describeResult(
  page: ClassPage,
  assignment: Assignment,
  result: Result | undefined,
): Cell | null {
  if (!result) return null;
  const { t } = page;
  const { status, attempts, stageCount, attemptId = "" } = result;
  const showsEarlyScore = isShownInParentheses(result);
  const scored = result.counts || showsEarlyScore;
  const label = [
    t.status[status],
    scored && `${result.score}/${result.maximum}`,
    showsEarlyScore && grades[page.locale].totals.pending,
    ...flagsOf(page, result),
    attempts > 0 &&
      stageCount &&
      result.doneAt === undefined &&
      t.work.stageCount(stageCount.passed, stageCount.total),
    attempts > 0 && t.work.tries(attempts),
  ];
  const textByStatus: Partial<Record<Status, string>> = {
    excused: grades[page.locale].table.excusedMark,
    review: "",
    started: stageCount ? `${stageCount.passed}/${stageCount.total}` : "…",
    open: "·",
    unmarked: "·",
    overdue: "✕",
    unavailable: "–",
  };
  const score = String(Math.round(result.score * 10) / 10);
  const scoreText = showsEarlyScore ? `(${score})` : score;
  const text = scored ? scoreText : (textByStatus[status] ?? "✓");
  const overridden = result.basis === "override";
  const marks = [
    status === "review" && "?",
    overridden && "*",
    result.stuck && "!",
    result.mostlyReference && "≈",
    result.openedReference && "°",
  ];
  const cell = [
    chooseLook(result),
    text + marks.filter(Boolean).join(""),
    label.filter(Boolean).join(" · "),
    attemptId,
  ] as const;
  return assignment.kind === "manual" ? [...cell, assignment.id] : cell;
}

/** Explains only the marks that these rows have. */
export function Legend({
  page: { t, locale },
  book,
}: {
  page: ClassPage;
  book: Gradebook;
}): ReactNode {
  const { table } = grades[locale];
  const columns = listScoreColumns(book.assignments);
  const results = book.rows.flatMap((row) =>
    columns.flatMap((each) => findResult(row, each) ?? []),
  );
  const hasStatus = (status: Status) => results.some((each) => each.status === status);
  const hasScore = (look: CellAppearance) =>
    results.some((each) => each.counts && chooseLook(each) === look);
  const hasTick = results.some(
    (each) => each.status === "done" && !each.counts && !isShownInParentheses(each),
  );
  const samples: [isUsed: boolean, look: CellAppearance, sample: string, meaning: string][] = [
    [hasScore("full"), "full", "10", table.full],
    [hasScore("partial"), "partial", "7", table.partial],
    [hasTick, "partial", "✓", table.notCounted],
    [results.some(isShownInParentheses), "partial", "(7)", table.notDue],
    [hasStatus("late"), "late", "8", t.status.late],
    [hasStatus("overdue") || hasScore("overdue"), "overdue", "0", t.status.overdue],
    [hasStatus("started"), "started", "2/5", table.started],
    [hasStatus("review"), "review", "?", t.status.review],
    [hasStatus("excused"), "excused", table.excusedMark, t.status.excused],
    [hasStatus("open"), "open", "·", t.status.open],
    [hasStatus("unavailable"), "unavailable", "–", t.status.unavailable],
    [results.some((each) => each.basis === "override"), "override", "9*", t.work.overridden],
    [results.some((each) => each.stuck), "open", "!", t.work.stuck],
    [results.some((each) => each.mostlyReference), "reference", "≈", t.work.mostlyReference],
    [results.some((each) => each.openedReference), "open", "°", t.work.openedReference],
  ];
  const used = samples.filter(([isUsed]) => isUsed);
  if (used.length === 0) return null;
  return (
    <ul aria-label={table.legend} className={styles.legend}>
      {used.map(([, status, sample, meaning]) => (
        <li key={meaning}>
          <span data-status={status}>{sample}</span> {meaning}
        </li>
      ))}
    </ul>
  );
}
