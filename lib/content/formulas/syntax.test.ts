import type { Nodes } from "mdast";
import remarkGfm from "remark-gfm";
import remarkParse from "remark-parse";
import { unified } from "unified";
import { expect, it } from "vitest";
import { remarkFormulas } from "./syntax";

const plain = unified().use(remarkParse).use(remarkGfm);
const parser = plain().use(remarkFormulas);

/** The text with ‹inline› and «displayed» formulas, and a bar between blocks. */
function shown(node: Nodes): string {
  if (node.type === "math") return `«${node.value}»`;
  if (node.type === "inlineMath") return node.data?.display ? `«${node.value}»` : `‹${node.value}›`;
  if (!("children" in node)) return "value" in node ? node.value : "";
  return node.children.map(shown).join(/root|list|quote|Row/.test(node.type) ? "|" : "");
}

it.each([
  ["$x$, $2f+1$ and $a*b*c$", "‹x›, ‹2f+1› and ‹a*b*c›"],
  ["有$n$个，其中$f$个$\\alpha$", "有‹n›个，其中‹f›个‹\\alpha›"],
  ["$ x $ and $ t_1 + t_2 $ and $O(n) $", "‹x› and ‹t_1 + t_2› and ‹O(n)›"],
  ["$M = one + frac $", "‹M = one + frac›"],
  ["the $n$th, H$_2$O, 2$\\times$3", "the ‹n›th, H‹_2›O, 2‹\\times›3"],
  ["$速度 = 路程 / 时间$，$T_总$", "‹速度 = 路程 / 时间›，‹T_总›"],
  ["$5 for $x$ or $\\$5$", "$5 for ‹x› or ‹\\$5›"],
  ["$`a_1`$ and $$b$$ here", "‹a_1› and ‹b› here"],
  ["\\(x\\) and \\(O(n^2)\\)\n\n\\[ a \\to b \\]", "‹x› and ‹O(n^2)›|«a \\to b»"],
  ["$$a$$", "«a»"],
  ["So\n$$\na\n=\n- b\n\n+ c\n$$\nholds", "So|«a\n=\n- b\n\n+ c»|holds"],
  ["So $$\na\n$$\nand\n$$\nb\n$$ too", "So «a»\nand|«b»|too"],
  ["$$\\begin{aligned}\na\\\\\n\\end{aligned}$$", "«\\begin{aligned}\na\\\\\n\\end{aligned}»"],
  ["- a\n  $$\n  b\n  $$\n- $$c$$\n\n> $$\n> d\n> e\n> $$", "a|«b»|«c»|«d\ne»"],
  ["1. a\n   $$\nb\n   $$\n2. c", "a|«b»|c"],
  ["| $a\\|b$ | $$c$$ |\n|-|-|", "‹a|b›|‹c›"],
  ["```math\na\n```", "«a»"],
  ["\\begin{align*}\na\n\\end{align*}", "«\\begin{align*}\na\n\\end{align*}»"],
  ["$$\r\na\r\n$$\r\n\r\nb", "«a»|b"],
  ["$$\na\n\nSome text.\n\n$$\nb\n$$", "$$\na|Some text.|«b»"],
])("reads the formulas in %j", (text, expected) => {
  expect(shown(parser.parse(text))).toBe(expected);
});

it.each([
  "$5 and **$10**",
  "$5-$10, $5/$10 or $5 to $10.",
  "US$5 and US$ 10, 5$ and 10$",
  "$ 5 or $ 10",
  "每月$5，*每年*$50，用$表示",
  "$HOME and $PATH",
  "$HOME/$USER, $a$b and $PATH:$HOME",
  "${x} and ${y}${z}, $(CC)$(FLAGS)",
  "Replace $$(A) with $$(B), or $${A}和$${B}",
  "$? and $!, $@/$*",
  "$HOME和$PATH",
  "\\$x\\$",
  "$5 or `$x`",
  "$5 in [a shop](https://example.com/$)",
  "| $5 | 6$ |\n|-|-|",
  "\\[1\\], a\\[i+1\\], \\[ \\] and \\[see below\\]",
  "f\\(x\\) \\(optional\\) \\(1\\)",
  "$$\na\n\n## Heading\n\n$$",
])("leaves %j alone", (text) => {
  expect(parser.parse(text)).toEqual(plain.parse(text));
});
