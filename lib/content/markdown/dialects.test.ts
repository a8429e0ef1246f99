import { describe, expect, test } from "vitest";
import { parseMdx } from "../mdx/tree";
import { dialects, type Dialect } from "../schema/dialects";
import { readOtherToolsInMdx } from "./in-mdx";
import { findReferences, parseMarkdown } from "./parse";
import { sketch } from "./testing";

const read = (text: string, dialect?: Dialect) => sketch(parseMarkdown("en.md", text, dialect));
const withoutIssues = (result: string) => result.replace(/ ?warning@\d+/g, "");

test.each([
  "Match names with ^kube-system",
  "Use ${a%%/*} for the host, and ${file%%.*} for the name.",
  "当任期==当前任期且索引==提交索引时提交。",
  "格式为 用户名:x:用户号:组号。",
  "$*和$@的区别是什么？",
  "In Rust, print with {:#x}.",
  "% helm install web ./chart",
  "Jinja has {% if a %}b{% endif %} and {#",
  "a ||b|| c",
  "Term\n: 8080",
  "% is the remainder operator.",
  "%",
  "(a)=",
  "[TOC]",
  "See [[Paxos]] and ==this==",
])("%j is shown as typed in github, which is the default", (text) => {
  expect(withoutIssues(read(text))).toBe(`p(${text})`);
  expect(read(text, "github")).toBe(read(text));
});

test.each([
  ["## Print {.metadata.name}", "h2(Print {.metadata.name})"],
  ["## A {#a}", "h2(A (/*#a*/))"],
  ["![A|2](a.png){width=40}", "p(image:a.png:A|2:40())"],
  ["> [!TIP]\n> :warning: 设$n$为 \\(k\\)", "Callout:tip(p(⚠️ 设inlineMath(n)为 inlineMath(k)))"],
  ["End-to-end \\(e2e\\) tests", "p(End-to-end (e2e) tests)"],
  ["<details><summary>Q</summary>a</details><!-- %%b%% -->", "Fold:Q(p(a))"],
  ['<Callout kind="tip">a</Callout>', "Callout:tip(p(a))"],
  ["```rust\n# a\n```", "code:rust(# a)"],
  ["`{% a %} %%b%%`", "p(inlineCode({% a %} %%b%%))"],
])("github reads %j", (text, result) => expect(read(text, "github")).toBe(result));

describe("a tool's syntax applies only in the dialects that have it", () => {
  test.each<[string, string, Dialect[]]>([
    ["One %%two%% three ^block-1", "p(One  three )", ["obsidian"]],
    ["==a==", "p(mark(a))", ["obsidian", "mkdocs"]],
    ["![[a.png|30]]", "p(image:a.png:30())", ["obsidian"]],
    ["> [!faq]- Q\n> a", "Fold:Q(p(a))", ["obsidian", "vitepress", "hugo"]],
    [":::tip T\na\n:::", "Callout:tip:T(p(a))", ["docusaurus", "vitepress"]],
    ['!!! tip "T"\n    a', "Callout:tip:T(p(a))", ["mkdocs"]],
    ["C~old~, x^2^ and ++ctrl+c++", "p(Csub(old), xsup(2) and kbd(ctrl+c))", ["mkdocs"]],
    ["{{< note >}}\na\n{{< /note >}}", "Callout:note(p(a))", ["hugo"]],
    ["{{< notOn mac >}}\na\n{{< /notOn >}}", "p(strong(notOn mac)) p(a) warning@1", ["hugo"]],
    ["See {{< xref n=1 >}}this{{< /xref >}}.", "p(See this.) warning@1", ["hugo"]],
    ['{{< fig src="a.png" caption="A" />}}', "p(image:a.png:A()) p(A) warning@1", ["hugo"]],
    ["{% hint %}\na\n{% endhint %}", "Callout:note(p(a))", ["gitbook", "jekyll"]],
    ["a\n{: .warning }", "Callout:warning(p(a))", ["mkdocs", "jekyll"]],
    ["a \\\\( x\\_1 \\\\)", "p(a inlineMath(x_1))", ["mdbook", "hugo", "jekyll"]],
    ["a \\(b\\)", "p(a inlineMath(b))", ["github", "mkdocs", "hugo"]],
    ["```rust\n# a\nb\n```", "code:rust(b) Fold:The whole code(code:rust(a\nb))", ["mdbook"]],
    ['<TabItem label="A">\na\n</TabItem>', "Fold:A:open(p(a))", ["docusaurus", "vitepress"]],
    ['a <Badge text="beta" />', "p(a small(beta))", ["docusaurus", "vitepress"]],
    [
      "- a\n    - b\n{%- comment %}\nc\n{% endcomment %}\n    - d",
      "list(li(p(a)list(li(p(b))li(p(d)))))",
      ["gitbook", "jekyll"],
    ],
  ])("%j", (text, result, owners) =>
    expect(dialects.filter((dialect) => read(text, dialect) === result)).toEqual(owners),
  );
});

