import { parseFragment, serialize } from "parse5";
import type { ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { compileMdx } from "../compile/compile";
import { footnoteLabels } from "../compile/footnotes";
import { renderMdx } from "../compile/render";
import { parseMdxText } from "../document/lesson-document";
import { plainSections } from "../search/sections";
import { parseMarkdown } from "./parse";

const Box = ({ children }: { children: ReactNode }) => <div>{children}</div>;

async function html(text: string): Promise<string> {
  const compiled = await compileMdx(text, footnoteLabels.en, {}, parseMarkdown("a.md", text).tree);
  return renderToStaticMarkup(renderMdx(compiled, { Fold: Box, Callout: Box }));
}

// React can hydrate a page only if the browser builds the tree that the server rendered.
test.each([
  "a <div>b</div> <hr> **c <ul><li>d</li></ul> ||e f||**",
  "<table>\n x\n <tr> <th>a</th>\n<td rowspan=2 style='color: red'><p>b<p>c</table>",
  '# a <details>b</details>\n\n<a href="https://a.org">\n\n## [c](https://b.org)\n\nd\n\n</a>',
  "<li>a\n\n<td>b</td>\n\n<dl>c<dt>d<dd>e</dl>",
  '> *a <Callout kind="tip">b</Callout>*\n\nc\n: d',
])("a browser keeps the structure of %j", async (text) => {
  const rendered = (await html(text)).replaceAll("/>", ">").toLowerCase();
  expect(serialize(parseFragment(rendered))).toBe(rendered);
  expect(rendered).not.toContain("style=");
});

test.each([
  ['先问 "谁是**领导者**？" 再投票。', "先问 “谁是<strong>领导者</strong>？” 再投票。"],
  [
    `Run echo "x" for S', 即 puts("好")`,
    "Run echo &quot;x&quot; for S&#x27;, 即 puts(&quot;好&quot;)",
  ],
  ["优点：快\n缺点：慢，\n而且贵", "优点：快\n缺点：慢，而且贵"],
  ["队列保\n存键", "队列保存键"],
])("the punctuation of %j", async (text, shown) =>
  expect(await html(text)).toBe(`<p>${shown}</p>`),
);

test("a remote image without a text, inside a link, reads as the link's address", async () =>
  expect(await html("[![](https://a.org/still.png)](https://b.org/film)")).toMatch(
    />https:\/\/b.org\/film<\/a>/,
  ));

test("blocks that split a list item's text stay apart", async () =>
  expect(await html("- a <div>b</div> c")).toContain("<p>b</p>"));

test("search finds neither a comment nor a folded answer", () => {
  const { tree } = parseMarkdown("a.md", 'a <!-- b -->\n\n??? tip "c"\n    d', "mkdocs");
  expect(plainSections(tree).map(({ text }) => text)).toEqual(["a"]);
});

test("search finds a Chinese word that a wrapped line divides", () => {
  const { tree } = parseMarkdown("a.md", "工作队\n列");
  expect(plainSections(tree).map(({ text }) => text)).toEqual(["工作队列"]);
});

test("the contents list has the headings of an open fold, but not those of a closed one", () => {
  const text = "<details>\n\n## a\n\n</details>\n\n<details open>\n\n## b\n\n</details>";
  const { headings = [] } = parseMdxText("a.md", text, true).document?.outline ?? {};
  expect(headings.filter(({ isFold }) => !isFold).map(({ id }) => id)).toEqual(["b"]);
});
