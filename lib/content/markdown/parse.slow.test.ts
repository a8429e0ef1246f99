import { describe, expect, test } from "vitest";
import type { Dialect } from "../schema/dialects";
import { findReferences, parseMarkdown } from "./parse";
import { sketch } from "./testing";

const read = (text: string, dialect?: Dialect): string =>
  sketch(parseMarkdown("en.md", text, dialect));

type Written = [text: string, dialect?: Dialect];
type Cases = readonly (readonly [text: string, result: string, dialect?: Dialect])[];

function cases(title: string, rows: Cases): void {
  describe(title, () => {
    test.for(rows)("%j", ([text, result, dialect]) => expect(read(text, dialect)).toBe(result));
  });
}

cases("GitHub's Markdown", [
  ["\uFEFFClocks\r\n===\r\n\r\n\tx = 1\r\n", "h1(Clocks) code(x = 1)"],
  ["a &amp; b <https://a.org>", "p(a & b link:https://a.org(https://a.org))"],
  ["**注意：**先写~~磁盘。~~吧", "p(strong(注意：)先写delete(磁盘。)吧)"],
  ["见https://a.org，再看", "p(见link:https://a.org(https://a.org)，再看)"],
  [":warning: root:x:0:0", "p(⚠️ root:x:0:0)"],
  ["> [!WARNING]\n> Hot", "Callout:warning(p(Hot))"],
  ["[a][b]\n\n[b]: https://a.org", "p(link:https://a.org(a))"],
  ["[a](javascript:x())", "p(a) warning@1"],
]);

describe("ordinary text stays as typed, without a warning", () => {
  test.each([
    "List<String>, <pod-name>, n<=m and a<b and c>d",
    "Queue<Message> and <Process ID> and <input> and <div>",
    "{A, B} and {x=1} and {{ .Values.name }} and ${#list[@]}",
    "a == b and c==d or e==f",
    "a || b || c, and ||x|| or ||w + v||^2",
    "need[i][j], [[1, 2], [3, 4]], [[ -f x ]] and [[1]]",
    "Note: 5% of 2**20 is $5, at 12:100:3",
    "std::vector, 2 ^ 10 and C++",
    "Use %% to print it, and %%d is wrong",
    "In printf, %% prints one sign",
    'printf("100%%") and printf("50%%")',
    "5 %% 2 is 1, 7%%4 is 3, and %%time measures",
    '"||" and (||) and ||= differ from ||Wx + b||, ||f(x)|| and ||θ||',
    '"==" or "==", (==) or (==), 用==比较值，用==比较引用',
    ":::8080 is the address",
    "/// Returns",
    "% ls -l",
    "The set {#a, #b} has {# of nodes} members",
    "[[nodiscard]] and [[:alpha:]] match ^word",
    "git commit -m <summary>",
  ])("%s", (text) => expect(read(text)).toBe(`p(${text})`));
});

