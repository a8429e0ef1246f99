/** Decides what each row of a file would change in a hand-marked column. */
import { isDeepStrictEqual } from "node:util";
import { group, sum } from "d3-array";
import { readNumber } from "@/lib/contract/typed-number";
import { createNamer } from "../basics/namesakes";
import { type Criterion, type Mark, maxCommentLength, pointsOfRubric } from "../basics/rubric";
import type { MarkingSheet, SheetCell } from "../reports/marking-sheet";
import { cleanCell, isFormulaError, notCalculated } from "../spreadsheets/cell-text";
import type { ScoreRow } from "../spreadsheets/scores";
import { createMatcher, type MatchProblem } from "./mark-match";

/**
 * The problems from reading the file that always make the import skip a row. With any other
 * problem, such as a bad e-mail address, another cell may still identify the student.
 */
const fileProblems = ["malformed", "struck-out", "above-header"] as const;

export type MarkProblem =
  | MatchProblem
  | (typeof fileProblems)[number]
  | "rounded-number"
  | "repeated"
  | "no-column"
  | "incomplete"
  | "formula-error"
  | "not-calculated"
  | "not-a-number"
  | "out-of-range"
  | "other-maximum"
  | "long-comment"
  | "protected";

export type MarkWarning = "other-name" | "replaces-decision";

interface NewEntry {
  readonly hundredths: number;
  /** Empty if the file has only the total of several criteria. */
  readonly marks: readonly Mark[];
  readonly comment: string;
}

interface RowPlan {
  /** With `none`, the student already has this score. With `blank`, the row has no score. */
  readonly change: "add" | "replace" | "none" | "blank" | "skip";
  readonly problem?: MarkProblem | undefined;
  /** The score to store, for `add` and `replace`. */
  readonly entry?: NewEntry;
}

export interface PlannedMark extends RowPlan {
  readonly source: ScoreRow;
  readonly student?: { readonly id: string; readonly name: string; readonly cell: SheetCell };
  readonly warnings: readonly MarkWarning[];
}

const skip = (problem: MarkProblem | undefined): RowPlan => ({ change: "skip", problem });
const isBlank = ({ scores }: ScoreRow): boolean => scores.every((cell) => cell === "");

/** Its groups are the number, the unit, and the maximum if the unit is like "/10". */
const numberWithUnit = /^(.+?)(%|分|pts?|points?|\/([\d., ]+))$/i;

/** Reads "8.5", "8,5", "8.5 分", "8.5/10" or "85%", and rounds it to hundredths of a point. */
function readHundredths(cell: string | null, points: number): number | MarkProblem {
  if (cell === null) return "no-column";
  if (cell === "") return "incomplete";
  if (cell === notCalculated) return "not-calculated";
  if (isFormulaError(cell)) return "formula-error";
  // If the cell has no unit, the pattern does not match, and the whole cell is read as the number.
  const [, number = cell, unit, outOf] = numberWithUnit.exec(cell) ?? [];
  const max = unit === "%" ? 100 : points;
  const { value, problem } = readNumber(number, { min: 0, max });
  if (value === undefined) return "not-a-number";
  if (outOf && readNumber(outOf).value !== points) return "other-maximum";
  if (problem) return "out-of-range";
  const hundredths = value * (unit === "%" ? points : 100);
  // In floating point, 8.075 * 100 is just below 807.5. `toPrecision` removes that error first.
  return Math.round(Number(hundredths.toPrecision(12)));
}

/** Reads a row's total and its score in each criterion, or returns the first cell's problem. */
function readRowScores(
  { scores }: ScoreRow,
  rubric: readonly Criterion[],
): Omit<NewEntry, "comment"> | MarkProblem {
  const hasOnlyTotal = scores.length !== rubric.length;
  const criteria = hasOnlyTotal ? [] : rubric;
  const parts: number[] = [];
  for (const [index, text] of scores.entries()) {
    const maximum = criteria[index]?.points ?? pointsOfRubric(rubric);
    const part = readHundredths(text, maximum);
    if (typeof part === "string") return part;
    parts.push(part);
  }
  const marks = criteria.map(({ name, points }, at) => ({ name, points, score: parts[at]! / 100 }));
  return { hundredths: sum(parts), marks };
}

