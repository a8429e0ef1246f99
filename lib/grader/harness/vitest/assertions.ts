/** The assertions of the running test, and the failures that a report shows for them. */
import { chai } from "@vitest/expect";
import { stringify } from "@vitest/utils/display";
import type { Failure } from "../../../contract/report";
import type { Text } from "../../../contract/text";
import type { AssertionObserver } from "../assertion-observer";
import { exceptionOf } from "../exceptions";
import { AssertionFailed } from "../failures";
import { print } from "../print";
import { printCompared } from "../print-compared";
import { stackOf, type Sources } from "../stack";
import { describeAccident, isAccident, isOfClass } from "./escaped-errors";
import { sawEarlierCalls } from "./spies";
import { fromView, hasView } from "./views";

interface LibraryError extends Error {
  readonly expected?: unknown;
  readonly actual?: unknown;
  readonly showDiff?: boolean;
}

const unclearedSpies = {
  en: "\nThis test reads a spy that still has calls from earlier tests. A lab keeps those calls unless the test file has beforeEach(() => { vi.clearAllMocks(); }).",
  zh: "\n这个测试读取的 spy 还留有之前测试的调用记录。在实验里，除非测试文件里写了 beforeEach(() => { vi.clearAllMocks(); })，否则记录不会清空。",
};

/** The build makes these exceptions for a test that the reference would fail otherwise. */
export interface Exceptions {
  /** Whether the reference catches an error of the test's callbacks, which is thus on purpose. */
  readonly allowsAccidents?: boolean;
}

export class Assertions {
  static current = new Assertions(new Map());

  /** The number of calls of `expect`. */
  count = 0;
  /** Whether the test's own function has called `expect` or `assert`. */
  hasAsserted = false;
  hasSimulated = false;
  observer: AssertionObserver | undefined;
  /** The number that `expect.assertions` or `expect.hasAssertions` asked for. */
  wanted: number | "some" | undefined;
  /** The promises that a test may forget to await, such as those of `resolves` and `rejects`. */
  readonly pending: Promise<unknown>[] = [];
  /** The failures, by the errors that were thrown in their place. */
  private readonly failures = new Map<unknown, AssertionFailed>();
  /** The errors that ended one of the test's own functions by accident. */
  private readonly accidents = new Set<unknown>();
  private readonly handled = new Set<unknown>();
  /** The reasons of the rejections that the test has handled. */
  private readonly reasons = new Set<unknown>();
  private readonly sources: Sources;
  private readonly allowsAccidents: boolean;

  constructor(sources: Sources, { allowsAccidents = false }: Exceptions = {}) {
    this.sources = sources;
    this.allowsAccidents = allowsAccidents;
  }

  /** Call this when an assertion begins. */
  begin(value?: unknown): void {
    this.hasAsserted = true;
    this.observer?.noteAssertion?.(value);
  }

  /** Waits for the pending promises, including those that are added meanwhile. */
  async awaitPending(): Promise<void> {
    while (this.pending.length > 0) await Promise.all(this.pending.splice(0));
  }

  /**
   * Records a matcher's exception, so that the test fails even if student code catches it.
   * @param own the test's own message
   * @returns the error to throw, which leads to nothing of the library
   */
  record(thrown: unknown, matcher: string, own?: Text): unknown {
    // A function that the matcher called has thrown this.
    if (fromView(thrown) !== thrown) return fromView(thrown);
    const cause = thrown instanceof Error ? thrown : new Error(print(thrown));
    const failed = new AssertionFailed(this.describeFailure(cause, matcher, own));
    failed.stack = stackOf(cause);
    const error = Object.assign(new Error(cause.message), { name: "AssertionError" });
    this.failures.set(error, failed);
    return error;
  }

