/** The types of `vitest` and `@jest/globals` in a lab, for `check`. Neither need be installed. */
import type { expect } from "./expect";
import type { createVi } from "./vi";

export type { Mock, Mocked, MockedFunction, MockInstance } from "@vitest/spy";
export { assert, expect } from "./expect";

/** A test may put anything into its context or a table, and we cannot know its type. */
// oxlint-disable-next-line typescript/no-explicit-any
type Untyped = Record<string, any>;

/** The argument is Vitest's context or Jest's `done`. */
type Argument = Untyped & { expect: typeof expect } & ((error?: unknown) => void);

interface Declare<Args extends readonly unknown[]> {
  (title: unknown, body?: (...args: Args) => unknown, options?: number | object): void;
  (title: unknown, options: object, body: (...args: Args) => unknown): void;
}

interface Declarer extends Declare<[Argument]> {
  each(table: TemplateStringsArray, ...cells: unknown[]): Declare<[Untyped]>;
  each<Row extends readonly unknown[] | [unknown]>(rows: readonly Row[]): Declare<Row>;
  each<Row>(rows: readonly Row[]): Declare<[Row, Argument]>;
  for<Row>(rows: readonly Row[]): Declare<[Row, Argument]>;
  skipIf(condition: unknown): Declarer;
  runIf(condition: unknown): Declarer;
  readonly skip: Declarer;
  readonly todo: Declarer;
  readonly concurrent: Declarer;
  readonly sequential: Declarer;
}

type Hook = (body: (argument: Argument) => unknown, timeout?: number) => void;

export declare const describe: Declarer, suite: Declarer, xdescribe: Declarer;
export declare const it: Declarer, test: Declarer, xit: Declarer, xtest: Declarer;
export declare const beforeAll: Hook, beforeEach: Hook, afterEach: Hook, afterAll: Hook;
type Methods = ReturnType<typeof createVi>;

/** `ReturnType` of a generic method such as `spyOn` can be `any`, which also extends `void`. */
type IsVoid<T> = unknown extends T ? false : T extends void ? true : false;

/** Methods that return nothing are typed as returning `vi`, because the build makes them chainable. */
type Vi = {
  [Name in keyof Methods]: IsVoid<ReturnType<Methods[Name]>> extends true
    ? (...args: Parameters<Methods[Name]>) => Vi
    : Methods[Name];
};

export declare const vi: Vi, jest: Vi;
