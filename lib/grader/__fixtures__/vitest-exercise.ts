/** An exercise that uses much of Vitest's API, for comparing our results with Vitest's. */

export const solution = `
export class Full extends Error { code = 507; }
export class Stack<T> {
  #items: T[] = [];
  get length() { return this.#items.length; }
  push(item: T) { if (this.length >= 2) throw new Full("is full"); this.#items.push(item); }
  fill(item: T) { this.push(item); }
  *[Symbol.iterator]() { yield* this.#items; }
}
let lastId = 0;
export const nextId = () => ++lastId;
export const add = (a: number, b: number) => a + b;
export const wrap = (n: number) => Object.freeze({
  list: [n + 1], map: new Map([[1, { n: n + 1 }]]), set: new Set([n + 1]), date: new Date(n + 1),
  bytes: Uint8Array.of(n + 1), pattern: new RegExp("a" + (n + 1)), error: new Error("e" + (n + 1)),
  buffer: Uint8Array.of(n + 1).buffer, proxy: new Proxy({ n: n + 1 }, {}),
});
export const later = (n: number) => new Promise((resolve, reject) =>
  setTimeout(() => (n < 0 ? reject(new Full("negative")) : resolve(n * 2)), 5));
export function debounce(call: (n: number) => void, ms: number) {
  let timer: number | undefined;
  return (n: number) => { clearTimeout(timer); timer = setTimeout(call, ms, n); };
}
export default function roll() { console.log("rolled", Math.ceil(Math.random() * 6), Date.now()); }
`;

export const starter = "export const add = () => 0;";

export const broken = [
  ["is full", "no room"],
  ["++lastId", "1"],
  ["a + b", "a * b"],
  ["n + 1", "n"],
  ["n * 2", "n"],
  ["clearTimeout(timer);", ""],
  ["Math.ceil", "Math.floor"],
].reduce((text, [from = "", to = ""]) => text.replaceAll(from, to), solution);

