import { expect, test } from "vitest";
import { spareCores } from "./spare-cores";

/** Returns a function that lets time pass in a web process, and then asks for its spare cores. */
function webProcess(cores: number): (activeMs: number, idleMs: number) => number {
  const total = { active: 0, idle: 0 };
  const spare = spareCores(cores, () => ({ ...total }));
  return (activeMs, idleMs) => {
    total.active += activeMs;
    total.idle += idleMs;
    return spare();
  };
}

test.each([
  { cores: 1, busy: 1, saturated: 0 },
  { cores: 2, busy: 1, saturated: 0 },
  { cores: 4, busy: 3, saturated: 2 },
])("of $cores cores, a busy web process spares $busy, a saturated one $saturated", (expected) => {
  const after = webProcess(expected.cores);
  expect(after(10_000, 90_000)).toBe(Infinity);
  expect(after(700, 300)).toBe(expected.busy);
  expect(after(1_000, 0)).toBe(expected.saturated);
  expect(after(100, 900)).toBe(Infinity);
});

test("one slow request does not count as load", () => {
  const after = webProcess(2);
  expect(after(100, 0)).toBe(Infinity);
  expect(after(0, 900)).toBe(Infinity);
});