/** Compares a row's scores and comment with those that its student has now. */
function planEntry(row: ScoreRow, rubric: readonly Criterion[], cell: SheetCell): RowPlan {
  const current = cell.entry;
  if (isBlank(row)) return { change: "blank" };
  if (row.hasOtherMaximum) return skip("other-maximum");
  const isExcused = current?.score === null;
  const saysExcused = /^(ex|excused|免做)$/i.test(row.scores.join(""));
  if (isExcused && saysExcused) return { change: "none" };

  const scores = readRowScores(row, rubric);
  if (typeof scores === "string") return skip(scores);
  const { hundredths, marks } = scores;

  const { comment } = row;
  const hasNewComment = comment !== "" && cleanCell(comment) !== cleanCell(current?.comment ?? "");
  if (comment.length > maxCommentLength) return skip("long-comment");
  // A row without a comment keeps the current one. But an entry without marks is an override or an
  // excuse. Its text is the reason for that decision, which must not become a comment on a score.
  const keptComment = current?.marks ? current.comment : "";
  const entry = { hundredths, marks, comment: hasNewComment ? comment : keptComment };
  if (!current) return { change: "add", entry };

  // With only a total or a single criterion, comparing the totals is enough.
  const hasSameMarks = marks.length < 2 || isDeepStrictEqual(marks, current.marks);
  const hasSameScore = current.score === hundredths / 100 && hasSameMarks;
  if (hasSameScore && !hasNewComment) return { change: "none" };
  if (!cell.isEditable) return skip("protected");
  // If only the comment is new, the scores for the criteria stay, even if the file lacks them.
  if (hasSameScore && current.marks)
    return { change: "replace", entry: { ...entry, marks: current.marks } };
  return { change: "replace", entry };
}

export function planMarks(rows: readonly ScoreRow[], sheet: MarkingSheet): PlannedMark[] {
  const students = sheet.rows.map(({ student, cell }) => ({ ...student, cell }));
  const match = createMatcher(students);
  const nameOf = createNamer(students);
  const matched = rows.map((source) => ({ source, ...match(source) }));
  const scored = matched.filter(
    ({ source }) => source.scores.some(Boolean) && source.problem !== "struck-out",
  );
  const scoredByStudent = group(scored, ({ student }) => student);

  function planRow({ source, student, problem }: (typeof matched)[number]): RowPlan {
    const fileProblem = fileProblems.find((each) => each === source.problem);
    if (fileProblem) return skip(fileProblem);
    // If the spreadsheet has rounded a long ID, that is probably why no student matches.
    if (!student && source.problem === "rounded-number") return skip("rounded-number");
    if (!student) return skip(problem);
    const rowsOfStudent = scoredByStudent.get(student) ?? [];
    if (rowsOfStudent.length > 1) return skip("repeated");
    return planEntry(source, sheet.column.manual.rubric, student.cell);
  }

  return matched.map((row) => {
    const { source, student } = row;
    const outcome = planRow(row);
    const warnings: MarkWarning[] = [];
    if (outcome.entry && row.hasOtherName) warnings.push("other-name");
    // An entry without marks is an override or an excuse.
    const hasMarks = student?.cell.entry?.marks !== undefined;
    if (outcome.change === "replace" && !hasMarks) warnings.push("replaces-decision");
    // Teaching assistants see the preview, and must not see a student's invitation code. So only
    // these three fields are returned.
    const shown = student && { id: student.id, name: nameOf(student), cell: student.cell };
    return { ...outcome, source, student: shown, warnings };
  });
}
