import { afterEach, expect, it, vi } from "vitest";
import { StallWatch } from "./stall-watch";

afterEach(() => void vi.restoreAllMocks());

function watchGrader(state: { waitingMs: number; isDatabaseUp: boolean }) {
  const log: string[] = [];
  for (const level of ["error", "info"] as const)
    vi.spyOn(console, level).mockImplementation((message: string) => void log.push(message));
  const watch = new StallWatch(
    () => state.waitingMs,
    () => (state.isDatabaseUp ? Promise.resolve() : Promise.reject(new Error("down"))),
  );
  const check = async (times: number) => {
    for (let done = 0; done < times; done += 1) await watch.check();
  };
  return { watch, log, check };
}

it("a database that is down is a stall, but no reason for a restart, even as it comes back", async () => {
  const state = { waitingMs: 600_000, isDatabaseUp: false };
  const { watch, log, check } = watchGrader(state);

  await check(60);
  state.isDatabaseUp = true;
  await check(2);
  expect([watch.problem(), watch.isStuck()]).toEqual([expect.stringContaining("600 s"), false]);

  state.waitingMs = 5;
  await check(1);
  expect(watch.problem()).toBeUndefined();
  expect(log).toEqual(["Grading has stalled.", "Grading has resumed."]);
});

it("a grader that stays stalled beside a working database is stuck until it moves", async () => {
  const state = { waitingMs: 90_000, isDatabaseUp: true };
  const { watch, log, check } = watchGrader(state);

  await check(8);
  expect(watch.isStuck()).toBe(true);
  expect(log).toEqual(["Grading has stalled.", expect.stringContaining("Restart this process")]);

  state.waitingMs = 0;
  expect(watch.isStuck()).toBe(false);
});
