/** The question "what would this change break?". */
import { shuffled } from "../../contract/generator";
import type { Failure } from "../../contract/report";
import { applyEdits, lineBreaks } from "../compile/edits";
import { type CodeLine, codeLines, type QuestionMaterial } from "./examination";
import type { LikelyMistake } from "./outline";

export interface ChangeQuestion {
  readonly kind: "change";
  readonly file: string;
  readonly scope: string;
  /** The change, with the lines around it. */
  readonly code: readonly CodeLine[];
  /** The ids of the tests that fail with the change. The first one has `failure`. */
  readonly failed: readonly string[];
  readonly failure: Failure;
  /** The number of tests that ran. */
  readonly tests: number;
}

/** The limit on changes that are run for one sheet. */
const maxRuns = 14;
/** The number of lines that are shown on each side of a change. */
const contextLines = 8;
/** The number of characters that are shown of an expected or actual value. */
const maxValueLength = 400;

/** Up to `count` changes that fail a test, each in another function. */
export async function changeQuestions(
  examination: QuestionMaterial,
  count: number,
): Promise<ChangeQuestion[]> {
  const specific: ChangeQuestion[] = [];
  const others: ChangeQuestion[] = [];
  let runs = 0;
  for (const mistake of shuffled(examination.random, examination.outline.slips)) {
    if (specific.length === count || runs === maxRuns) break;
    if (specific.some((question) => inSameScope(question, mistake))) continue;
    runs++;
    const question = await tryChange(examination, mistake);
    if (question) (isSpecific(question) ? specific : others).push(question);
  }
  const ranked = [...specific, ...others.toSorted((a, b) => a.failed.length - b.failed.length)];
  return ranked
    .filter((question) => ranked.find((each) => inSameScope(each, question)) === question)
    .slice(0, count);
}

type Scoped = Pick<LikelyMistake, "file" | "scope">;

const inSameScope = (a: Scoped, b: Scoped): boolean => a.file === b.file && a.scope === b.scope;

/** Whether the change breaks one behavior. "It crashes" and "everything" are too easy to guess. */
function isSpecific({ failed, failure, tests }: ChangeQuestion): boolean {
  const crashes = /^(Type|Reference|Range)Error/.test(failure.thrown ?? "");
  return !crashes && failed.length <= Math.max(2, tests / 5);
}

async function tryChange(
  examination: QuestionMaterial,
  mistake: LikelyMistake,
): Promise<ChangeQuestion | undefined> {
  const { files, passed } = examination;
  const { file, scope, edit } = mistake;
  const text = files[file] ?? "";
  // The failure's line number must be the one that the question shows.
  const lostLineBreaks = lineBreaks(text.slice(edit.at, edit.end)).slice(
    lineBreaks(edit.text).length,
  );
  const changed = applyEdits(text, [{ ...edit, text: edit.text + lostLineBreaks }]).text;
  const { tests } = await examination.run({ ...files, [file]: changed });
  const ran = tests.filter(({ status }) => status !== "not-run");
  const failed = ran.filter(({ status }) => status === "failed");
  const failure = failed[0]?.failure;
  // A run that was stopped says nothing about its remaining tests.
  if (!failure || ran.length < passed.length) return undefined;
  return {
    kind: "change",
    file,
    scope,
    code: diffOf(text, mistake),
    failed: failed.map(({ id }) => id),
    failure: condenseFailure(failure),
    tests: ran.length,
  };
}

/**
 * A failure has one entry of its values on each line, which would take pages of paper. This puts
 * each value on one line, and shortens a long one to the part in which the two begin to differ.
 */
export function condenseFailure(failure: Failure): Failure {
  const [expected = "", actual = ""] = [failure.expected, failure.actual].map((value) =>
    value?.replace(/,?\n *(?=[\]}])|\n */g, " "),
  );
  let commonLength = 0;
  while (commonLength < expected.length && expected[commonLength] === actual[commonLength])
    commonLength++;
  const isLong = Math.max(expected.length, actual.length) > maxValueLength;
  const start = isLong ? Math.max(0, commonLength - maxValueLength / 2) : 0;
  const end = start + maxValueLength;
  const excerpt = (value: string): string =>
    `${start > 0 ? "…" : ""}${value.slice(start, end)}${value.length > end ? "…" : ""}`;
  return {
    ...failure,
    ...(expected && { expected: excerpt(expected) }),
    ...(actual && { actual: excerpt(actual) }),
  };
}

/** The lines of a change and those around it. A line that stays the same is not marked. */
export function diffOf(text: string, { edit, lines, scopeLines }: LikelyMistake): CodeLine[] {
  const [first, last] = lines;
  const newLines = lineBreaks(edit.text.replaceAll("\r\n", "\n")).length;
  const added = codeLines(applyEdits(text, [edit]).text, first, first + newLines)
    // A dropped statement leaves a semicolon behind.
    .filter((line) => !/^\s*;\s*(\/\/.*)?$/.test(line.text))
    .map((line): CodeLine => ({ text: line.text, sign: "+" }));
  const removed = codeLines(text, first, last);
  const differing = removed.findIndex((line, index) => line.text !== added[index]?.text);
  const unchangedCount = Math.max(0, differing);
  return [
    ...codeLines(text, Math.max(scopeLines[0], first - contextLines), first + unchangedCount - 1),
    ...removed.slice(unchangedCount).map((line): CodeLine => ({ ...line, sign: "-" })),
    ...added.slice(unchangedCount),
    ...codeLines(text, last + 1, Math.min(scopeLines[1], last + contextLines)),
  ];
}