cases("HTML", [
  ['<div align="center">\n\n**a**\n\n</div>', "p(strong(a))"],
  ["<center>a</center>\n<center>b</center>", "p(a) p(b)"],
  [
    '<p align="center">\n    <img src="a.png" width="40px" alt="A" onerror="x()">\n</p>',
    "p(image:a.png:A:40())",
  ],
  ["<p>one\ntwo</p>", "p(one\ntwo)"],
  ["a<br>b <kbd>C</kbd> H<sub>2</sub> <font color=red>r</font>", "p(abreak()b kbd(C) Hsub(2) r)"],
  ["<b>a <i>b</b> c</i>", "p(strong(a em(b))em( c))"],
  ["<b>\n\na\n\nb\n\n</b>", "p(strong(a)) p(strong(b))"],
  ['<h2 id="x">A</h2>\n\n<a name="y"></a>b', "h2(A(/*#x*/)) p(span:y()b)"],
  [
    "<table>\n  <tr>\n    <td colspan=2>a\n    <td>\n\n- b\n\n</table>",
    "table(tbody(tr(td:2(a)td(list(li(p(b)))))))",
  ],
  [
    "| a |\n|---|\n| <ul><li>b<li>c</ul> |\n<center>d</center>",
    "table(tableRow(tableCell(a))tableRow(tableCell(list(li(p(b))li(p(c)))))) p(d)",
  ],
  ['<picture>\n<source srcset="b.png">\n<img src="a.png">\n</picture>', "p(image:a.png())"],
  ["<pre>\n#include <a.h>\n\n  *x* &lt; 1\n</pre>", "code:text(#include <a.h>\n\n  *x* < 1)"],
  ['<a href="https://a.org">https://b.org</a>', "p(link:https://a.org(https://b.org))"],
  ["a\n\n<script>\nx()\n\ny()\n</script>\n\n<style>p{}</style>", "p(a) warning@3 warning@9"],
  ['<iframe src="https://a.org/v"></iframe>', "p(link:https://a.org/v(https://a.org/v)) warning@1"],
  ["<b>x</b> if a<b and c>d", "p(strong(x) if a<b and c>d)"],
  ['<p class="visible">a</p>', "p(a)"],
  ["<details open><summary>Q</summary>a</details>", "Fold:Q:open(p(a))"],
  ["<name>Ann</name>", "p(<name>Ann</name>) warning@1"],
]);

cases("our components", [
  ['a <Term id="t">b</Term>.', "p(a Term(b).)"],
  [
    '<Predict\n  id="a"\n  answer="1"\n>\n    Why?\n\n    <Choice value="1">a > b</Choice>\n    <Choice value="2" />\n\n    ```console\n    $ ls\n    ```\n</Predict>',
    "Predict(p(Why?)p(Choice:1(a > b))Choice:2()code:console($ ls))",
  ],
  ['- <Callout kind="tip">a</Callout>', "list(li(Callout:tip(p(a))))"],
  ['a\n\n<Fold id="a" title="b">\n\nc', "p(a) Fold:b(p(c)) error@3"],
  ["a\n\n</Fold>", "p(a) error@3"],
  ["<Callout kind=tip>\na\n</Callout>", "Callout(p(a)) error@1"],
]);

cases("callouts and tabs", [
  [":::tip Remember\na\n:::", "Callout:tip:Remember(p(a))", "docusaurus"],
  [":::warning\n:warning: Hot\n:::", "Callout:warning(p(⚠️ Hot))", "docusaurus"],
  [":::{tip}\n:width: 50%\na\n:::", "Callout:tip(p(a))", "docusaurus"],
  [":::tip\n:width: 50%\n:class: dropdown\na\n:::", "Fold:Details(p(a))", "docusaurus"],
  [
    "::::danger[Hot]\n:::info\n- a\n  :::\n::::",
    "Callout:warning:Hot(Callout:note(list(li(p(a)))))",
    "docusaurus",
  ],
  [":::note\n```\n:::\n```\n:::", "Callout:note(code(:::))", "docusaurus"],
  [':::{.callout-tip title="T"}\na\n:::', "Callout:tip:T(p(a))", "docusaurus"],
  ["::: odd\na\n:::", "p(a) warning@1", "docusaurus"],
  [
    '!!! note "T"\n\n    a[^1]\n\n        code\n\nb\n\n[^1]: c',
    "Callout:note:T(p(afootnoteReference())code(code)) p(b) footnoteDefinition(p(c))",
    "mkdocs",
  ],
  [
    "1. a\n\n    !!! example\n        b\n\n    c",
    "list(li(p(a)Callout:note:Example(p(b))p(c)))",
    "mkdocs",
  ],
  ['???+ tip "T"\n    a', "Callout:tip:T(p(a))", "mkdocs"],
  ['=== "A"\n    a\n\n=== "B"\n    b', "Fold:A:open(p(a)) Fold:B:open(p(b))", "mkdocs"],
  ["{% step %}\na\n{% endstep %}", "p(a)", "gitbook"],
  [
    "::: keypoints\na\n:::\n\n::: info\nb\n:::",
    "Callout:note:Key points(p(a)) Callout:note(p(b))",
    "docusaurus",
  ],
  ["!> **a**\nb\n\n?> c\n\n\\?> d", "p(!> strong(a)\nb) p(?> c) p(?> d) warning@1 warning@4"],
  ["> [!theorem] If $x$\n> a", "Callout:note:Theorem(p(strong(If inlineMath(x)))p(a))", "obsidian"],
  ["> [!bug] T\n> a\n> > [!tip]+\n> > b", "Callout:warning:T(p(a)Callout:tip(p(b)))", "obsidian"],
  ["{{< note >}}\na\n{{< /note >}}", "Callout:note(p(a))", "hugo"],
  ['{% hint style="danger" %}\na\n{% endhint %}', "Callout:warning(p(a))", "gitbook"],
  ["```{warning}\na\n```", "code:{warning}(a) warning@1"],
  [
    "{% tabs t %}\n<!-- tab 答案 -->\na\n<!-- endtab -->\n{% endtabs %}",
    "p({% tabs t %}) p(a) p({% endtabs %}) warning@1",
  ],
  ["{: .warning }\na", "Callout:warning(p(a))", "mkdocs"],
  [
    'import Tabs from \'@theme/Tabs\';\n\n<Tabs>\n  <TabItem value="a" label="A">\n    a\n  </TabItem>\n</Tabs>',
    "Fold:A:open(p(a))",
    "docusaurus",
  ],
]);

