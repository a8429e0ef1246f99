/**
 * Adds the staff's decisions about an exam to the class's history, in the transaction
 * that makes them.
 */
import type { Correction, SolutionPolicy } from "@/lib/contract/exam";
import type { Text } from "@/lib/contract/text";
import type { Queryable } from "@/lib/db";
import { insertEach } from "@/lib/db/insert-each";
import { newId } from "@/lib/db/sql";
import { toLocalTime } from "../basics/time";
import type { Scope } from "../model/access";

export type ExamChangeKind =
  | `${"create" | "edit"}-${"exam" | "problem-set"}`
  | `solutions-${SolutionPolicy}`
  | "drop-task"
  | "restore-task"
  | Correction
  | "undo-correction"
  | "keep-question"
  | "accept-line"
  | "withdraw-line"
  | "task-score"
  | "extra-time"
  | "make-up"
  | "cancel-make-up"
  | "late-work";

export type ExamField =
  | "task"
  | "entry"
  | "oldKey"
  | "key"
  | "line"
  | "score"
  | "minutes"
  | "times"
  | "tries"
  | "lateDays"
  | "latePenalty";

export type ExamValues = Partial<Record<ExamField, string>>;

/** Pairs each value with the one that it replaces. */
export function pairValues(before: ExamValues, after: ExamValues): ExamChange["values"] {
  const fields = Object.keys(after) as ExamField[];
  return Object.fromEntries(fields.map((field) => [field, [before[field], after[field]]]));
}

interface ExamChange {
  readonly examId: string;
  readonly kind: ExamChangeKind;
  readonly reason: string;
  /** Missing if it concerns everybody. */
  readonly memberIds?: readonly string[];
  /** A pair has the value before and after. It is left out if the two are equal. */
  readonly values?: Partial<Record<ExamField, string | readonly [string, string]>>;
  /** The texts that the history shows in the place of values that are ids. */
  readonly labels?: Partial<Record<ExamField, Text>>;
}

export async function addExamEntry(
  tx: Queryable,
  { classId, viewer, catalog }: Scope,
  { examId, kind, reason, memberIds, values, labels }: ExamChange,
): Promise<void> {
  const row = await tx.assignment.findFirstOrThrow({ where: { examId }, include: { exam: true } });
  // An exam of a single mission uses the mission's title. If the course no longer has that mission,
  // the assignment's `item`, such as `mission:<id>`, is shown instead.
  const name = row.kind === "mission-exam" ? row.item : row.exam!.title;
  const title = catalog.items.get(row.item)?.title ?? { en: name, zh: name };
  const detail = JSON.stringify({ titles: [title], values: listChangedValues(values, labels) });
  const entry = {
    classId,
    examId,
    kind,
    reason,
    detail,
    authorId: viewer.id,
    createdAt: new Date(),
  };
  // A change that concerns everybody gets one entry, without a member.
  const subjects = memberIds ?? [null];
  const rows = subjects.map((memberId) => ({ ...entry, id: newId(), memberId }));
  await insertEach(tx, "ClassChange", rows);
}

function listChangedValues(values: ExamChange["values"] = {}, labels: ExamChange["labels"] = {}) {
  return Object.entries(values).flatMap(([field, value]) => {
    const [before, after] = typeof value === "string" ? [undefined, value] : value;
    if (before === after) return [];
    return { field, before, after, label: labels[field as ExamField] };
  });
}

/** The times of sections or of a make-up, as the history shows them. */
export function formatTimes(
  windows: readonly { section?: string; opensAt: Date | null; dueAt: Date | null }[],
  timeZone: string,
): string {
  const local = (at: Date | null) => at && toLocalTime(Number(at), timeZone).replace("T", " ");
  return windows
    .map(({ section = "", opensAt, dueAt }) =>
      `${section} ${[local(opensAt), local(dueAt)].filter(Boolean).join(" – ")}`.trim(),
    )
    .sort()
    .join(", ");
}
