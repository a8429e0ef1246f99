import { expect, test } from "vitest";
import { parseMdx } from "../mdx/tree";
import { readOtherToolsInMdx } from "./in-mdx";
import { sketch } from "./testing";

test.each([
  ["a %%b%% c", "p(a  c) warning@1"],
  ['a %%b\n\n<Callout kind="tip">\nc%% d\n</Callout>', "p(a ) Callout:tip(p( d)) warning@1"],
  ["a\n\n%%\nb", "p(a) warning@3"],
  ['??? question "Q"\n    a\n\n    - b\n\nc', "Fold:Q(p(a)list(li(p(b)))) p(c) warning@1"],
  ["> [!faq]- Q\n> a", "Fold:Q(p(a)) warning@1"],
  ["/// details | Q\na\n///", "Fold:Q(p(a)) warning@1"],
  [">! a", "Fold:Details(p(a)) warning@1"],
])("%j is hidden, with a warning", (text, result) => {
  expect(sketch(readOtherToolsInMdx("en.mdx", text, parseMdx(text)))).toBe(result);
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
