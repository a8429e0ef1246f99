import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { keepAsking } from "./keep-asking";

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal("window", new EventTarget());
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it("repeats a failed request until it has a response, even an empty one", async () => {
  const ask = vi
    .fn()
    .mockResolvedValueOnce(undefined)
    .mockRejectedValueOnce(new Error("offline"))
    .mockResolvedValue([]);
  const onResponse = vi.fn();
  keepAsking(ask, onResponse);
  await vi.runAllTimersAsync();
  expect(onResponse.mock.calls).toEqual([[[]]]);
});

it("drops a response that arrives after it was stopped", async () => {
  const onResponse = vi.fn();
  const stop = keepAsking(async () => "old", onResponse);
  stop();
  await vi.runAllTimersAsync();
  expect(onResponse).not.toHaveBeenCalled();
});
