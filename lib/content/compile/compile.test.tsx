import type { ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test, vi } from "vitest";
import { compileMdx } from "./compile";
import { markHeadingIds, parseMdx } from "../mdx/tree";
import { renderMdx } from "./render";

const words = { heading: "Notes", back: "Back" };
const html = async (text: string, components: Parameters<typeof renderMdx>[1] = {}) =>
  renderToStaticMarkup(renderMdx(await compileMdx(markHeadingIds(text), words), components));

test("a heading's id leaves the words and becomes its id", async () => {
  expect(await html("## The `dirty` set {#dirty-set}")).toBe(
    '<h2 id="dirty-set">The <code>dirty</code> set</h2>',
  );
});

test("what looks like a heading in a code block keeps its braces", async () => {
  expect(await html("```text\n## Title {#id}\n```")).toContain("## Title {#id}");
});

test("code is highlighted by classes, without inline styles", async () => {
  const out = await html('```go title="a.go" {2} lines=7\nfunc main() {\n\treturn "x"\n}\n```');
  expect(out).toContain('data-title="a.go"');
  expect(out).toContain('<span class="line" data-line="7"><span class="tok-keyword">func</span>');
  expect(out).toContain('<span class="line" data-marked="" data-indent="4" data-line="8">');
  expect(out).not.toContain("style=");
});

test("a transcript marks every line of its commands, and none of their output", async () => {
  const out = await html("```console\n$ kubectl get \\\n  pods\nNAME\n# web\n$ true\n```");
  const marked = out
    .slice(out.indexOf("<code"))
    .split("\n")
    .map((line) => line.includes("data-command"));
  expect(marked).toEqual([true, true, false, false, true]);
});

test("a printed table's cells are as wide as their column, so that all rows wrap alike", async () => {
  const table = "NAME   LAST SEEN   AGE\nweb    <none>      5s\n...\ndb     2 (1m ago)  10m\n";
  const out = await html(`\`\`\`console\n$ get\n${table}$ echo  'a         b'\n\`\`\``);
  const cells = [...out.matchAll(/<span class="cell"(?: data-padding="( +)")?>([^<]*)/g)];

  expect(cells.map(([, padding = "", text]) => text + padding)).toEqual([
    ...["NAME", "LAST SEEN ", "AGE"],
    ...["web ", "&#x3C;none>    ", "5s "],
    ...["db  ", "2 (1m ago)", "10m"],
  ]);
  expect(out.replace(/<[^>]*>/g, "")).toContain(table.replace("<", "&#x3C;"));
});

test("a bare -- stays on one row", async () => {
  expect(await html("```text\nexec web -- ls\n```")).toContain('<span class="dashes">--</span>');
});

test("markup in a code block is text", async () => {
  const out = await html("```text\n<b>&amp;</b>\n```");
  expect(out).toContain("&#x3C;b>&#x26;amp;&#x3C;/b>");
});

test("a slow machine highlights all of the code, too", async () => {
  let now = 0;
  const clock = vi.spyOn(Date, "now").mockImplementation(() => (now += 10_000));
  try {
    expect(await html("```go\nvar slow string\n```")).toContain(
      '<span class="tok-keyword">var</span>',
    );
  } finally {
    clock.mockRestore();
  }
});

test("footnotes wear the language's words", async () => {
  const out = await html("Text[^a].\n\n[^a]: Note.");
  expect(out).toContain(">Notes</h2>");
  expect(out).toContain('aria-label="Back"');
});

test("names of keys are not for translators", async () => {
  expect(await html("Press <kbd>Ctrl</kbd>.")).toBe('<p>Press <kbd translate="no">Ctrl</kbd>.</p>');
});

test("a wrapped line leaves no space between Chinese characters, and one between words", async () => {
  expect(await html("队列，\n集合\nand\nsets")).toBe("<p>队列，集合\nand\nsets</p>");
});

test.each([
  "队列|保存|**待处理的**|键，|`Pod` 的[名字](https://a.org)|也在|其中。",
  '他说|"你好"|就走了|……|（|Go|）',
  '<abbr title="等待中|的键">键</abbr>',
])("%s reads the same wherever its lines are wrapped", async (text) => {
  expect(await html(text.replaceAll("|", "\n"))).toBe(await html(text.replaceAll("|", "")));
});

test("a wrapped line keeps its space between English quotations, and before a Latin word", async () => {
  expect(await html("“a”\n“b”\n\n创建\n`Pod`")).toBe(
    "<p>“a”\n“b”</p>\n<p>创建\n<code>Pod</code></p>",
  );
});

test("typewriter quotes are set, except in code", async () => {
  expect(await html(`It's "ready", \`"raw"\`.`)).toBe(
    "<p>It’s “ready”, <code>&quot;raw&quot;</code>.</p>",
  );
});

test("a term takes the punctuation behind it along, and nothing else", async () => {
  const Term = ({ children, closing }: { children?: ReactNode; closing?: string }) => (
    <b title={closing}>{children}</b>
  );
  const text = `<Term id="a">租约</Term>）。然后 <Term id="b">lease</Term> runs`;
  expect(await html(text, { Term })).toBe(`<p><b title="）。">租约</b>然后 <b>lease</b> runs</p>`);
});

test("a text that was parsed before compiles to the same page, and its tree stays as it was", async () => {
  const text = markHeadingIds(
    '## "Keys" {#keys}\n\n<kbd>K</kbd>, [a link][a] and a note[^1].\n\n```sh\nls\n```\n\n[a]: /a\n[^1]: Here.',
  );
  const tree = parseMdx(text);
  // The body only says which languages to load: the page comes from the tree.
  const compiled = await compileMdx("```sh\n```", words, {}, tree);
  expect(renderToStaticMarkup(renderMdx(compiled, {}))).toBe(await html(text));
  expect(tree).toEqual(parseMdx(text));
});

test("the same text is compiled once", async () => {
  const [first, second] = await Promise.all([compileMdx("once", words), compileMdx("once", words)]);
  expect(second).toBe(first);
});

test("a text that cannot be compiled says where, and is tried again", async () => {
  await expect(compileMdx("fine\n\n{broken", words)).rejects.toBeDefined();
  await expect(compileMdx("fine\n\n{broken", words)).rejects.toBeDefined();
});

test("the title of an image on its own line is its caption", async () => {
  const image = (title: string) => `![A dot](data:image/png;base64,AAAA "${title}")`;
  const out = await html(`Before\n${image("Figure 1")}\nAn icon ${image("Tip")} in a line.`);
  expect(out.match(/<(p|figure|figcaption)\b|Figure 1|title="\w+"/g)).toEqual([
    "<p",
    "<figure",
    "<figcaption",
    "Figure 1",
    "<p",
    'title="Tip"',
  ]);
});