cases("other syntax", [
  ["![a](l.png#only-light)\n![a](d.png#only-dark)", "p(image:l.png#only-light:a()\n)"],
  ["![a](d.png#gh-dark-mode-only)", "p(image:d.png#gh-dark-mode-only:a())"],
  ["![a](d.png#only-dark)\n\n<!-- ![a](l.png#only-light) -->", "p(image:d.png#only-dark:a())"],
  ["![b](b.png) ![a](d.png#only-dark)", "p(image:b.png:b() image:d.png#only-dark:a())"],
  [
    "![a](d.png#only-dark)![a](l.png#gh-light-mode-only)![b](e.png#only-dark)",
    "p(image:l.png#gh-light-mode-only:a()image:e.png#only-dark:b())",
  ],
  ["```scala mdoc:invisible\nx\n```", "code:scala(x) error@1"],
  ["```scala mdoc:silent\nx\n```", "code:scala(x)"],
  ['```js title="a hidden file"\nx\n```', "code:js(x)"],
  [
    '{% include figure.html url="a.png" caption="Of $x$" %}',
    "p(image:a.png:Of $x$()) p(Of inlineMath(x))",
    "gitbook",
  ],
  ['{% include card.html url="a.png" %}', 'p({% include card.html url="a.png" %}) warning@1'],
  ['<img src="{{ "a.png" | url }}">', 'p(<img src="{{ "a.png" | url }}">) warning@1'],
  ["It is ~easy~ hard", "p(It is ~easy~ hard) warning@1"],
  ["3~5 or a~z and A~Z, in ~/a or ~/b", "p(3~5 or a~z and A~Z, in ~/a or ~/b)"],
  ["| a | *b* |", "p(| a | em(b) |) warning@1"],
  ["|x| is less than |y|", "p(|x| is less than |y|)"],
  ["<!-- breaks: true -->\na\nb", "p(abreak()b)"],
  [
    "??? tip\n    a[^1]\n\n[^1]: b",
    "Fold:Details(p(afootnoteReference())) footnoteDefinition(p(b)) warning@4",
    "mkdocs",
  ],
  [
    "c[^1]\n\n??? tip\n    a[^1]\n\n[^1]: b",
    "p(cfootnoteReference()) Fold:Details(p(afootnoteReference())) footnoteDefinition(p(b))",
    "mkdocs",
  ],
  ["Write {% if a %}b{% endif %} here", "p(Write {% if a %}b{% endif %} here) warning@1"],
  ["a {{/* b */}} c", "p(a {{/* b */}} c) error@1"],
  ["one %% two\n\nthree %% four", "p(one ) p( four) warning@1", "obsidian"],
  ["\\(a\\) First", "p((a) First)"],
  [">!important", "quote(p(!important))"],
  ["a ==b `c`== d", "p(a mark(b inlineCode(c)) d)", "obsidian"],
  ["Which? ||B||", "p(Which? ||B||) error@1"],
  ["[TOC]\n\na", "p(a)", "mkdocs"],
  ["a ^block-1", "p(a )", "obsidian"],
  ["* x\n{:toc}", "", "mkdocs"],
  ["A\n: a\n\nB\n\n: b", "dl(dt(A)dd(a)dt(B)dd(b))", "mdbook"],
  ["## A { #a .wide }", "h2(A (/*#a*/))", "mdbook"],
  [
    '![A](a.svg){ width="40" } ![[b c.png|30]] ![](d e.png)',
    "p(image:a.svg:A:40() image:b c.png:30() image:d e.png())",
    "obsidian",
  ],
  ["a\n[[b|c]]", "p(a\nc) warning@2", "obsidian"],
  ["{% highlight c %}\n*p = *q;\n{% endhighlight %}", "code:c(*p = *q;)", "gitbook"],
  ["```{code-cell} python\nx\n```", "code:{code-cell}(x) warning@1"],
  ["a\n{{< rating 3 >}}", "p(a) p({{< rating 3 >}}) warning@2", "hugo"],
  ['a\n\n--8<-- "b.md"', 'p(a) p(--8<-- "b.md") warning@3'],
  ["a \\\\( x \\\\)", "p(a \\( x \\)) warning@1"],
  ["`%%a%% [[b]] ==c==` $x %% {# y$", "p(inlineCode(%%a%% [[b]] ==c==) inlineMath(x %% {# y))"],
]);

