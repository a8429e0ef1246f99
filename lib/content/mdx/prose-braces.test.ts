import { expect, test } from "vitest";
import { parseTree } from "../markdown/parse-tree";
import { sketch } from "../markdown/testing";

test.each([
  ...["{1, 2, 3}", "{2,4}", "{-1, 0, 1}", '{"a", "b"}', "{(1, 2), (3, 4)}", "{a, b}", "{x = 1}"],
  ...["{}", "{ }", "{3}", "{0.50}", "{-1}", "{true}", "{null}", "{undefined}", "{Infinity}"],
  ...["{[0, 1]}", "{[]}", "{1-5}", "{1/2}", "{0|1}", "{2^10}", "{1 < 2}"],
])("%s in a sentence is refused at its line, and stays text", (braces) => {
  const { document, issues } = parseTree("en.mdx", `First.\n\nTake a${braces} now.`);
  expect(issues).toMatchObject([
    { level: "error", line: 3, message: expect.stringContaining("Write \\{") },
  ]);
  expect(sketch({ tree: document!.tree, issues: [] })).toBe(`p(First.) p(Take a${braces} now.)`);
});

test("such braces are refused in every kind of block, all at once", () => {
  const blocks = ["{1, 2}", "## {0}", "- **{}**", "<Callout>{3}</Callout>", "<Own>{1, 2}</Own>"];
  const { issues } = parseTree("en.mdx", blocks.join("\n\n"));
  expect(issues.map(({ line }) => line)).toEqual([1, 3, 5, 7, 9]);
});

test.each([
  ...['a{" "}b', "a {'{'} b", "a {/* note */}", "## A {#a}", "a \\{1, 2} `{1, 2}` $a_{1}$"],
  ...["{2 ** 10} {1+1} {60 / 4}", "{Math.PI} {props.n}", "{[1, 2].join()}", "{[<b key='a' />]}"],
  ...["<Counter start={3}>{3}</Counter>", "x<sup>{2}</sup>"],
])("%s is code", (text) => expect(parseTree("en.mdx", text).issues).toEqual([]));