test.each<[Dialect, string, string, string]>([
  ["docusaurus", "a\n# highlight-start\nb\nc\n# highlight-end\nd", "a\nb\nc\nd", "{2,3} [a.yaml]"],
  ["docusaurus", "// highlight-next-line\na\nb", "a\nb", "{1} [a.yaml]"],
  ["vitepress", "a # [!code focus:2]\nb\nc", "a\nb\nc", '{1,2} title="a.yaml"'],
  ["vitepress", "a # [!code --]\nb # [!code ++]\nc", "- a\n+ b\n  c", 'title="a.yaml"'],
])("%s reads the comments in %j, and no other dialect does", (dialect, written, value, meta) => {
  const code = (as?: Dialect) =>
    parseMarkdown("en.md", `\`\`\`yaml [a.yaml]\n${written}\n\`\`\``, as).tree.children[0];
  expect(code(dialect)).toMatchObject({ value, meta });
  expect([code("github"), code()]).toMatchObject([{ value: written }, { value: written }]);
});

test.each([
  "a %%SECRET%% b",
  "%%\nSECRET",
  "{/* SECRET */}",
  "{# SECRET #}",
  "{% comment %}SECRET{% endcomment %}",
  "{% if false %}SECRET{% endif %}",
  "{{< comment >}}SECRET{{< /comment >}}",
  "{::comment}SECRET{:/}",
  "a {>>SECRET<<}",
  "???\nSECRET",
  "::: notes\nSECRET\n:::",
  '??? tip "Q"\n    SECRET',
  "> [!faq]- Q\n> SECRET",
  ">! SECRET",
  "a ||SECRET|| b",
  "*SECRET*{: .hidden}",
  '<aside class="notes">SECRET</aside>',
  "<Solution>SECRET</Solution>",
  "```{r, echo=FALSE}\nSECRET\n```",
  "```css hidden\nSECRET\n```",
  "```ad-note\ncollapse: true\nSECRET\n```",
  ":::{note}\n:class: dropdown\nSECRET\n:::",
  "::: {.callout-tip collapse=true}\nSECRET\n:::",
  "/// details | Q\nSECRET\n///",
  '=== "Solution"\n    SECRET',
  '{{< details "Q" >}}\nSECRET\n{{< /details >}}',
  "{{% expand %}}\nSECRET",
  "> SECRET\n{: .solution}",
  "> [!private]\n> SECRET",
  "{{/* SECRET */}}",
  "```scala mdoc:reset:invisible\nSECRET\n```",
  "``` {.haskell .hidden}\nSECRET\n```",
  "```@setup sorting\nSECRET\n```",
  "```{dropdown} Q\nSECRET\n```",
  "```{admonition} Q\n  :class: dropdown\nSECRET\n```",
  "```{solution} ex-1\nSECRET\n```",
  "```{code-cell} python\n:tags: [hide-cell]\nSECRET\n```",
  "a >!SECRET!< b",
  "```{solution-start} ex-1\n```\nSECRET\n```{solution-end}\n```",
])("in every dialect, %j is hidden or is an error", (text) => {
  for (const dialect of [undefined, ...dialects]) {
    const result = read(`a\n\n${text}`, dialect);
    if (result.replace(/Fold.*/s, "").includes("SECRET"))
      expect(result, dialect).toContain("error@");
  }
});

