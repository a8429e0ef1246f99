/** The state of one student's row, between the server's data and the marker's typing. */
import type { SheetCell } from "@/lib/classes/reports/marking-sheet";
import { type Criterion, parseScore, scoresFor } from "@/lib/classes/basics/rubric";
import { type NumberRange, readNumber } from "@/lib/contract/typed-number";

export interface Fields {
  /** One for each criterion. */
  readonly scores: readonly string[];
  readonly comment: string;
}

export interface RowState {
  /** The fields as typed, and the version of the cell that they are meant to replace. */
  readonly draft?: Fields & { readonly version: number };
  /** The cell in the server's last response. */
  readonly received?: SheetCell;
  readonly isSaving?: boolean;
  readonly error?: string;
  /** The draft was not saved, because somebody else has changed the cell. */
  readonly isConflict?: boolean;
  /** The draft comes from an earlier visit, so only the marker can tell whether it still applies. */
  readonly isRestored?: boolean;
}

/** A draft as the browser stores it. It names its criteria, because the rubric can be edited. */
export type StoredDraft = NonNullable<RowState["draft"]> & { readonly criteria: readonly string[] };

/** Undefined if there is nothing left to save, as when the response to a save was lost. */
export function restoredDraft(
  rubric: readonly Criterion[],
  cell: SheetCell,
  stored: StoredDraft | undefined,
): RowState["draft"] {
  if (!stored || !cell.isEditable) return undefined;
  const { criteria, comment, version } = stored;
  const saved = fieldsOf(rubric, cell);
  const scores = rubric.map(({ name }, index) => {
    const isRenamed =
      criteria.length === rubric.length && !rubric.some((each) => each.name === criteria[index]);
    const position = criteria.includes(name) ? criteria.indexOf(name) : isRenamed ? index : -1;
    return stored.scores[position] ?? saved.scores[index] ?? "";
  });
  const read = scores.map((text, index) =>
    String(parseScore(text, rubric[index]?.points ?? 0) ?? text),
  );
  const isSaved = isSame({ scores: read, comment: comment.trim() }, saved);
  return isSaved ? undefined : { scores, comment, version };
}

/** A refreshed page and the response to a save can arrive in either order. */
export const newestCell = (rendered: SheetCell, { received }: RowState): SheetCell =>
  received && received.version > rendered.version ? received : rendered;

export function fieldsOf(rubric: readonly Criterion[], { entry }: SheetCell): Fields {
  return {
    scores: scoresFor(rubric, entry?.marks).map((score) => String(score ?? "")),
    // The reason for an override or an excuse is not a comment on a new score.
    comment: entry?.marks ? entry.comment : "",
  };
}

export const isSame = (a: Fields, b: Fields): boolean =>
  a.comment === b.comment && a.scores.every((score, index) => score === b.scores[index]);

export const rangeOf = (points: number): Required<NumberRange> => ({
  min: 0,
  max: points,
  decimals: 2,
});

/** The index of the first criterion without a valid score, or -1. */
export const firstInvalid = (rubric: readonly Criterion[], { scores }: Fields): number =>
  rubric.findIndex(({ points }, index) => readNumber(scores[index] ?? "", rangeOf(points)).problem);

/** Whether the score that applies was entered with another rubric, or as an override. */
export function isFromOtherRubric(rubric: readonly Criterion[], { entry }: SheetCell): boolean {
  if (!entry || entry.score === null) return false;
  const key = (criteria: readonly Criterion[] = []) =>
    JSON.stringify(criteria.map(({ name, points }) => [name, points]));
  return key(entry.marks) !== key(rubric);
}
