import type { WrittenText } from "@/lib/contract/text";
import type { SuiteBuilder, TestContext } from "@/lib/grader/harness/api";

/** Fails the test unless the two values are structurally equal. */
export type Same = (actual: unknown, expected: unknown) => void;

/** A stage's id. A test that has moved to another stage also gives the `name` in its own id. */
type Placement = string | { readonly stage: string; readonly name: string };

/**
 * Declares the test `hidden.<stage>-cases`, which repeats the visible rules of a stage with other
 * names and numbers. Students see only its title, so the title is also its failure message.
 *
 * The body may need the student's code for this stage and earlier ones, but not for later ones.
 */
export function hiddenCase<M>(
  lab: SuiteBuilder<M>,
  placement: Placement,
  title: WrittenText,
  body: (t: TestContext<M>, same: Same) => void | Promise<void>,
): void {
  const { stage, name } =
    typeof placement === "string" ? { stage: placement, name: placement } : placement;
  // The stage keeps the title that tests.ts gives it.
  lab.group(stage, title, () => {
    lab.test(`hidden.${name}-cases`, title, (t) =>
      body(t, (actual, expected) => t.expect(actual, title).toEqual(expected)),
    );
  });
}

/**
 * Returns a function that declares such a test by comparing the student's result with the
 * reference's. `run` is called once for each, so it must create its own inputs. Its result may
 * contain only what the instructions specify.
 */
export function comparedCases<M>(lab: SuiteBuilder<M>, reference: M) {
  return (
    placement: Placement,
    title: WrittenText,
    run: (modules: M, t: TestContext<M>) => unknown,
  ): void => {
    hiddenCase(lab, placement, title, async (t, same) => {
      const expected: unknown = await run(reference, t);
      same(await run(t.student, t), expected);
    });
  };
}