test.each([
  "% helm install web",
  '<p class="instructor-card">a</p>',
  "::: tip Private networks\na\n:::",
  "> [!tip] Hidden files\n> a",
  '???+ note "Open"\n    a',
  "{{< note >}}a{{< /note >}}",
])("github only warns about %j, which is not known to hide text", (text) =>
  expect(read(text, "github")).toMatch(/\) warning@1$/),
);

test.each<[Dialect, string]>([
  ["github", "| a | b |\n|-|-|\n| `x | y` | LOST |"],
  ["obsidian", "[^1]: LOST"],
  ["github", "a[^1]\n\n[^1]: b\n[^1]: LOST"],
  ["github", "[注意]: LOST"],
  ["hugo", '{{< figure src="a.png" caption="b" attr="LOST" >}}'],
  ["hugo", '{{< note "a" "LOST" >}}b{{< /note >}}'],
  ["hugo", '{{< quote author="LOST" >}}b{{< /quote >}}'],
  ["gitbook", '{% file src="a.pdf" caption="LOST" %}'],
  ["docusaurus", '<Card title="a" description="LOST">\nb\n</Card>'],
  ["mkdocs", '!!! note "a" LOST\n    b'],
])("%s warns about the text that readers of %j don't get", (dialect, text) => {
  const line = text.slice(0, text.indexOf("LOST")).split("\n").length;
  expect(parseMarkdown("en.md", text, dialect).issues).toMatchObject([
    { level: "warning", line, message: expect.stringMatching(/LOST.* is not shown/) },
  ]);
});

test("github refuses a sentence whose <!-- would hide the rest of the lesson", () => {
  expect(read("A comment starts with <!-- in HTML.\n\nMore", "github")).toMatch(/ error@1$/);
});

test("another tool's block gets one issue, which names its dialects", () => {
  const { issues } = parseMarkdown("en.md", "- a\n\n  ::: details\n  b\n  :::", "github");
  expect(issues).toMatchObject([
    { line: 3, message: expect.stringContaining("declare docusaurus or vitepress") },
  ]);
});

test("MDX has only the declared dialect too", () => {
  const tree = parseMdx("a %%b%% c");
  expect(sketch(readOtherToolsInMdx("en.mdx", "a %%b%% c", tree, "github"))).toBe(
    "p(a %%b%% c) error@1",
  );
});

test("references follow the dialect, and include a video's file", () => {
  const text = '[[a]] <video><source src="b.mp4"></video>';
  const targets = (dialect: Dialect) => findReferences(text, dialect).map(({ target }) => target);
  expect([targets("github"), targets("obsidian")]).toEqual([["b.mp4"], ["a", "b.mp4"]]);
});

describe("names match as a whole", () => {
  test.each([
    ['<img class="high-resolution" src="a.png">', "p(image:a.png())"],
    ['<img class="solution" src="a.png">', "Fold:Answer(p(image:a.png()))"],
    ['<p class="folder detailed">a</p>', "p(a)"],
    ['<p class="private-network">a</p>', "p(a) warning@1"],
    ['<p class="instructor-notes">a</p>', "warning@1"],
    ['=== "Storage solutions"\n    a', "Fold:Storage solutions:open(p(a)) warning@1"],
  ])("%j", (text, result) => expect(read(text, "mkdocs")).toBe(result));

  test.each([
    ["DNS resolution", false],
    ["域名解析", false],
    ["解析 YAML", false],
    ["Solutions", true],
    ["Solution 2", true],
    ["Show the answer (Go)", true],
    ["参考答案", true],
    ["答案与解析", true],
  ])("whether the tab %j starts closed: %j", (title, isClosed) =>
    expect(read(`=== "${title}"\n    a`, "mkdocs")).toBe(
      `Fold:${title}${isClosed ? "" : ":open"}(p(a))`,
    ),
  );
});