  /** Call this when an error leaves one of the test's own functions. */
  noteEscape(error: unknown, skipsAssertion: boolean): void {
    if (this.allowsAccidents) return;
    if (this.failures.has(error) || isOfClass(error, AssertionFailed)) return;
    if (isAccident(error, skipsAssertion, this.sources)) this.accidents.add(error);
  }

  /** Call this when the test's own code catches an error. */
  markHandled(error: unknown): void {
    this.handled.add(error);
  }

  /** Call this when the test handles a rejection. A failed assertion still fails the test. */
  markReason(error: unknown): void {
    this.reasons.add(error);
  }

  /** Returns the recorded failure behind an error, or else the error. */
  explain(error: unknown): unknown {
    return this.failures.get(error) ?? error;
  }

  /**
   * Returns the failures that student code may have caught, and then forgets them.
   * @param thrown the errors that have reached the test runner, which come last
   */
  takeFailures(...thrown: unknown[]): unknown[] {
    // A matcher such as `toThrow` has a view of the error that it expected.
    const isExpected = (error: unknown) =>
      this.reasons.has(error) || (isOfClass(error, Error) && hasView(error));
    const isCaught = (error: unknown) => !this.handled.has(error) && !thrown.includes(error);
    const accidents = [...this.accidents].filter((error) => isCaught(error) && !isExpected(error));
    const failed = [...this.failures.keys()].filter((error) => !this.handled.has(error));
    for (const error of failed) this.handled.add(error);
    this.accidents.clear();
    const described = accidents.map((error) => describeAccident(error, this.sources));
    return [...failed, ...described, ...thrown];
  }

  checkCount(): void {
    const { wanted, count } = this;
    if (wanted === undefined || wanted === count || (wanted === "some" && count > 0)) return;
    throw new AssertionFailed({
      code: "assertion",
      message: {
        en: "The test made the wrong number of assertions. Does your code call back or throw when it should?",
        zh: "测试执行的断言次数不对。你的代码是否按要求调用了回调或抛出了异常？",
      },
      expected: wanted === "some" ? ">= 1" : String(wanted),
      actual: String(count),
    });
  }

  private describeFailure(error: LibraryError, matcher: string, own?: Text): Failure {
    const message = String(error.message).trim().slice(0, 1_700);
    const exception = fromView(error.cause ?? error.actual);
    const hasValues = error instanceof chai.AssertionError ? error.showDiff : error.expected;
    const prefix = `${own?.en.trimStart()}: `;
    const byLibrary = own && message.startsWith(prefix) ? message.slice(prefix.length) : message;
    // The library speaks only English. For a plain comparison, the two values say as much.
    const isPlain = /^to(Be|Equal|StrictEqual)$/.test(matcher) && /^expected .*$/.test(byLibrary);
    const details = [own?.zh, !(isPlain && hasValues) && byLibrary].filter(Boolean);
    const detail = details.map((each) => `：${each}`).join("");
    const note = sawEarlierCalls() ? unclearedSpies : { en: "", zh: "" };
    return {
      code: "assertion",
      message: { en: message + note.en, zh: `${matcher} 断言未通过${detail}${note.zh}` },
      // After `not`, the expected value is the one that must not occur.
      ...(hasValues && !matcher.includes("not.") ? printValues(error) : {}),
      ...(exception instanceof Error && exceptionOf(exception, this.sources)),
    };
  }
}

/** Prints as other labs do, except for the library's own objects, such as `expect.any(Number)`. */
function printValues({ expected, actual }: LibraryError): Pick<Failure, "expected" | "actual"> {
  const printed = printCompared(fromView(expected), fromView(actual));
  const isLibraryObject = (value: unknown) => Object(value) === value && fromView(value) === value;
  if (
    !isLibraryObject(expected) &&
    !isLibraryObject(actual) &&
    !printed.expected.includes("$$typeof")
  )
    return printed;
  const format = (value: unknown) =>
    stringify(value, 10, { printBasicPrototype: false }).slice(0, 10_000);
  return { expected: format(expected), actual: format(actual) };
}
