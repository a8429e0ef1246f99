/**
 * Adds the compiler's language hints to a run's failures and stops. A "habit" is a piece of Python
 * or Go that a hint points out in the student's TypeScript.
 */
import {
  formatLanguageHint,
  type FoundLanguageHint,
  type LanguageHint,
} from "../../contract/language-hint";
import type { LabManifest } from "../../contract/lab";
import type { Position, Stop, TestReport } from "../../contract/report";
import { stubMessage } from "../../contract/placeholder";

/** A stop or a failure shows at most this many language hints. */
const maxShown = 4;

/** The exceptions that a habit can cause. */
const engineError = /^(Reference|Type)Error\b/;

/**
 * Adds the habits that may have made a test fail. If one of them threw, it replaces the general
 * explanation of the exception, but never a test's own message. A hidden test gets none, because its report has no details.
 */
export function explainTest(
  test: TestReport,
  hints: readonly LanguageHint[],
  lab: Pick<LabManifest, "files" | "tests">,
): TestReport {
  const { failure } = test;
  if (!failure || test.hidden || hints.length === 0) return test;
  const { at, thrown = "" } = failure;
  if (Object.values(stubMessage).some((stub) => thrown.includes(stub))) return test;
  const findStagePosition = (stage: string | undefined) =>
    lab.tests.findIndex(({ group }) => group === stage);
  const laterStageFiles = lab.files.filter(
    ({ path, stage }) =>
      path !== at?.file && findStagePosition(stage) > findStagePosition(test.group),
  );
  const relevant = hints.filter(
    (hint) => !laterStageFiles.some(({ path }) => path === hint.at.file),
  );
  const shown = rankForException(relevant, at, thrown).map(({ isCause, ...hint }): LanguageHint =>
    isCause && failure.code === "threw" ? { ...hint, isCause } : hint,
  );
  const [first] = shown;
  if (!first) return test;
  const message = first.isCause && { message: formatLanguageHint(first) };
  return { ...test, failure: { ...failure, ...message, habits: shown } };
}

/** Adds the habits that may have stopped a run. */
export function explainStop(stop: Stop, hints: readonly LanguageHint[]): Stop {
  if (stop.code === "compile-error") return explainSyntaxError(stop, hints);
  if (stop.code !== "load-error" && stop.code !== "too-slow") return stop;
  return withLanguageHints(stop, rankForException(hints, stop.at, stop.message ?? ""));
}

/** The first habit of syntax is the cause, unless the compiler met another error before it. */
function explainSyntaxError(stop: Stop, hints: readonly LanguageHint[]): Stop {
  const { at, explanation } = stop;
  if (!at || stop.habits) return stop;
  const fileHints = hints.filter((hint) => hint.at.file === at.file && hint.kind !== "suspected");
  const cause = fileHints.find((hint) =>
    explanation ? isAt(hint, at) : hint.kind === "syntax" && hint.at.line <= at.line,
  );
  const shown = cause
    ? [{ ...cause, isCause: true as const }, ...fileHints.filter((one) => one !== cause)]
    : fileHints;
  return withLanguageHints(stop, shown.slice(0, maxShown));
}

/**
 * Whether the language hints of a file with this error are worth reporting. They are not if the compiler
 * knows another cause, such as pasted Markdown, because the file may then hold prose.
 */
export function leavesRoomFor(
  { explanation, at }: Stop,
  found: readonly FoundLanguageHint[],
): boolean {
  return !explanation || found.some(({ habit }) => isAt(habit, at));
}

function isAt({ kind, at }: LanguageHint, place: Position | undefined): boolean {
  return kind === "syntax" && at.line === place?.line && at.column === place.column;
}

function withLanguageHints(stop: Stop, habits: readonly LanguageHint[]): Stop {
  const [first] = habits;
  if (!first) return stop;
  if (!first.isCause) return { ...stop, habits };
  const explanation = formatLanguageHint(first);
  return stop.code === "compile-error"
    ? { ...stop, habits, explanation, message: explanation.en, at: first.at }
    : { ...stop, habits, explanation };
}

/** The habit that threw comes first, then the others of its line and of its file. */
function rankForException(
  hints: readonly LanguageHint[],
  at: Position | undefined,
  thrown: string,
): LanguageHint[] {
  const isHere = (hint: LanguageHint): boolean =>
    hint.at.file === at?.file && (hint.thrownAtLine ?? hint.at.line) === at.line;
  const undefinedNames = thrown.startsWith("ReferenceError") ? thrown.split(/[^\w$]+/) : [];
  // An exception in given code has no position, but the student's import may still have caused it.
  const lacksName = (hint: LanguageHint): boolean =>
    (!at || hint.at.file === at.file) &&
    undefinedNames.some((name) => hint.missingNames?.includes(name));
  const isThrown = (hint: LanguageHint): boolean => lacksName(hint) || throwsHere(hint);
  const throwsHere = (hint: LanguageHint): boolean =>
    isHere(hint) &&
    (hint.kind === "suspected"
      ? /^TypeError.*not a function/.test(thrown)
      : hint.kind === "name" && engineError.test(thrown));
  const distance = (hint: LanguageHint): number =>
    isThrown(hint) ? 0 : isHere(hint) ? 1 : hint.at.file === at?.file ? 2 : 3;
  return hints
    .filter((hint) => hint.kind !== "suspected" || isThrown(hint))
    .sort((a, b) => distance(a) - distance(b))
    .slice(0, maxShown)
    .map((hint, index) => (index === 0 && isThrown(hint) ? { ...hint, isCause: true } : hint));
}
