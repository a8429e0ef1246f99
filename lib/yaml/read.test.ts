import { expect, test } from "vitest";
import * as z from "zod";
import { editableYaml } from "./document";
import { readYaml } from "./read";

const text = z.union([z.string(), z.strictObject({ en: z.string(), zh: z.string().optional() })]);
const schema = z
  .strictObject({
    text,
    list: z.array(text),
    record: z.record(z.string(), text),
    either: z.union([z.string(), z.number()]).transform(String),
    quantity: z.union([z.number(), z.string()]),
    count: z.int(),
    flag: z.boolean(),
  })
  .partial();
const read = (source: string) => readYaml(schema, source);

test.each([
  ...["1.30", "010", "0x1F", "1e3", "+1", "-0", ".inf", "42", "12345678901234567890"],
  ...["no", "true", "False", "null", "~", "2026-01-02", "12:30"],
])("%s stays a text wherever the schema takes one", (typed) => {
  const source = `text: ${typed}\neither: ${typed}\nlist: [${typed}]\nrecord:\n  ${typed}: { en: ${typed} }`;
  expect(read(source)).toMatchObject({
    problems: [],
    value: { text: typed, either: typed, list: [typed], record: { [typed]: { en: typed } } },
  });
  expect(editableYaml(source).toString()).toContain(`text: ${typed}\n`);
});

test("numbers and booleans have several spellings", () => {
  const { value } = read("count: 05\nflag: True\nquantity: 1e3");
  expect(value).toEqual({ count: 5, flag: true, quantity: 1000 });
});

test.each(["0x1F", "0o644"])("%s is never a number", (typed) => {
  expect(read(`quantity: ${typed}`).value).toEqual({ quantity: typed });
  expect(read(`count: ${typed}`).problems).toMatchObject([{ level: "error" }]);
});

test("numeric keys keep their spelling and their order", () => {
  const { keysOf, problems } = read("record: { 2: a, 1.10: b, 1.1: c, 1: d }");
  expect([keysOf(["record"]), problems]).toEqual([["2", "1.10", "1.1", "1"], []]);
});

test.each([
  "\ufeffcount: 1\r\ntext: a\r\n",
  "count: 1\rtext: a\r",
  "count:\u00a01\ntext:\u00a0a\u00a0",
  "count: 1 # 2 at most\ntext: a # for now",
  'count: 1\ntext: "a" #for now',
])("%j is read without a word", (source) => {
  expect(read(source)).toMatchObject({ value: { count: 1, text: "a" }, problems: [] });
});

test.each([
  ["text: fixes #5", /after #/, "error"],
  ["text: &more of it", /\* or &/, "error"],
  ["text: !important to know", /begins with !/, "error"],
  ["text: ! Important", /begins with !/, "warning"],
  ["text: week # 2", /after #/, "warning"],
  ["text: the # of pods", /after #/, "warning"],
  ["list: [en：a]", /half-width colon/, "warning"],
])("%j would lose some of its text, and is reported: %s, %s", (line, message, level) => {
  const { problems } = read(`count: 1\n${line}`);
  expect(problems).toMatchObject([{ line: 2, message: expect.stringMatching(message), level }]);
});

test.each([
  ["text: { en: one, two, three }", /whole text: "one, two, three"/],
  ["record: { a: one, two }", /whole text: "one, two"/],
  ["text: one: two", /colon and a space/],
  ["list: [Note: two]", /double quotes/],
  ["text: {name}", /double quotes/],
  ["text: [WIP] Queues", /double quotes/],
  ["text: *important", /\* or &/],
  ["text: @all", /@ or %/],
  ["count: 2", /duplicate/],
  ["\ttext: a", /tab/],
  ["---\ntext: a", /second YAML document/],
  ["text：a", /half-width colon/],
  ["text: { en：a }", /half-width colon/],
  ["\u3000text: a", /full-width spaces/],
])("%j is refused at its line", (line, message) => {
  const { value, problems } = read(`count: 1\n${line}`);
  expect(value).toBeUndefined();
  expect(problems).toContainEqual(
    expect.objectContaining({ level: "error", line: 2, message: expect.stringMatching(message) }),
  );
});

test("aliases are refused before they can multiply the data", () => {
  const levels = Array.from({ length: 9 }, (_, n) => `- &a${n + 1} [${`*a${n}, `.repeat(9)}]`);
  const { value, problems } = readYaml(z.unknown(), ["- &a0 [x]", ...levels].join("\n"));
  expect([value, problems[0]]).toMatchObject([undefined, { level: "error", line: 1 }]);
});

test("a list may have a no-break space after a colon in a text", () => {
  const { value } = readYaml(z.array(text), "- en: Note:\u00a0two");
  expect(value).toEqual([{ en: "Note:\u00a0two" }]);
});

test("only the first faults of a broken file are explained", () => {
  expect(read("- @a\n".repeat(500)).problems).toHaveLength(100);
});

test.each([
  ["text: >-\n  工作队\n  列里有\n  Pod，\n  a b", "工作队列里有 Pod，a b"],
  ['text: "工作队\r\n  列 队 列"', "工作队列 队 列"],
  ["text: 工作队\n  列", "工作队列"],
  ["text: |-\n  工作队\n  列", "工作队\n列"],
])("the wrapped lines of %j get no space between Chinese characters", (source, text) => {
  expect(read(source)).toMatchObject({ problems: [], value: { text } });
});