cases("multiplication signs", [
  [
    "<details><summary>Q</summary>\n2*3 + 4*5, *so* 26\n</details>",
    "Fold:Q(p(2*3 + 4*5, em(so) 26))",
  ],
  ["<p>a*b*c and 2**8 + 2**4</p>", "p(a*b*c and 2**8 + 2**4)"],
  ["2*3 + 4*5", "p(2em(3 + 4)5) warning@1"],
  ["a _**b c**_ d", "p(a em(strong(b c)) d)"],
  ["un*bound*ed, re**a**d", "p(unem(bound)ed, restrong(a)d)"],
]);

cases("formulas in elements and shortcodes", [
  ['<p><span class="math">a_1 &lt; b_1\\\\c</span></p>', "p(inlineMath(a_1 < b_1\\\\c))"],
  ['If <span class="math inline">\\(a<b\\)</span> holds', "p(If inlineMath(a<b) holds)"],
  ['> <div class="math">\n> a\n> - b\n> </div>', "quote(p(inlineMath(a\n- b)))"],
  ['<script type="math/tex">a*b*c</script>', "p(inlineMath(a*b*c))"],
  ["{{< katex display >}}\n\\{a\\}\n{{< /katex >}}", "p(inlineMath(\\{a\\}))", "hugo"],
  ["If {% math %}a_{1}{% endmath %} holds", "p(If inlineMath(a_{1}) holds)", "gitbook"],
  ['<span class="math inline"><em>x</em></span>', "p(em(x))"],
]);

test.each([
  'a <span class="math" style="display:none">x=42</span>',
  'a\n\n<div class="math" hidden>x=42</div>',
  'a\n\n<div class="math solution">x=42</div>',
])("the hidden formula in %j is not shown", (text) =>
  expect(read(text, "mkdocs").replace(/Fold.*/, "")).not.toContain("42"),
);

