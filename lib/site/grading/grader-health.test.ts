import { expect, test } from "vitest";
import { GraderHealth } from "./grader-health";

function watched(outcomes: (string | undefined)[]) {
  const state = { time: 0, trials: 0 };
  const watch = new GraderHealth(
    async () => {
      state.trials += 1;
      return outcomes.shift();
    },
    () => state.time,
  );
  return { state, watch };
}

test("many who ask cost one trial, and none while grades go well", async () => {
  const { state, watch } = watched([]);
  for (let n = 0; n < 10; n += 1) expect(watch.problem()).toBeUndefined();
  await watch.try();
  expect(state.trials).toBe(1);
  state.time = 200_000;
  watch.note(undefined);
  state.time = 400_000;
  watch.problem();
  expect(state.trials).toBe(1);
  state.time = 600_000;
  watch.problem();
  expect(state.trials).toBe(2);
});

test("a grade that fails by our own fault is tried again, and what goes wrong is said until a trial goes well", async () => {
  const { watch } = watched([undefined, "no grader starts", "no grader starts", undefined]);
  await watch.try();
  watch.note("no grader starts");
  await watch.try();
  expect(watch.problem()).toBe("no grader starts");
  await watch.try();
  expect(watch.problem()).toBe("no grader starts");
  await watch.try();
  expect(watch.problem()).toBeUndefined();
});
