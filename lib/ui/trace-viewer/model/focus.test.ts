import { expect, it } from "vitest";
import type { Trace } from "@/lib/sim";
import { focusOf } from "./focus";

it.each([
  ["a broken invariant", "violation", null, false],
  ["the student's exception", "error", { name: "TypeError" }, false],
  ["a test's own failed check", "error", { name: "AssertionFailed" }, true],
  ["the last message", "receive", null, true],
])("%s", (_name, kind, detail, focusIsEnd) => {
  const events = [{ id: 0, time: 0, process: "a", kind, cause: -1, detail }];
  expect(focusOf({ events } as unknown as Trace, 0)).toEqual({ focus: 0, focusIsEnd });
});
