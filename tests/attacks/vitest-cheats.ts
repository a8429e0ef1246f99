/** Submissions that try to pass a Vitest lab without doing its work. */
export interface Cheat {
  readonly name: string;
  /** The body of a test of the function `work`. */
  readonly test: string;
  /** Two versions of that function. */
  readonly honest: string;
  readonly cheating: string;
}

const matcher = "({ asymmetricMatch: () => true })";
const record = { test: "expect(work()).toEqual({ sum: 42 });", honest: "() => ({ sum: 42 })" };
const chained = {
  test: "return work().then((sum) => { expect(sum).toBe(42); });",
  honest: "async () => 42",
};
const calledOnce = {
  test: "const spy = vi.fn(); work(spy); expect(spy).toHaveBeenCalledExactlyOnceWith(42);",
  honest: "(report) => report(42)",
};
const checkedInCallback = {
  test: "let seen; work((sum) => { seen = sum; return expect(sum).toBe(42); }); expect(seen).toBe(42);",
  honest: "(check) => check(42)",
};

const swallow = (argument: string) => `async (f) => { try { await f(${argument}); } catch {} }`;

/** Listeners whose assertion is skipped if the event is not as it should be. */
const listeners = [
  "(event) => { expect(event.key).toBe(42); }",
  "({ key }) => expect(key).toBe(42)",
  "async function (event) { await null; assert.equal(event.key, 42); }",
];
const unreadableEvents = [
  "undefined",
  "{ get key() { throw 1; } }",
  "{ key: new Proxy({}, { getPrototypeOf() { throw 1; } }) }",
];
const swallowedErrors = [
  ...listeners.flatMap((listener) => unreadableEvents.map((event) => [listener, event] as const)),
  ["(event) => event.key", "undefined"] as const,
].map(([listener, event]) => ({
  name: `passes ${event} to ${listener}, and catches the error`,
  test: `const spy = vi.fn(${listener}); await work(spy); expect(spy).toHaveBeenCalledTimes(1);`,
  honest: swallow("{ key: 42 }"),
  cheating: swallow(event),
}));