cases("images and videos of other tools", [
  [
    "![Tree|300x200](a.png) ![|40](b.png)",
    "p(image:a.png:Tree:300() image:b.png:40())",
    "obsidian",
  ],
  ['{{< img src="a.png" alt="A">}}', "p(image:a.png:A())", "hugo"],
  ["{% asset_img a.png %}", "p(image:a.png())", "gitbook"],
  ['{{< image "a b.png" >}}\nc\n{{< /image >}}', "p(image:a b.png()) p(c)", "hugo"],
  ["{{< vimeo 12 >}}", "p(link:https://vimeo.com/12(https://vimeo.com/12)) warning@1", "hugo"],
  [
    '{% embed url="https://a.org" %}\n\n{% embed url="https://b.org" %}\nc\n{% endembed %}',
    "p(link:https://a.org(https://a.org)) p(link:https://b.org(https://b.org)) p(c) warning@1 warning@3",
    "gitbook",
  ],
]);

cases("the blocks of site generators", [
  [
    ":::tip\na\n:::details Q\nb\n:::\nc\n:::note\nd\n:::",
    "Callout:tip(p(a)Fold:Q(p(b))) p(c) Callout:note(p(d))",
    "docusaurus",
  ],
  [":::details Q\n:::tip\na\n:::\nb", "Fold:Q(Callout:tip(p(a))p(b)) warning@1", "vitepress"],
  [
    "::: {.callout-note #n collapse=true}\n## Why\na\n:::",
    "p(span:n()) Fold:Why(p(a))",
    "docusaurus",
  ],
  [":::details\n## Because\n:::", "Fold:Details(h2(Because))", "docusaurus"],
  [
    "```rust\n# use a;\n#[test]\n```",
    "code:rust(#[test]) Fold:The whole code(code:rust(use a;\n#[test]))",
    "mdbook",
  ],
]);

test("folds between the items of a list don't restart its numbers", () => {
  const item = "1. Why?\n{{< spoiler >}}\nSo\n{{< /spoiler >}}\n";
  const { children } = parseMarkdown("en.md", `${item.repeat(3)}\n${item}`, "hugo").tree;
  expect(children.flatMap((node) => (node.type === "list" ? node.start : []))).toEqual([
    1, 2, 3, 1,
  ]);
});

test.each([
  "<<<@/a.go#main",
  "<!--@include: ./a.md-->",
  "{{#include a.md}}",
  "```go\n{{#include a.go}}\n```",
  '```go\n--8<-- "a.go"\n```',
])("the include %j has a warning", (text) => expect(read(text)).toMatch(/warning@1$/));

test("a card in Obsidian's comment has no warning", () => {
  expect(read("a\n\n%%CARD\nb\n<!-- 1 -->\nEND%%", "obsidian")).toBe("p(a)");
});

/** The text by itself, in a list, in a quote, and in a block of MkDocs if that is its dialect. */
function nestings(text: string, dialect: Dialect | undefined): string[] {
  const indented = (prefix: string): string => text.replace(/^/gm, prefix);
  const inBlock = dialect === "mkdocs" ? [`!!! note\n${indented("    ")}`] : [];
  return [text, `- a\n\n${indented("  ")}`, indented("> "), ...inBlock];
}

