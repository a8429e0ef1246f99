import type { AwaitMistake, MissingAwait } from "../../contract/missing-await";

/** Compiled code passes a call's result through this function. See compile/promises.ts. */
export type ResultObserver = <T>(value: T, line: number, mistake?: AwaitMistake) => T;

/** The observer for code that runs outside a lab's tests. */
export const ignoreResult: ResultObserver = Object.freeze(<T>(value: T): T => value);

/** A failure names at most this many lines. */
const maxPlaces = 3;

interface Place extends MissingAwait {
  /** The number of this line's promises that nothing has waited for yet. */
  open: number;
}

/** Finds the lines whose promises nothing waited for during one test. It never fails a test. */
export class UnawaitedPromises {
  private readonly seen = new Map<string, Place>();

  /** Student code can call the result itself, with any arguments. */
  observer(file: string): ResultObserver {
    return (value, line, mistake) => {
      if (value instanceof Promise) this.add(value, file, line, mistake);
      return value;
    };
  }

  /** Call this before each test. A Vitest file keeps its modules, and so their observers. */
  clear(): void {
    this.seen.clear();
  }

  /** The lines in the order in which they first made a promise. */
  places(): MissingAwait[] {
    return [...this.seen.values()].filter(({ open }) => open > 0).slice(0, maxPlaces);
  }

  private add(promise: Promise<unknown>, file: string, line: number, given: unknown): void {
    if (!Number.isSafeInteger(line) || line < 1) return;
    const mistake = given === "callback" || given === "try" ? given : "call";
    const key = `${file}:${line}:${mistake}`;
    const place = this.seen.get(key) ?? { file, line, mistake, open: 0 };
    this.seen.set(key, place);
    // The caller does wait for a returned promise, but by then the `try` has ended.
    if (mistake === "try" || whenAwaited(promise, () => place.open--)) place.open++;
  }
}

/**
 * Calls `awaited` when code first waits for the promise, and returns whether that can be observed.
 * The language requires `await`, `then` and `Promise.all` to read a promise's `constructor`. Unlike
 * a handler of our own, a getter there adds no microtask and hides no unhandled rejection.
 */
export function whenAwaited(promise: Promise<unknown>, awaited: () => void): boolean {
  if (Object.getPrototypeOf(promise) !== Promise.prototype || Object.hasOwn(promise, "constructor"))
    return false;
  let isFirst = true;
  return Reflect.defineProperty(promise, "constructor", {
    get() {
      if (isFirst) awaited();
      isFirst = false;
      return Promise;
    },
  });
}