export const tests = {
  "rows.ts": `import { add } from "./work.js";\nexport const twice = (n: number) => add(n, n);`,
  "1-values.test.ts": `
import { assert, describe, expect, it } from "vitest";
import { twice } from "./rows";
import { add, Full, Stack, wrap } from "./work";
it.each([[2, 2, 4], [1, 2, 3]])("%i + %i", (a, b, sum) => expect(add(a, b)).toBe(sum));
it.each\`n | sum \n \${0} | \${0} \n \${3} | \${6}\`("twice $n", ({ n, sum }) => assert.equal(twice(n), sum));
it.for([[1, 3]])("for", ([a, b], { expect }) => expect(add(a, b)).to.be.a("number").and.above(3));
describe.each(Object.entries({
  list: [2], map: new Map([[1, { n: 2 }]]), set: new Set([2]), date: new Date(2), proxy: { n: 2 },
  bytes: Uint8Array.of(2), pattern: /a2/, error: new Error("e2"), buffer: Uint8Array.of(2).buffer,
}))("%s", (key, value) => {
  it("equal", () => expect(wrap(1)[key]).toEqual(value));
  it("strictly equal", () => expect(wrap(1)[key]).toStrictEqual(value));
  it("different", () => expect(wrap(2)[key]).not.toStrictEqual(value));
  it("part", () => expect(wrap(1)).toMatchObject({ [key]: value }));
  it("identical", () => { const all = wrap(1); expect(Object.values(all)).toContain(all[key]); });
  if (key !== "error") it("chai", () => expect(wrap(1)[key]).to.deep.equal(value));
});
it("path", () => expect(wrap(1)).toHaveProperty("list[0]", 2));
it("size", () => expect(wrap(1).set).toHaveLength(1));
it("item", () => expect([wrap(1).proxy]).toContainEqual({ n: 2 }));
it("asymmetric", () => expect(wrap(1)).toEqual(expect.objectContaining({
  list: [expect.closeTo(2)], date: expect.any(Date), proxy: expect.not.objectContaining({ n: 1 }) })));
it("pattern", () => expect([wrap(1).error.message]).toEqual([expect.stringMatching(/2$/)]));
it("match", () => expect(wrap(1).error.message).toMatch(/E2/i));
it("predicate", () => expect(wrap(1).set).toSatisfy((set) => set.has(2)));
it("one of", () => expect(add(1, 2)).toBeOneOf([3, 4]));
it("soft", () => { expect.soft(add(1, 2)).toBe(3); });
it("caught", () => { try { expect(add(1, 2)).toBe(2); } catch { expect(add(1, 2)).toBe(3); } });
it("counted", () => { expect.assertions(1); if (add(1, 2) === 3) expect(1).toBe(1); });
expect.extend({ toBeOdd: (n) => ({ pass: n % 2 === 1, message: () => "even" }) });
it("custom", () => { expect(add(1, 2)).toBeOdd(); expect([add(1, 4)]).toEqual([expect.toBeOdd()]); });
const stackOf = (...items) => { const stack = new Stack(); items.forEach((n) => stack.push(n)); return stack; };
it("private", () => { expect(stackOf(1)).toHaveLength(1); expect(stackOf(1)).not.toEqual(stackOf(2)); });
it("class", () => { expect(stackOf()).toBeInstanceOf(Stack); expect(() => stackOf(1, 2, 3)).toThrow(Full); });
it.each(["full", /^is f/])("message %#", (text) => expect(() => stackOf(1, 2, 3)).toThrow(text));
it("error", () => expect(() => stackOf(1, 2, 3)).toThrow(new Full("is full")));
it("no error", () => expect(() => stackOf(1)).not.toThrow());
`,
  "2-state.test.ts": `
import * as work from "./work";
const events: string[] = [];
beforeEach(() => { events.push("before"); return () => events.push("cleanup"); });
afterEach(() => { events.push("after"); });
describe("ids", () => {
  beforeAll(() => { events.push(first); work.nextId(); return () => events.push("closed"); });
  afterAll(() => { events.push("last"); });
  afterEach(() => { events.push("inner"); });
  it("counts", () => expect(work.nextId()).toBe(2));
  it("counts", () => expect(work.nextId()).toBe(3));
});
const first = "first";
it("ran the hooks", () => expect(events.join()).toBe("first," + "before,inner,after,cleanup,".repeat(2) + "last,closed,before"));
`,
  "3-time.test.ts": `
import roll, { add, debounce, later, Stack } from "./work";
let late;
afterEach(() => { vi.useRealTimers(); vi.restoreAllMocks(); clearTimeout(late); });
it("resolves", () => expect(later(2)).resolves.toBe(4));
it("rejects", () => expect(later(-1)).rejects.toThrow("negative"));
it("is not awaited", () => { expect(later(2)).resolves.not.toBe(2); });
it("chains", () => later(2).then((n) => expect(n).toBe(4)));
it("times out", async () => { if (await later(1) === 1) await new Promise(() => {}); }, 2000);
it("has no time limit", () => expect(later(2)).resolves.toBe(4), Infinity);
it("asserts too late", () => {
  expect.hasAssertions();
  if (add(1, 2) === 3) expect(1).toBe(1);
  else late = setTimeout(() => expect(1).toBe(1), 1000);
});
it("keeps performance.now when the date is set", () => {
  vi.useFakeTimers();
  vi.advanceTimersByTime(7);
  vi.setSystemTime(0);
  expect(performance.now()).toBe(7);
});
it("waits", async () => { const spy = vi.fn(); debounce(spy, 5)(1); await vi.waitFor(() => expect(spy).toBeCalled()); });
it("debounces", () => {
  vi.useFakeTimers();
  const spy = vi.fn().mockReturnValue(7);
  [1, 2].forEach(debounce(spy, 100));
  vi.advanceTimersByTime(99);
  expect(spy).not.toHaveBeenCalled();
  vi.runAllTimers();
  expect(spy).toHaveReturnedWith(7);
  expect(spy).toHaveBeenLastCalledWith(2);
  expect({ spy }?.spy.mock.calls).toEqual([[2]]);
});
it("advances through promises", async () => {
  vi.useFakeTimers();
  const timers = vi.spyOn(globalThis, "setTimeout");
  const result = later(1).then(later);
  await vi.advanceTimersByTimeAsync(10);
  expect(timers).toHaveBeenNthCalledWith(2, expect.any(Function), 5);
  timers.mockRestore();
  expect(await result).toBe(4);
});
it("spies on a method", () => {
  const push = vi.spyOn(Stack.prototype, "push");
  vi.spyOn(Stack.prototype, "length", "get").mockReturnValue(1);
  new Stack().fill(1);
  expect(push).toHaveBeenCalledWith(new Stack().length);
});
it("has random numbers", () => {
  const faces = Array.from({ length: 500 }, () => Math.floor(Math.random() * 3));
  expect(new Set(faces)).toEqual(new Set([0, 1, 2]));
});
it("spies on built-ins", () => {
  vi.setSystemTime(1000);
  vi.spyOn(Math, "random").mockReturnValue(0.4);
  vi.spyOn(console, "log").mockImplementation(() => {});
  roll();
  expect(console.log).toHaveBeenCalledWith("rolled", 3, +new Date());
});
`,
};

