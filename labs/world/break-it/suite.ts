/** The tests that grade the exercise "Break it". The build bundles them with a lab's driver and solutions. */
import { breakItStage } from "@/lib/contract/break-it";
import { suite, type Suite, type TestContext } from "@/lib/grader/harness/api";
import { AssertionFailed } from "@/lib/grader/harness/failures";
import { type AnyDriver, play } from "./play";
import { record, type Step } from "./record";

/** The student's test. The other modules are the given files, which are the faulty version. */
interface Modules {
  readonly test: { readonly test: (steps: object) => unknown };
}

export interface SuiteOptions {
  /** The default export of the lab's driver.ts. */
  readonly createDriver: (modules: object) => AnyDriver;
  readonly maxSteps: number;
  readonly reference: object;
  readonly alternative?: object;
}

const titles = {
  steps: (maxSteps: number) => ({
    en: `Your test has up to ${maxSteps} steps, and expects one result`,
    zh: `你的测试不超过 ${maxSteps} 步，并且只有一个期望`,
  }),
  reference: { en: "Your test passes on the reference solution", zh: "你的测试在参考实现上通过" },
  alternative: { en: "Your test passes on a second solution", zh: "你的测试在另一种解法上通过" },
  faulty: { en: "Your test exposes the faulty version's bug", zh: "你的测试能暴露这个版本的 bug" },
};

/** The suite serves one run, because it keeps the steps that it has recorded. */
export function createSuite(options: SuiteOptions): Suite<Modules> {
  const { createDriver, maxSteps, reference, alternative } = options;
  let recorded: readonly Step[] | undefined;

  /** Recording only once gives every version the same steps, even if the test reads its own stack trace. */
  function stepsOf(t: TestContext<Modules>): readonly Step[] {
    if (recorded) return recorded;
    const result = record(t.student.test.test, maxSteps);
    if ("problem" in result) return t.fail(result.problem);
    recorded = result.steps;
    return recorded;
  }

  const passesOn = (solution: object) => async (t: TestContext<Modules>) => {
    const outcome = await play(stepsOf(t), createDriver(solution));
    if (outcome.kind !== "passed") throw new AssertionFailed(outcome.failure);
  };

  async function failsOnFaulty(t: TestContext<Modules>): Promise<void> {
    const steps = stepsOf(t);
    // The test can import the given files and change their classes, so they are evaluated again.
    // Copying the getters evaluates nothing. A spread would evaluate the test's module too.
    const given = Object.getOwnPropertyDescriptors(t.afresh());
    // The reference stands in for the files of stages that the student has not done.
    const faulty: object = Object.create(reference, given);
    const outcome = await play(steps, createDriver(faulty), (line) => console.log(line));
    if (outcome.kind === "error") throw new AssertionFailed(outcome.failure);
    if (outcome.kind === "passed") {
      t.fail({
        en: "The faulty version returned the result that you expect, so your test does not expose its bug yet.",
        zh: "有 bug 的版本返回的结果符合你的期望，所以这个测试还没有暴露出它的 bug。",
      });
    }
  }

  return suite<Modules>((lab) => {
    lab.group(breakItStage, { en: "Expose the bug", zh: "暴露 bug" }, () => {
      lab.test(`${breakItStage}.steps`, titles.steps(maxSteps), (t) => void stepsOf(t));
      lab.test(`${breakItStage}.reference`, titles.reference, passesOn(reference));
      if (alternative)
        lab.test(`${breakItStage}.alternative`, titles.alternative, passesOn(alternative));
      lab.test(`${breakItStage}.faulty`, titles.faulty, failsOnFaulty);
    });
  });
}