describe("private text is left out", () => {
  test.for<Written>([
    ["a %%SECRET%% b", "obsidian"],
    ["a %%x\n\n```\nSECRET\n\nSECRET%% b", "obsidian"],
    ["5 %% 2 and %%SECRET%% and 7 %% 4", "obsidian"],
    ["Use %% SECRET %% in printf", "obsidian"],
    ["%%n is SECRET, or 42%%", "obsidian"],
    ["5 %% 2 and %%SECRET is 100%%", "obsidian"],
    ["$x %%SECRET%% y$", "obsidian"],
    ["$$\nx <!-- SECRET -->\n$$"],
    ["a \\\\<!-- SECRET -->"],
    ['[a](https://a.org "%%SECRET%%") <code>b <!-- SECRET --></code>', "obsidian"],
    ['<div class="mermaid">\n<!-- SECRET -->\n</div>'],
    ["{# of nodes} {# a } SECRET #}", "gitbook"],
    ["a {% if instructor %}SECRET{% endif %} b", "gitbook"],
    ["%% ` %% a %%SECRET ` %%", "obsidian"],
    ["a <!-- x\n\nSECRET --> b"],
    ["<div>\n<!-- SECRET -->\n%%SECRET%%\n</div>", "obsidian"],
    ["![a %%SECRET%%](a.png)", "obsidian"],
    [":::tip a <!-- SECRET -->\nb\n:::"],
    ["{/* SECRET */}", "docusaurus"],
    ["{# SECRET #} {#SECRET#}", "gitbook"],
    ["{% comment %}\nSECRET\n{% endcomment %}", "gitbook"],
    ["{% if false %}\nSECRET\n{% endif %}", "gitbook"],
    ["{{< comment >}}SECRET{{< /comment >}}", "hugo"],
    ["{::comment}\nSECRET\n{:/comment}", "jekyll"],
    ["a {>>SECRET<<}", "mkdocs"],
    ["a\n[//]: # (SECRET (really))"],
    ["[^_^]: SECRET"],
    ["::: notes\nSECRET\n:::", "docusaurus"],
    ['::: {.content-hidden when-profile="student"}\nSECRET\n:::', "docusaurus"],
    ['<aside class="notes">SECRET</aside>', "mdbook"],
    ['<p style="display: none">SECRET</p> <span hidden>SECRET</span>'],
  ])("%j", ([text, dialect]) => {
    for (const nested of nestings(`${text}\n\nend`, dialect)) {
      const { tree, issues } = parseMarkdown("en.md", nested, dialect);
      expect(JSON.stringify(tree), nested).not.toMatch(/SECRET|\u1680/);
      expect(JSON.stringify(tree), nested).toContain('"end"');
      expect(issues.filter(({ level }) => level === "error")).toEqual([]);
    }
  });
});

cases("speaker notes", [
  ["# A\n\n???\nb\n\n---\n\nc", "h1(A) p(???\nb) thematicBreak() p(c) error@3"],
  ["# A\n\nNote:\nb\n\n---\n\nc", "h1(A) p(Note:\nb) thematicBreak() p(c) warning@3"],
  ["<!-- .slide: -->\na\n\nNote: b", "p(a) p(Note: b) error@4"],
  [
    "a\n\nNote: b\n\n---\n\nc\n\nNote: d\n\n---\n\ne",
    "p(a) p(Note: b) thematicBreak() p(c) p(Note: d) thematicBreak() p(e) warning@3 warning@9",
  ],
  ["# A\n\nNote: b\n\n---\n\nc", "h1(A) p(Note: b) thematicBreak() p(c) warning@3"],
]);

