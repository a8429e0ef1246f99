import { expect, test } from "vitest";
import { parseMdx } from "../mdx/tree";
import type { Dialect } from "../schema/dialects";
import { readOtherToolsInMdx } from "./in-mdx";
import { sketch } from "./testing";

test.each<[Dialect, string, string]>([
  ["obsidian", "a %%b%% c", "p(a  c) warning@1"],
  [
    "obsidian",
    'a %%b\n\n<Callout kind="tip">\nc%% d\n</Callout>',
    "p(a ) Callout:tip(p( d)) warning@1",
  ],
  ["obsidian", "a\n\n%%\nb", "p(a) warning@3"],
  [
    "mkdocs",
    '??? question "Q"\n    a\n\n    - b\n\nc',
    "Fold:Q(p(a)list(li(p(b)))) p(c) warning@1",
  ],
  ["obsidian", "> [!faq]- Q\n> a", "Fold:Q(p(a)) warning@1"],
  ["mkdocs", "/// details | Q\na\n///", "Fold:Q(p(a)) warning@1"],
])("%s hides %j with a warning, and plain MDX refuses it", (dialect, text, result) => {
  expect(sketch(readOtherToolsInMdx("en.mdx", text, parseMdx(text), dialect))).toBe(result);
  expect(sketch(readOtherToolsInMdx("en.mdx", text, parseMdx(text)))).toContain("error@");
});

test.each([
  ["| a | b |\n|-|-|\n| `x | y` | LOST |", 3],
  ["a\n\n[^1]: LOST", 3],
  ["[注意]: LOST", 1],
])("the text that readers of %j don't get has a warning", (text, line) => {
  expect(readOtherToolsInMdx("en.mdx", text, parseMdx(text)).issues).toMatchObject([
    { line, message: expect.stringMatching(/LOST.* is not shown/) },
  ]);
});

test.each([
  ["A\n: a", 2],
  [":warning: a", 1],
  ["a ==b== c", 1],
  ['=== "A"\n    a', 1],
  ["[TOC]", 1],
  ["a\n[[b]]", 2],
  ["one%%two", 1],
])("%j renders as it did, with a warning", (text, line) => {
  const before = parseMdx(text);
  const { tree, issues } = readOtherToolsInMdx("en.mdx", text, before);
  expect(tree).toBe(before);
  expect(issues).toMatchObject([{ level: "warning", line }]);
});

test.each([
  "100%% of it, or 50%% of it",
  "5 %% 2 is 1, and 7 %% 4 is 3",
  "取模运算符%%求余数",
  'The norm ||Wx + b||, "||" and "||"',
  ">!important",
])("%j renders as it did", (text) => {
  const tree = parseMdx(text);
  const read = readOtherToolsInMdx("en.mdx", text, tree);
  expect(read.tree).toBe(tree);
  expect(read.issues).toEqual([]);
});

test.each([
  [":::tip\na\n:::", "Callout:tip(p(a))"],
  [":::note\n:path: is a header\na\n:::", "Callout:note(p(:path: is a header\na))"],
  [":::danger[Mind `this`]\n\n- a\n\n:::\n\nb", "Callout:warning:Mind this(list(li(p(a)))) p(b)"],
  ["::::note T\n:::tip\n<Own />\n:::\n::::", "Callout:note:T(Callout:tip(Own()))"],
  ["<Own>\n  :::info\n  a\n  :::\n</Own>", "Own(Callout:note(p(a)))"],
  [
    '<Tabs>\n<TabItem value="go" label="Go">\n\na\n\n</TabItem>\n<TabItem value="Solution">b</TabItem>\n</Tabs>',
    "Fold:Go:open(p(a)) Fold:Solution(p(b))",
  ],
  [
    '<Tabs values={[{ value: "b", label: "B" }, { value: "a", label: "A" }]}>\n<TabItem value="a">a</TabItem>\n</Tabs>',
    "Fold:A:open(p(a))",
  ],
  [
    '<Tabs items={["npm", `yarn`]}>\n  <Tabs.Tab>a</Tabs.Tab>\n  <Tabs.Tab>b</Tabs.Tab>\n</Tabs>',
    "Fold:npm:open(p(a)) Fold:yarn:open(p(b))",
  ],
])("%j works in every dialect", (text, result) => {
  for (const dialect of [undefined, "github", "docusaurus"] as const)
    expect(sketch(readOtherToolsInMdx("en.mdx", text, parseMdx(text), dialect))).toBe(result);
});

test.each([
  "It listens on\n:::80\nand on ::1, at 10:30 in a::b.",
  ":::\n\na\n\n:::",
  ":::tip\nis never closed",
  ":::unknown\na\n:::",
  "```md\n:::tip\na\n:::\n```",
  'import Tabs from "./tabs";\n\n<Tabs>\n<Tabs.Tab>a</Tabs.Tab>\n</Tabs>',
  "export const Tab = () => 1;\n\n<Tab />",
])("%j has no callout or tab of ours", (text) => {
  const tree = parseMdx(text);
  expect(readOtherToolsInMdx("en.mdx", text, tree).tree).toBe(tree);
});
