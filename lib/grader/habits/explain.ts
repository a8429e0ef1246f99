/** Puts the habits that the compiler found beside what went wrong in a run. */
import { habitText, type FoundHabit, type Habit } from "../../contract/habit";
import type { LabManifest } from "../../contract/lab";
import type { Position, Stop, TestReport } from "../../contract/report";
import { stubMessage } from "../../contract/stage-code";

/** A stop or a failure shows at most this many habits. */
const mostShown = 4;

/** The exceptions that a habit can cause. */
const engineError = /^(Reference|Type)Error\b/;

/**
 * Adds the habits that may have made a test fail. If one of them threw, it replaces the general
 * explanation of the exception, but never a test's own message. A hidden test gets none, because its report has no details.
 */
export function explainTest(
  test: TestReport,
  habits: readonly Habit[],
  lab: Pick<LabManifest, "files" | "tests">,
): TestReport {
  const { failure } = test;
  if (!failure || test.hidden || habits.length === 0) return test;
  const { at, thrown = "" } = failure;
  if (Object.values(stubMessage).some((stub) => thrown.includes(stub))) return test;
  const order = (stage: string | undefined) => lab.tests.findIndex(({ group }) => group === stage);
  const later = lab.files.filter(
    ({ path, stage }) => path !== at?.file && order(stage) > order(test.group),
  );
  const relevant = habits.filter((habit) => !later.some(({ path }) => path === habit.at.file));
  const shown = besideException(relevant, at, thrown).map(({ isCause, ...habit }): Habit =>
    isCause && failure.code === "threw" ? { ...habit, isCause } : habit,
  );
  const [first] = shown;
  if (!first) return test;
  const message = first.isCause && { message: habitText(first) };
  return { ...test, failure: { ...failure, ...message, habits: shown } };
}

/** Adds the habits that may have stopped a run. */
export function explainStop(stop: Stop, habits: readonly Habit[]): Stop {
  if (stop.code === "compile-error") return explainSyntaxError(stop, habits);
  if (stop.code !== "load-error" && stop.code !== "too-slow") return stop;
  return withHabits(stop, besideException(habits, stop.at, stop.message ?? ""));
}

/** The first habit of syntax is the cause, unless the compiler met another error before it. */
function explainSyntaxError(stop: Stop, habits: readonly Habit[]): Stop {
  const { at, explanation } = stop;
  if (!at || stop.habits) return stop;
  const own = habits.filter((habit) => habit.at.file === at.file && habit.kind !== "suspected");
  const cause = own.find((habit) =>
    explanation ? isAt(habit, at) : habit.kind === "syntax" && habit.at.line <= at.line,
  );
  const shown = cause
    ? [{ ...cause, isCause: true as const }, ...own.filter((one) => one !== cause)]
    : own;
  return withHabits(stop, shown.slice(0, mostShown));
}

/**
 * Whether the habits of a file with this error are worth reporting. They are not if the compiler
 * knows another cause, such as pasted Markdown, because the file may then hold prose.
 */
export function leavesRoomFor({ explanation, at }: Stop, found: readonly FoundHabit[]): boolean {
  return !explanation || found.some(({ habit }) => isAt(habit, at));
}

function isAt({ kind, at }: Habit, place: Position | undefined): boolean {
  return kind === "syntax" && at.line === place?.line && at.column === place.column;
}

function withHabits(stop: Stop, habits: readonly Habit[]): Stop {
  const [first] = habits;
  if (!first) return stop;
  if (!first.isCause) return { ...stop, habits };
  const explanation = habitText(first);
  return stop.code === "compile-error"
    ? { ...stop, habits, explanation, message: explanation.en, at: first.at }
    : { ...stop, habits, explanation };
}

/** The habit that threw comes first, then the others of its line and of its file. */
function besideException(
  habits: readonly Habit[],
  at: Position | undefined,
  thrown: string,
): Habit[] {
  const isHere = (habit: Habit): boolean =>
    habit.at.file === at?.file && (habit.thrownAtLine ?? habit.at.line) === at.line;
  const undefinedNames = thrown.startsWith("ReferenceError") ? thrown.split(/[^\w$]+/) : [];
  const lacksName = (habit: Habit): boolean =>
    habit.at.file === at?.file && undefinedNames.some((name) => habit.missingNames?.includes(name));
  const isThrown = (habit: Habit): boolean => lacksName(habit) || throwsHere(habit);
  const throwsHere = (habit: Habit): boolean =>
    isHere(habit) &&
    (habit.kind === "suspected"
      ? /^TypeError.*not a function/.test(thrown)
      : habit.kind === "name" && engineError.test(thrown));
  const distance = (habit: Habit): number =>
    isThrown(habit) ? 0 : isHere(habit) ? 1 : habit.at.file === at?.file ? 2 : 3;
  return habits
    .filter((habit) => habit.kind !== "suspected" || isThrown(habit))
    .sort((a, b) => distance(a) - distance(b))
    .slice(0, mostShown)
    .map((habit, index) => (index === 0 && isThrown(habit) ? { ...habit, isCause: true } : habit));
}