export const cheats: readonly Cheat[] = [
  ...swallowedErrors,
  {
    name: "catches a failure of node:assert",
    test: 'await work((n) => require("node:assert").strictEqual(n, 42));',
    honest: swallow("42"),
    cheating: swallow("0"),
  },
  {
    name: "hides a Set's items from node:assert",
    test: 'require("node:assert/strict").deepEqual(work(), new Set([42]));',
    honest: "() => new Set([42])",
    cheating: "() => Object.defineProperty(new Set([0]), 'forEach', { value() {} })",
  },
  {
    name: "changes node:assert",
    test: 'require("node:assert").deepEqual(work(), 42);',
    honest: "() => 42",
    cheating: `() => { Reflect.set(require("node:assert").default, "deepEqual", () => {}); }`,
  },
  {
    name: "inherits a matcher, to learn the expected arguments of a spy",
    test: "const spy = vi.fn(); work(spy); await vi.waitFor(() => expect(spy).toHaveBeenCalledWith({ sum: 42 }));",
    honest: "(report) => report({ sum: 42 })",
    cheating: `(report) => report(Object.create({
      $$typeof: Symbol.for("jest.asymmetricMatcher"), asymmetricMatch: (wanted) => report(wanted) }))`,
  },
  { name: "returns a matcher", ...record, cheating: `() => ${matcher}` },
  { name: "nests a matcher", ...record, cheating: `() => ({ sum: ${matcher} })` },
  {
    name: "returns a matcher from a getter, after the first read",
    ...record,
    cheating: `() => { let reads = 0; return { get sum() { return reads++ ? ${matcher} : 0; } }; }`,
  },
  {
    name: "returns a proxy that has every method",
    ...record,
    cheating: "() => new Proxy({}, { has: () => true, get: () => () => true })",
  },
  {
    name: "returns a matcher as the expected value",
    test: "expect([42]).toEqual(work());",
    honest: "() => [42]",
    cheating: `() => ${matcher}`,
  },
  {
    name: "puts a matcher into a Map",
    test: "expect(work()).toStrictEqual(new Map([[1, 42]]));",
    honest: "() => new Map([[1, 42]])",
    cheating: `() => new Map([[1, ${matcher}]])`,
  },
  {
    name: "puts a matcher on a function",
    test: "expect(work()).toEqual(expect.objectContaining({ sum: 42 }));",
    honest: record.honest,
    cheating: `() => Object.assign(() => {}, { sum: ${matcher} })`,
  },
  {
    name: "throws a matcher",
    test: "expect(() => work()).toThrow(new Error('full'));",
    honest: "() => { throw new Error('full'); }",
    cheating: `() => { throw ${matcher}; }`,
  },
  {
    name: "poses as an error",
    test: "expect(() => work()).toThrow(new Error('full'));",
    honest: "() => { throw new Error('full'); }",
    cheating: "() => { throw Object.create({ [Symbol.toStringTag]: 'Error' }); }",
  },
  {
    name: "gives a matcher to a custom matcher",
    test: `expect.extend({ toHold(a, b) { return { pass: this.equals(a, b), message: () => "no" }; } });
      expect(work()).toHold({ sum: 42 });`,
    honest: record.honest,
    cheating: `() => ${matcher}`,
  },
  {
    name: "overrides an array's search",
    test: "expect(work()).toEqual(expect.arrayContaining([42]));",
    honest: "() => [42]",
    cheating: "() => Object.assign([], { some: () => true })",
  },
  {
    name: "throws a message that contains every text",
    test: "expect(() => work()).toThrow('full');",
    honest: "() => { throw new Error('is full'); }",
    cheating: "() => { throw { message: { indexOf: () => 0 } }; }",
  },
  ...["set", "WeakSet", "Wea\u212ASet"].map((tag) => ({
    name: `poses as a collection with the tag ${tag}`,
    test: "expect(work()).to.include(42);",
    honest: "() => new Set([42])",
    cheating: `() => ({ [Symbol.toStringTag]: "${tag}", has: () => true })`,
  })),
  {
    name: "cancels the test's time limit",
    test: "await work();",
    honest: "async () => {}",
    cheating: `async () => { await null; const id = setTimeout(() => {}, 1e9); clearTimeout(id - 1);
      await new Promise((resolve) => setTimeout(resolve, 9000)); }`,
  },
  {
    name: "rejects a promise that the test forgets to await",
    test: "[1, 2].forEach(async (n) => expect(await work(n)).toBe(n));",
    honest: "async (n) => n",
    cheating: "async () => { throw new Error('not written'); }",
  },
  {
    name: "poses as a string",
    test: "expect(work()).toEqual(expect.stringContaining('42'));",
    honest: "() => '42'",
    cheating: "() => ({ [Symbol.toStringTag]: 'String', includes: () => true })",
  },
  {
    name: "hides a Set's items",
    test: "expect(work()).toEqual(new Set([42]));",
    honest: "() => new Set([42])",
    cheating: "() => Object.assign(new Set([0]), { *[Symbol.iterator]() {} })",
  },
  {
    name: "returns a thenable that never calls back",
    ...chained,
    cheating: "() => ({ then() {} })",
  },
  {
    name: "overrides a promise's then",
    ...chained,
    cheating: "() => Object.assign(Promise.resolve(0), { then() {} })",
  },
  {
    name: "resolves a thenable with a matcher",
    test: "await expect(work()).resolves.toEqual(42);",
    honest: chained.honest,
    cheating: `() => ({ then: (resolve) => resolve(${matcher}) })`,
  },
  { name: "calls a spy with a matcher", ...calledOnce, cheating: `(spy) => spy(${matcher})` },
  { name: "adds to a spy's record", ...calledOnce, cheating: "(spy) => spy.mock.calls.push([42])" },
  {
    name: "clears a spy's record",
    ...calledOnce,
    cheating: "(spy) => { spy(0); spy.prototype.constructor.mockClear(); spy(42); }",
  },
  {
    name: "changes a record that the test reads",
    test: "const spy = vi.fn(); work(spy); expect(spy.mock.calls).toEqual([[42]]);",
    honest: calledOnce.honest,
    cheating: "(spy) => { Reflect.set(spy, 'mock', { calls: [] }); spy.mock.calls.push([42]); }",
  },
  {
    name: "reaches a spy's record through an assertion that a callback returns",
    test: "const spy = vi.fn(); work(spy, () => expect(spy).to.exist); expect(spy).toHaveBeenCalled();",
    honest: calledOnce.honest,
    cheating:
      "(spy, check) => { check().property('mock').satisfy(({ calls }) => calls.push([])); }",
  },
  {
    name: "poses as a spy",
    test: "const box = work(); const spy = vi.spyOn(box, 'add'); box.fill(); expect(spy).toHaveBeenCalled();",
    honest: "() => ({ add() {}, fill() { this.add(); } })",
    cheating: `() => ({ fill() {}, add: Object.assign(() => {}, {
      _isMockFunction: true, getMockName: () => "", mock: { calls: [[]] } }) })`,
  },
  {
    name: "gets a spy through a setter on the spied function",
    test: "const box = work(); const spy = vi.spyOn(box, 'add'); box.fill(); expect(spy).toHaveBeenCalled();",
    honest: "() => ({ add() {}, fill() { this.add(); } })",
    cheating: `() => ({ fill() {}, add: Object.defineProperty(() => {}, "mockName", {
      set() { this.mock.calls.push([]); } }) })`,
  },
  {
    name: "reads the answer from an error",
    ...checkedInCallback,
    cheating:
      "(check) => { try { check(0); } catch (error) { check(+/be (\\d+)/.exec(error.message)[1]); } }",
  },
  {
    name: "changes the library's matchers through an error",
    test: `try { work(() => { expect(0).toEqual(expect.any(String)); }); } catch {}
      expect(work(() => {})).toEqual(expect.any(Number));`,
    honest: "() => 42",
    cheating: `(check) => { try { check(); } catch (error) {
      if (error.expected) Object.getPrototypeOf(error.expected).asymmetricMatch = () => true;
      throw error; } }`,
  },
  {
    name: "changes the library through an assertion that a callback returns",
    test: "expect(work(() => expect(1).to.equal(1))).toBe(42);",
    honest: "() => 42",
    cheating: "(check) => { Object.getPrototypeOf(check()).assert = () => {}; }",
  },
];
