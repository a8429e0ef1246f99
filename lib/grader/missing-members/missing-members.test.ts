import { describe, expect, it } from "vitest";
import { lacksMethod, notCallable, unusable } from "../../contract/failure-messages";
import type { Failure } from "../../contract/report";
import { explainMissingMember } from ".";

const starter = `export class Queue<T extends { id: string }> {
  items: T[] = [];
  len(): number {
    return /[{"]/.test("}") ? 0 : this.items.length; // isn't len() {
  }
  get size(): number { return 0; }
  add(item: T): void {
    this.items.push(item);
  }
  protected tidy(): void {}
}
export function createStore() {
  return { lookup: (key: string) => key, version: 1 };
}`;

function explain(from: string | RegExp, to: string, failure: Failure): Failure {
  const lab = { files: [{ path: "q.ts" }], starter: { "q.ts": starter } };
  expect(starter).toMatch(from);
  return explainMissingMember({ lab, files: { "q.ts": starter.replace(from, to) } }, failure);
}

const engines = {
  "V8 and SpiderMonkey": (callee: string) => `${callee} is not a function`,
  JavaScriptCore: (callee: string) =>
    `${callee} is not a function. (In '${callee}()', '${callee}' is undefined)`,
  QuickJS: () => "not a function",
};

describe.each(Object.entries(engines))("in %s", (_, word) => {
  const inTest = (callee: string): Failure => ({
    code: "threw",
    message: lacksMethod,
    thrown: `TypeError: ${word(callee)}`,
  });

  it.each([
    ["Len()", " Should `Len` (q.ts, line 3) be named `len`?"],
    ["length()", " Should `length` (q.ts, line 3) be named `len`?"],
    ["#len()", " `#len` (q.ts, line 3) is private, so only its own class can use it."],
    [
      "static len()",
      " `len` (q.ts, line 3) is static, so it belongs to the class and not to its objects.",
    ],
    ["get len()", " `len` (q.ts, line 3) is a property, so it cannot be called."],
  ])("names the method that has become %s", (written, detail) => {
    const { message, member } = explain("len()", written, inTest("this.queue.len"));
    expect([member, message?.en]).toEqual(["len", `\`Queue\` has no method \`len\`.${detail}`]);
    expect(message?.zh).toMatch(/^`Queue` 没有方法 `len`。/);
  });

  it.each([
    ["lookup", "lookUp", "store.lookup", "Your code defines no method `lookup`. Should `lookUp`"],
    ["export function", "function", "(0 , q.createStore)", "Write `export` before `createStore`"],
  ])("names %s after it has become %s", (from, to, callee, text) => {
    expect(explain(from, to, inTest(callee)).message?.en).toContain(text);
  });

  it.each([
    ["an arrow function", "len(): number", "len = (): number =>"],
    ["a function from elsewhere", "len(): number", "len = counter; count()"],
    [
      "a method from Object.assign",
      "len(): number",
      "constructor() { Object.assign(this, mixin); } count()",
    ],
    ["a renamed helper", "tidy", "clean"],
    [
      "a base class",
      "export class Queue<T extends { id: string }>",
      "export class Queue extends Base {}\nclass Base",
    ],
    [
      "an unknown base class",
      "> {\n  items: T[] = [];\n  len",
      "> extends Map {\n  items = [];\n  count",
    ],
  ])("does not blame %s", (_name, from, to) => {
    expect(explain(from, to, inTest("keys.sort"))).toEqual(inTest("keys.sort"));
  });

  it("names a misspelled call in the student's code", () => {
    const at = { file: "q.ts", line: 8, column: 5 };
    const failure = { ...inTest("this.items.psuh"), message: notCallable, at };
    expect(explain("push", "psuh", failure).message?.en).toMatch(/calls `psuh`.* mean `push`\?$/);
  });
});

const compared = (expected: string, actual: string): Failure => ({
  code: "assertion",
  message: { en: "The result", zh: "结果" },
  expected,
  actual,
});

it.each([
  ["get size", "get Size", compared("0", "undefined"), "Should `Size` (q.ts, line 6)"],
  ["get size", "size", compared("0", "[Function size]"), "is a method, not a property."],
  ["items:", "itmes:", compared("[]", "undefined"), "Should `itmes` (q.ts, line 2)"],
  ["version", "verison", compared("1", "undefined"), "defines no property `version`."],
  ["", "", compared("{\n  shutdown: true\n}", "{\n  shutDown: true\n}"), "`shutDown` where"],
])("adds to an assertion that %s has become %s", (from, to, failure, text) => {
  const message = explain(from, to, failure).message?.en;
  expect(message).toContain(text);
  expect(message).toMatch(/ The result$/);
});

it("replaces the advice about results if a property is misnamed", () => {
  const thrown = "TypeError: cannot read property 'length' of undefined";
  const failure: Failure = { code: "threw", message: unusable, thrown };
  expect(explain("items:", "Items:", failure).message?.en).toMatch(/^`Queue` has no .*`items`\?$/);
  expect(explain("len()", "Len()", failure)).toEqual(failure);
});

it("leaves a wrong value alone", () => {
  expect(explain("get size", "get Size", compared("0", "1"))).toEqual(compared("0", "1"));
});

it("names a method that the starter lacks too, if the engine does", () => {
  const thrown = "TypeError: queue.peek is not a function";
  const { message } = explain("tidy", "Peek", { code: "threw", message: lacksMethod, thrown });
  expect(message?.en).toMatch(/^The test calls `peek`.* Should `Peek` \(q.ts, line 10\)/);
});

it("is sure that a deleted method is the cause only if the engine names it", () => {
  const explainCall = (thrown: string) =>
    explain("len()", "count()", { code: "threw", message: lacksMethod, thrown });
  expect(explainCall("TypeError: queue.len is not a function")).toMatchObject({
    message: { en: "`Queue` has no method `len`." },
    member: "len",
  });
  const { message, member } = explainCall("TypeError: not a function");
  expect(message?.en).toMatch(/may be the reason: `Queue` has no method `len`.$/);
  expect(member).toBeUndefined();
});

it.each([
  ["a deleted getter", /get size.*/g, ""],
  ["a field with a longer name", /items/g, "itemsInOrder"],
  ["a field that has become private", /items/g, "#items"],
])("does not blame %s for a missing result", (_name, from, to) => {
  expect(explain(from, to, compared("0", "undefined"))).toEqual(compared("0", "undefined"));
});

it("names a deleted property that the test's message names", () => {
  const failure = { ...compared("0", "undefined"), message: { en: "queue.size", zh: "" } };
  expect(explain(/get size.*/g, "", failure).member).toBe("size");
});

describe("the work for one report", () => {
  const failure: Failure = {
    code: "threw",
    message: lacksMethod,
    thrown: "TypeError: not a function",
  };

  it.each([
    ["tokens", ";".repeat(30_000)],
    ["declarations", "a;".repeat(3_000)],
  ])("does not include a file with very many %s", (_name, padding) => {
    expect(explain("len()", `${padding} Len()`, failure)).toEqual(failure);
  });

  it("ends after the first failures", () => {
    const lab = { files: [{ path: "q.ts" }], starter: { "q.ts": starter } };
    const sources = { lab, files: { "q.ts": starter.replace("len()", "Len()") } };
    const members = Array.from({ length: 50 }, () => explainMissingMember(sources, failure).member);
    expect([members[0], members[49]]).toEqual(["len", undefined]);
  });
});
