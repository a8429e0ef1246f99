/** Proposes the columns that hold the scores. Where several could, the instructor has to choose. */
import { readNumber } from "@/lib/contract/typed-number";
import { type Criterion, maxColumnPoints } from "../basics/rubric";

/** The hand-marked column that a file is imported into. */
export interface TargetColumn {
  readonly title: string;
  readonly rubric: readonly Criterion[];
}

/** Indexes of a file's columns. Null means that none is chosen. */
export interface Mapping {
  /** One for each criterion, or a single one for the total. */
  readonly scores: readonly (number | null)[];
  readonly comment: number | null;
}

/** A column of the file that does not describe the student. */
export interface Candidate {
  readonly index: number;
  readonly heading: string;
  readonly values: readonly string[];
}

/** Such as "(20)", "(20.0 pts)", "/ 20", "out of 20" or "(满分 20 分)". */
const maximumPattern =
  /(?:[([]|(?<!\d)\/|out of|max\.?|满分) ?(\d+(?:[.,]\d+)?) ?(?:pts|points|marks|分制?)?[)\]]?$/i;

/** The points that a heading says its scores are out of. */
export function readMaximum(heading: string): number | undefined {
  if (/(?<!\d ?)%|percent|百分|得分率/i.test(heading)) return 100;
  return parseMaximum(maximumPattern.exec(heading)?.[1]);
}

/**
 * Reads a maximum score. A number above `maxColumnPoints` is ignored, because in a heading it is
 * more likely a year, or the assignment's ID in an export from Canvas.
 */
export function parseMaximum(text = ""): number | undefined {
  const { value, problem } = readNumber(text, { min: 1, max: maxColumnPoints });
  return problem ? undefined : value;
}

/** Headings are compared without case, spaces and brackets. */
const toKey = (text: string): string =>
  text
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[\s()[\]:_]/g, "");

/** Removes the points, the section, and the words that Moodle and Gradescope put around a name. */
const trimHeading = (heading: string): string =>
  heading
    .replace(maximumPattern, "")
    .replace(/\[.*\]|\((real|实得分数)\)/gi, "")
    .replace(/^(assignment|quiz|作业|测验|[\d.]+):/i, "");

const scoreWords = [
  "score",
  "total score",
  "grade",
  "mark",
  "marks",
  "points",
  "成绩",
  "分数",
  "得分",
];
/**
 * The headings of a column of comments. "Notes" is left out on purpose: students see the imported
 * comment, and notes may be private.
 */
const commentWords = [
  "comment for the student",
  "feedback",
  "feedback comments",
  "评语",
  "评语(学生可见)",
];

/** Whether a column could hold scores. A column of row numbers or IDs could not. */
function hasNumbers({ index, heading, values }: Candidate): boolean {
  if (/^(#|no\.?|nr\.?|id|序号|编号)$/i.test(heading)) return false;
  const countsRows = index === 0 && values.every((value, row) => Number(value) === row + 1);
  return !countsRows && values.some((value) => /^[\d.,/ ]+[%分]?$/.test(value));
}

/**
 * Returns the index of the column that the first successful search found. It is null if that search
 * found several columns, or if no search found any.
 */
function pickOnly(...searches: readonly Candidate[][]): number | null {
  const [first, second] = searches.find((found) => found.length > 0) ?? [];
  return first && !second ? first.index : null;
}

export function proposeMapping(
  candidates: readonly Candidate[],
  { title, rubric }: TargetColumn,
): Mapping {
  function findNamed(names: readonly string[]): Candidate[] {
    const keys = new Set(names.map(toKey));
    return candidates.filter(
      ({ heading }) => keys.has(toKey(heading)) || keys.has(toKey(trimHeading(heading))),
    );
  }
  // Our own export has headings such as "Oral (Score)".
  const findTitled = (names: readonly string[]) => findNamed(names.map((name) => title + name));

  const comment = pickOnly(findTitled(commentWords), findNamed(commentWords));
  const criteria = rubric.map(({ name }) => pickOnly(findTitled([name]), findNamed([name])));
  if (rubric.length > 1 && criteria.some((index) => index !== null))
    return { scores: criteria, comment };

  const total = pickOnly(
    findTitled(["", ...scoreWords]),
    findNamed(rubric.map(({ name }) => name)),
    findNamed(scoreWords),
    candidates.filter(hasNumbers),
  );
  return { scores: total === null ? rubric.map(() => null) : [total], comment };
}
