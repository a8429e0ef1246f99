/**
 * Reconcile 1.3 simulated less: fewer than three processes never crashed, for example, and
 * `node:assert` ignored the cause of an error. A test keeps those rules if its lab.ts lists it in
 * `earlierRules`.
 */
import { countMinority } from "@/lib/sim/faults/generate";
import type { Suite, TestContext } from "../api";

/** Returns a context whose schedules take only a minority of the processes down, even if that is none. */
export function keepMinority<M>(t: TestContext<M>): TestContext<M> {
  const schedules: TestContext<M>["schedules"] = (plan, run) => {
    if (!plan.faults) return t.schedules(plan, run);
    const maxDown = plan.faults.maxDown ?? countMinority(plan.processes);
    return t.schedules({ ...plan, faults: { ...plan.faults, maxDown } }, run);
  };
  return Object.setPrototypeOf({ schedules }, t) as TestContext<M>;
}

/** Applies the earlier rules to these tests of a tests.ts or a hidden.ts. */
export function withEarlierRules<M>(suite: Suite<M>, ids: readonly string[]): Suite<M> {
  return {
    define: (lab) =>
      suite.define({
        ...lab,
        test: (id, title, body) =>
          lab.test(id, title, ids.includes(id) ? (t) => body(keepMinority(t)) : body),
      }),
  };
}
