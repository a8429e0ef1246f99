import { expect, test } from "vitest";
import { explainEngineError } from "./engine-messages";

/** For each piece of code, the error messages of V8, QuickJS, SpiderMonkey and JavaScriptCore. */
const cases: Record<string, readonly string[]> = {
  "a.b.listKeys()": [
    "Cannot read properties of undefined (reading 'listKeys')",
    "cannot read property 'listKeys' of undefined",
    'can\'t access property "listKeys", a.b is undefined',
    "undefined is not an object (evaluating 'a.b.listKeys')",
  ],
  "a.b = 1": [
    "Cannot set properties of null (setting 'b')",
    "cannot set property 'b' of null",
    'can\'t access property "b", a is null',
    "null is not an object (evaluating 'a.b=1')",
  ],
  "a[0]": [
    "Cannot read properties of undefined (reading '0')",
    "cannot read property '0' of undefined",
    "can't access property 0, a is undefined",
    "undefined is not an object (evaluating 'a[0]')",
  ],
  "a.b()": [
    "a.b is not a function",
    "not a function",
    "a.b is not a function",
    "a.b is not a function. (In 'a.b()', 'a.b' is undefined)",
  ],
  "new a.B()": [
    "a.B is not a constructor",
    "not a function",
    "a.B is not a constructor",
    "undefined is not a constructor (evaluating 'new a.B()')",
  ],
  "frozen.a = 1": [
    "Cannot assign to read only property 'a' of object '#<Object>'",
    "'a' is read-only",
    '"a" is read-only',
    "Attempted to assign to readonly property.",
  ],
  "frozen.added = 1": [
    "Cannot add property added, object is not extensible",
    "object is not extensible",
    'can\'t define property "added": Object is not extensible',
    "Attempting to define property on object that is not extensible.",
  ],
  "frozen.push(1)": [
    "Cannot add property 1, object is not extensible",
    "object is not extensible",
    "can't define array index property past the end of an array with non-writable length",
    "Attempted to assign to readonly property.",
  ],
  "delete frozen.a": [
    "Cannot delete property 'a' of #<Object>",
    "could not delete property",
    'property "a" is non-configurable and can\'t be deleted',
    "Unable to delete property.",
  ],
  "constant = 1": [
    "Assignment to constant variable.",
    "'constant' is read-only",
    "invalid assignment to const 'constant'",
    "Attempted to assign to readonly property.",
  ],
  clock: [
    "clock is not defined",
    "clock is not defined",
    "clock is not defined",
    "Can't find variable: clock",
  ],
  "f()": [
    "Maximum call stack size exceeded",
    "Maximum call stack size exceeded",
    "too much recursion",
    "Maximum call stack size exceeded.",
  ],
};

test.each(Object.entries(cases))("%s means the same in every engine", (_, messages) => {
  const explanations = messages.map((message) => explainEngineError(new TypeError(message)));
  expect(explanations[0]?.en).toMatch(/^Your code\b/);
  expect(new Set(explanations.map((meaning) => JSON.stringify(meaning))).size).toBe(1);
});

test("a name is told", () => {
  expect(
    explainEngineError(
      new TypeError("undefined is not an object (evaluating 'this.known.listKeys')"),
    )?.en,
  ).toContain("“listKeys”");
});

test("what engines do not tell apart has no words of ours", () => {
  // A loop over undefined.
  for (const message of [
    "a is not iterable",
    "cannot read property 'Symbol.iterator' of undefined",
    "can't access property Symbol.iterator, a is undefined",
    "undefined is not an object (evaluating 'x of this.a')",
    "undefined is not an object (evaluating '[b]')",
  ]) {
    expect(explainEngineError(new TypeError(message)), message).toBeUndefined();
  }
});
