/** `@reconcile/vitest` in a lab. Only the bundles of tests that import it include this file. */
import type { TestContext, TestResult } from "../api";
import { Assertions } from "./assertions";
import { FileRun } from "./file-run";
import { followAwaits } from "./lives";
import { runSimulated } from "./run-simulated";
import type * as types from "./simulate-types";
import { SimulatedTime } from "./simulated-time";
import { withSimulatedTime } from "./time";

// The bundle evaluates this before it freezes the realm.
followAwaits();

export const simulate: typeof types.simulate = (body) => {
  if (!FileRun.running) throw new Error("Call simulate() inside a test.");
  const { t, host } = FileRun.running;
  const assertions = Assertions.current;
  assertions.hasSimulated = true;
  const runBody = async (context: TestContext<unknown>): Promise<unknown> => {
    // A failure from before the call must not count as that of a round.
    throwFirst(assertions.takeFailures());
    return body(watchRounds(context, assertions) as Parameters<typeof body>[0]);
  };
  const ended = withSimulatedTime(new SimulatedTime(host.findSimulation), () =>
    runSimulated(t, host, runBody),
  );
  // The test also waits for it, and fails with it, if it forgets to.
  ended.catch(() => {});
  assertions.pending.push(ended);
  return ended;
};

/**
 * A search runs many rounds, and goes on after one fails. So each round must throw its own failed
 * assertions, even if student code has caught them, and leave none for the next.
 */
function watchRounds(t: TestContext<unknown>, assertions: Assertions): TestContext<unknown> {
  const watch =
    <Args extends unknown[]>(round: (...args: Args) => TestResult) =>
    async (...args: Args): Promise<boolean | void> => {
      const thrown: unknown[] = [];
      let result: boolean | void = undefined;
      try {
        result = await round(...args);
      } catch (error) {
        thrown.push(error);
      }
      throwFirst(assertions.takeFailures(...thrown));
      return result;
    };
  const watched: Partial<TestContext<unknown>> = {
    attempt: (round) => t.attempt(async () => void (await watch(round)())),
    seeds: (count, round) => t.seeds(count, watch(round)),
    schedules: (plan, round) => t.schedules(plan, watch(round)),
    failEachCall: (round, plan) => t.failEachCall(watch(round), plan),
  };
  return Object.setPrototypeOf(watched, t) as TestContext<unknown>;
}

function throwFirst(failures: readonly unknown[]): void {
  if (failures.length > 0) throw failures[0];
}
