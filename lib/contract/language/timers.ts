/** The globals and modules that only a lab with `hasTimers` has. */

export const timerNames: readonly string[] = [
  ...["setTimeout", "setInterval", "setImmediate", "clearTimeout", "clearInterval"],
  ...["clearImmediate", "performance", "Date.now", "new Date()", "Math.random"],
  ...["Error.captureStackTrace", "AbortController", "AbortSignal", "DOMException"],
];

/** A module gets these from its loader, so that a timer can belong to one copy of the module. */
export const moduleTimerNames = ["setTimeout", "setInterval", "setImmediate"] as const;

const assertTypes = `
declare module "node:assert" {
  type Message = string | Error;
  function assert(value: unknown, message?: Message): asserts value;
  namespace assert {
    class AssertionError extends Error { constructor(options?: object); actual: unknown; expected: unknown; operator: string; code: "ERR_ASSERTION" }
    function ok(value: unknown, message?: Message): asserts value;
    function fail(message?: Message): never;
    function ifError(value: unknown): asserts value is null | undefined;
    function strictEqual<T>(actual: unknown, expected: T, message?: Message): asserts actual is T;
    function deepStrictEqual<T>(actual: unknown, expected: T, message?: Message): asserts actual is T;
    type Comparison = (actual: unknown, expected: unknown, message?: Message) => void;
    const equal: Comparison, notEqual: Comparison, notStrictEqual: Comparison;
    const deepEqual: Comparison, notDeepEqual: Comparison, notDeepStrictEqual: Comparison;
    const partialDeepStrictEqual: Comparison, match: Comparison, doesNotMatch: Comparison;
    function throws(body: () => unknown, error?: unknown, message?: Message): void;
    function rejects(body: unknown, error?: unknown, message?: Message): Promise<void>;
    const doesNotThrow: typeof throws, doesNotReject: typeof rejects, strict: typeof assert;
  }
  export = assert;
}
${["assert", "assert/strict", "node:assert/strict"]
  .map(
    (name) =>
      `declare module "${name}" { import assert = require("node:assert"); export = assert; }`,
  )
  .join("\n")}`;

export const timerTypes = `
declare function setTimeout<A extends unknown[]>(callback: (...args: A) => void, ms?: number, ...args: A): number;
declare function setTimeout(callback: (value: void) => void, ms?: number): number;
declare function setInterval<A extends unknown[]>(callback: (...args: A) => void, ms?: number, ...args: A): number;
declare function setImmediate<A extends unknown[]>(callback: (...args: A) => void, ...args: A): number;
declare function setImmediate(callback: (value: void) => void): number;
declare function clearTimeout(id: number | undefined): void;
declare function clearInterval(id: number | undefined): void;
declare function clearImmediate(id: number | undefined): void;
declare const performance: { now(): number };
interface Number { ref(): number; unref(): number }
interface ErrorConstructor { captureStackTrace(target: object, above?: unknown): void }
declare class DOMException extends Error { constructor(message?: string, name?: string); readonly code: number }
declare class AbortController { readonly signal: AbortSignal; abort(reason?: any): void }
declare class AbortSignal {
  private constructor();
  static abort(reason?: any): AbortSignal;
  static timeout(ms: number): AbortSignal;
  static any(signals: AbortSignal[]): AbortSignal;
  readonly aborted: boolean;
  readonly reason: any;
  onabort: ((event: { type: string; target: AbortSignal }) => void) | null;
  throwIfAborted(): void;
  addEventListener(type: "abort", listener: NonNullable<AbortSignal["onabort"]>, options?: { once?: boolean; signal?: AbortSignal }): void;
  removeEventListener(type: "abort", listener: NonNullable<AbortSignal["onabort"]>): void;
}
${assertTypes}
declare namespace NodeJS { type Timeout = number; }
`;
