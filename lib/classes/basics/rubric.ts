/** The rubric of a column that is marked by hand. The browser imports this file too. */
import { sum } from "d3-array";
import { readNumber } from "@/lib/contract/typed-number";
import { createJsonReader, tryReading } from "@/lib/db/json-column";

export const maxCriteria = 8;
export const maxColumnPoints = 1000;
export const maxCommentLength = 500;

export interface Criterion {
  readonly name: string;
  readonly points: number;
}

/**
 * A student's score for one criterion. It has a copy of the criterion, because the rubric
 * can be edited later.
 */
export interface Mark extends Criterion {
  readonly score: number;
}

export interface ManualColumn {
  readonly rubric: readonly Criterion[];
  readonly assistantsMayMark: boolean;
}

export const pointsOfRubric = (rubric: readonly Criterion[]): number =>
  sum(rubric, ({ points }) => points);

export const readRubric = createJsonReader<Criterion[]>("Assignment.rubric");
const readMarks = createJsonReader<Mark[]>("Adjustment.marks");

/**
 * Parses the marks of a score that the staff entered by hand. It returns undefined for a score
 * override or an excuse from the work, which are stored in the same table but have no marks.
 */
export function marksOf({
  memberId,
  marks,
}: {
  readonly memberId: string;
  readonly marks: string | null;
}): Mark[] | undefined {
  if (marks === null) return undefined;
  // The score has a column of its own, so it stays right without its marks.
  return tryReading(`the marks of member ${memberId}`, () => readMarks(marks)) ?? [];
}

/**
 * Reads a score as people type it, and rounds it to two decimals.
 * @returns undefined unless the text is a number between zero and the maximum
 */
export function parseScore(typed: number | string, maximum: number): number | undefined {
  const { value, problem } = readNumber(String(typed), { min: 0, max: maximum });
  return value === undefined || problem ? undefined : Math.round(value * 100) / 100;
}

/**
 * The scores in `marks` for each criterion of the current rubric. A criterion that was
 * added since has none.
 */
export function scoresFor(
  rubric: readonly Criterion[],
  marks: readonly Mark[] = [],
): (number | undefined)[] {
  return rubric.map(({ name, points }, index) => {
    const sameName = marks.find((each) => each.name === name);
    if (sameName) return sameName.score;
    // No mark has this name, so the criterion is new or renamed. It counts as renamed if the mark
    // at the same position has the same maximum points, and a name that the rubric no longer has.
    const inPlace = marks[index];
    const isRenamed =
      marks.length === rubric.length &&
      inPlace?.points === points &&
      !rubric.some((each) => each.name === inPlace.name);
    return isRenamed ? inPlace.score : undefined;
  });
}

/**
 * The value of an entered total under the current rubric, which may have been edited since. No
 * criterion earns more than its points, and one that was only removed earns nothing.
 */
export function capToRubric(
  rubric: readonly Criterion[],
  total: number,
  marks: readonly Mark[] | undefined,
): number {
  const scores = scoresFor(rubric, marks);
  const excess = sum(rubric, ({ points }, index) => Math.max(0, (scores[index] ?? 0) - points));
  // If a criterion is new, the marks that match none may have been meant for it.
  const entered = scores.includes(undefined) ? total : sum(scores);
  return Math.min(Math.round((entered - excess) * 100) / 100, pointsOfRubric(rubric));
}
