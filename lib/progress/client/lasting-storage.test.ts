import { afterEach, expect, it, vi } from "vitest";

afterEach(() => {
  vi.unstubAllGlobals();
  vi.resetModules();
});

it.each([
  [false, 1],
  [true, 0],
])("where storage is persistent: %s, a page asks %i times", async (persisted, times) => {
  const persist = vi.fn(() => Promise.resolve(false));
  vi.stubGlobal("navigator", { storage: { persisted: () => Promise.resolve(persisted), persist } });
  const { askForLastingStorage } = await import("./lasting-storage");
  await askForLastingStorage();
  await askForLastingStorage();
  expect(persist).toHaveBeenCalledTimes(times);
});

it.each([
  ["plain http", {}],
  ["a browser that refuses", { storage: { persisted: () => Promise.reject(new Error("no")) } }],
])("%s is no error", async (_, navigator) => {
  vi.stubGlobal("navigator", navigator);
  const { askForLastingStorage } = await import("./lasting-storage");
  await expect(askForLastingStorage()).resolves.toBeUndefined();
});
