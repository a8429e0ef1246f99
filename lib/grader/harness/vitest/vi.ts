import { clearAllMocks, resetAllMocks, restoreAllMocks } from "@vitest/spy";
import type * as library from "@vitest/spy";
import type { viMethods } from "./names";
import { Assertions } from "./assertions";
import { createSpy, findMock, spyOn } from "./spies";
import { sleep, timerControls, useFakeTimers, useRealTimers, type FakeOptions } from "./time";

/** A file's settings. Its timeouts are in ms of virtual time. */
export interface FileConfig {
  testTimeout: number;
  hookTimeout: number;
  clearMocks?: boolean;
  mockReset?: boolean;
  restoreMocks?: boolean;
}

/** Call this before each test. */
export function resetSpies({ clearMocks, mockReset, restoreMocks }: FileConfig): void {
  if (restoreMocks) restoreAllMocks();
  if (mockReset) resetAllMocks();
  if (clearMocks) clearAllMocks();
}

/** Creates the `vi` of one test file, which is also its `jest`. */
export function createVi(config: FileConfig) {
  return {
    ...timerControls,
    fn: createSpy as typeof library.fn,
    spyOn: spyOn as unknown as typeof library.spyOn,
    mocked: <T>(value: T) => value as library.MaybeMocked<T>,
    isMockFunction: (value: unknown): boolean => findMock(value) !== undefined,
    clearAllMocks,
    resetAllMocks,
    restoreAllMocks,
    useRealTimers,
    useFakeTimers(options?: FakeOptions): typeof timerControls {
      useFakeTimers(options);
      return { ...timerControls };
    },
    waitFor,
    setConfig: (changes: Partial<FileConfig>): void => void Object.assign(config, changes),
    setTimeout: (ms: number): void => void (config.testTimeout = config.hookTimeout = ms),
  } satisfies Record<(typeof viMethods)[number], unknown>;
}

async function waitFor<T>(
  check: () => T | Promise<T>,
  options: number | { timeout?: number; interval?: number } = {},
): Promise<T> {
  const { timeout = 1_000, interval = 50 } =
    typeof options === "number" ? { timeout: options } : options;
  for (let waited = 0; ; waited += interval) {
    try {
      return await check();
    } catch (error) {
      if (waited >= timeout) throw error;
      Assertions.current.markHandled(error);
    }
    await sleep(interval);
  }
}
