/** The one test behind every `<Exercise>` in a lesson. See lib/contract/exercise.ts. */
import type { Clock } from "@reconcile/api";
import type { ExerciseNote } from "@/lib/contract/exercise";
import { suite, type TestContext } from "@/lib/grader/harness/api";
import { equal, printInline } from "@/lib/grader/harness/print";
import { createFakePods, type FakePods, type FakePodsOptions } from "./fake-pods";
import { Spans } from "./spans";

/** The names that an exercise's checks can use, besides the reader's exports. */
interface Scope {
  readonly $check: (line: number, actual: unknown, expected: unknown) => void;
  readonly clock: Clock;
  readonly fakePods: (names?: readonly string[], options?: FakePodsOptions) => FakePods;
}

interface Modules {
  readonly exercise: Record<string, unknown>;
  readonly checks: { run(scope: Scope, exports: object): Promise<void> };
}

/** An exercise has tens of events. This limit ends an endless retry before its notes fill the trace. */
const maxEvents = 400;

class WrongValue extends Error {}

export default suite<Modules>((lab) =>
  lab.group("exercise", { en: "Exercise", zh: "练习" }, () =>
    lab.test("checks", { en: "Checks", zh: "检查" }, runChecks),
  ),
);

async function runChecks(t: TestContext<Modules>): Promise<void> {
  const sim = t.sim();
  const note = (data: ExerciseNote): void => void sim.note(data.type, { ...data });
  const spans = new Spans(note);
  const scope: Scope = {
    $check(line, actual, expected) {
      const passed = equal(actual, expected) === true;
      // Inside a list, a string is printed with its quotes.
      const printed = actual instanceof Promise ? "Promise" : printInline([actual]).slice(1, -1);
      note({ type: "check", line, passed, actual: printed });
      if (!passed) throw new WrongValue();
    },
    clock: {
      now: () => sim.now,
      sleep: (ms) => spans.around("sleep", `sleep(${ms})`, () => sim.clock.sleep(ms)),
      setTimer: (ms, fn) => sim.clock.setTimer(ms, fn),
    },
    fakePods: (names, options) => createFakePods(sim.clock, spans, names, options),
  };
  const exports = withSpans(t.student.exercise, spans);
  let thrown: { readonly error: unknown } | undefined;
  try {
    await sim.drive(() => t.student.checks.run(scope, exports), { maxEvents });
  } catch (error) {
    thrown = { error };
  }
  // Requests that nobody waited for still finish, so that the timeline shows them outlast the call.
  if (!sim.failure) await sim.run({ maxEvents });
  if (thrown?.error instanceof WrongValue) {
    t.fail({
      en: "The marked check expects a different value.",
      zh: "标出的那项检查没有得到预期的值。",
    });
  }
  if (thrown) throw thrown.error;
}

/** The reader's exports, with a span for each call of a function. */
function withSpans(exports: Modules["exercise"], spans: Spans): object {
  return new Proxy(exports, {
    get(_, name: string) {
      const value = exports[name];
      if (typeof value !== "function") return value;
      return new Proxy(value, {
        apply: (target, self, args) =>
          spans.around("call", `${name}()`, (): unknown => Reflect.apply(target, self, args)),
      });
    },
  });
}