/** Forms from Vitest's reference, and the parts of Node that labs have. */
export const formTests = {
  "z-forms.test.ts": `import assert, { strict } from "node:assert";
import { deepEqual } from "assert/strict";
import { expect, it, vi } from "vitest";
vi.setConfig({ clearMocks: true });
const shared = vi.fn();
it.each([1, 2])("clears spies %i", () => { shared(); expect(shared).toHaveBeenCalledOnce(); });
it("chains", () => {
  const tick = vi.fn();
  vi.useFakeTimers({ now: 0, loopLimit: 5 });
  setInterval(tick, 10);
  vi.advanceTimersToNextTimer().advanceTimersByTime(10).advanceTimersToNextTimer();
  expect(tick).toHaveBeenCalledTimes(3);
  expect(() => vi.runAllTimers()).toThrow("5 timers");
  vi.clearAllTimers();
  expect(Date.now()).toBe(0);
  vi.useRealTimers().restoreAllMocks();
});
it("disposes of a spy", () => {
  const box = { get: () => 1, size: 1 };
  {
    using spy = vi.spyOn(box, "get").mockReturnValue(2);
    expect(box.get()).toBe(2);
  }
  vi.spyOn(box, "size", "get").mockReturnValue(3);
  expect.assert(box.get() + box.size === 4);
});
it("aborts", async ({ signal: own }) => {
  const controller = new AbortController();
  const signal = AbortSignal.any([own, controller.signal]);
  const [listener, handler] = [vi.fn(), vi.fn()];
  signal.addEventListener("abort", (event) => listener(event.target === signal));
  controller.signal.onabort = handler;
  controller.abort();
  controller.abort("again");
  expect(listener).toHaveBeenCalledExactlyOnceWith(true);
  expect(handler).toHaveBeenCalledOnce();
  expect(signal.reason).toBeInstanceOf(DOMException);
  expect(() => signal.throwIfAborted()).toThrow("This operation was aborted");
  expect([signal.reason.name, AbortSignal.abort().reason.code]).toEqual(["AbortError", 20]);
  const timed = AbortSignal.timeout(5);
  await new Promise((resolve) => timed.addEventListener("abort", resolve));
  expect(timed.reason.name).toBe("TimeoutError");
});
it("asserts as Node does", async () => {
  assert(1);
  assert.equal(1, "1");
  assert.deepEqual([NaN], [NaN]);
  strict.notDeepEqual(new Error("a", { cause: 1 }), new Error("a"));
  assert.deepEqual({ a: [1] }, { a: ["1"] });
  deepEqual(new Map([[1, new Set([new Date(0), /a/])]]), new Map([[1, new Set([new Date(0), /a/])]]));
  strict.notDeepEqual({ a: 1 }, { a: "1" });
  assert.deepStrictEqual(new Uint8Array([1]), new Uint8Array([1]));
  assert.match("abc", /b/);
  assert.throws(() => ((x) => x.a.b)(1), { name: "TypeError" });
  await assert.rejects(async () => { throw new RangeError("no"); }, RangeError);
});`,
};
