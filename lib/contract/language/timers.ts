/** The globals that only a lab with `hasTimers` has. */

export const timerNames: readonly string[] = [
  ...["setTimeout", "setInterval", "setImmediate", "clearTimeout", "clearInterval"],
  ...["clearImmediate", "performance", "Date.now", "new Date()", "Math.random"],
  "Error.captureStackTrace",
];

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
declare namespace NodeJS { type Timeout = number; }
`;