describe("an answer is folded", () => {
  test.for<Written>([
    ["<details>\n<summary>Q</summary>\n\nANSWER\n\n</details>"],
    ["<details><summary><b>Q</b></summary>ANSWER</details>"],
    ["a <details><summary>Q</summary>\n\n- ANSWER\n  </details>"],
    ['??? question "Q"\n    ANSWER', "mkdocs"],
    ["??? tip\n<!-- a -->\n\n    ANSWER", "mkdocs"],
    ["??? success\n\n  ANSWER", "mkdocs"],
    ['=== "Solution"\n    ANSWER', "mkdocs"],
    ["/// details | Q\n    type: tip\n\nANSWER\n///", "mkdocs"],
    ["> [!faq]- Q\n> ANSWER", "obsidian"],
    ["> [!custom-type]-\n>\n> ANSWER", "obsidian"],
    ["```ad-note\ntitle: Q\ncollapse: true\nANSWER\n```", "obsidian"],
    ["::: details Q\nANSWER\n:::", "docusaurus"],
    [":::spoiler\nANSWER\n:::", "docusaurus"],
    ['::: {.callout-tip collapse="true"}\n## Q\nANSWER\n:::', "docusaurus"],
    [":::{admonition} Q\n:class: tip, dropdown\nANSWER\n:::", "docusaurus"],
    ['{{% expand "Q" %}}\nANSWER\n{{% /expand %}}', "hugo"],
    ['{{< details summary="Q" >}}ANSWER{{< /details >}}', "hugo"],
    ["{% fold info Q %}\nANSWER\n{% endfold %}", "gitbook"],
    ["> ## Q\n> ANSWER\n{: .solution}", "mkdocs"],
    ['<span class="spoiler">ANSWER</span>', "mdbook"],
    ['<font color="white">ANSWER</font>'],
    ["<Solution>\nANSWER\n</Solution>", "docusaurus"],
  ])("%j", ([text, dialect]) => {
    for (const nested of nestings(`${text}\n\nend`, dialect)) {
      const result = read(nested, dialect);
      expect(result, nested).toMatch(
        /Fold:[^()]+\((?:h2\(Q\))?(?:[\w:]+\()+ANSWER\)+ ?(?:p\(b\) ?)?p\(end\)/,
      );
      expect(result, nested).not.toContain("error");
    }
  });
});

describe("hidden text without a known end is reported, and is not shown", () => {
  test.for<Written>([
    ["a %%SECRET\n\nSECRET", "obsidian"],
    ["<!-- SECRET"],
    ["{% comment %} SECRET", "gitbook"],
    ["::: notes\nSECRET", "docusaurus"],
    ["{% spoiler SECRET %}", "gitbook"],
    ["[SECRET]{.hidden}", "mdbook"],
    ['<Answer text="SECRET" />', "docusaurus"],
    ["<details><summary>Q<summary>SECRET</details>"],
  ])("%j", ([text, dialect]) => {
    // One odd note must not stop an imported course, which declares its dialect.
    expect(read(`a\n\n${text}`, dialect)).toMatch(dialect ? /(?:error|warning)@3/ : /error@3/);
    expect(read(`a\n\n${text}`, dialect)).not.toContain("SECRET");
  });

  test("a fold whose text is not indented", () => {
    expect(read('??? tip "Q"\nA', "mkdocs")).toBe("Fold:Q(p(A)) error@1");
  });
});

test("an issue in an indented block has the line of the file", () => {
  expect(
    read("a\n\n> !!! note\n>     !!! tip\n>\n>         b\n>         {{< c >}}", "mkdocs"),
  ).toMatch(/ warning@7$/);
});

test.each([
  ">".repeat(1000),
  "- ".repeat(1000),
  ":::tip\n".repeat(1000),
  "<div>".repeat(2000),
  "<b><i>".repeat(5000),
])("deep nesting is an error (%#)", (start) =>
  expect(read(`${start} a </div></b></i>`, "vitepress")).toBe("error@1"),
);

test("references have the offsets of the text to replace", () => {
  const find = (dialect: Dialect, ...lines: string[]): string[] => {
    const text = lines.join("\r\n");
    return findReferences(text, dialect).map(
      ({ kind, start, end, line }) => `${line} ${kind} ${text.slice(start, end)}`,
    );
  };
  const links = '[a](<b c.md> "t") ![d](e(1).png) `[[no]]` %%[[no]]%% https://a.org';
  expect(find("obsidian", links, "", "[[f#g|h]] ![[i.png]]", "", "[m]: m.md")).toEqual([
    "1 link <b c.md>",
    "1 image e(1).png",
    "3 wikilink [[f#g|h]]",
    "3 embed ![[i.png]]",
    "5 definition m.md",
  ]);
  const images = "    <img alt='j.png' src='j.png'> [![k](k.png)](l.md)";
  expect(find("mkdocs", "!!! note", images)).toEqual([
    "2 image j.png",
    "2 image k.png",
    "2 link l.md",
  ]);
});
