import { afterEach, expect, test, vi } from "vitest";
import { withHeartbeat } from "./heartbeat.mjs";

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test("a long step shows that it is working, until it ends or fails", async () => {
  vi.useFakeTimers();
  const printed = vi.spyOn(console, "error").mockImplementation(() => {});
  const work = new Promise((_, reject) => setTimeout(reject, 70_000, new Error("no registry")));
  const outcome = withHeartbeat("installing", work).catch(String);
  await vi.advanceTimersByTimeAsync(300_000);
  expect(await outcome).toBe("Error: no registry");
  expect(printed.mock.calls.flat()).toEqual([
    "  … still installing (30 s)",
    "  … still installing (60 s)",
  ]);
});
