import { readFileSync } from "node:fs";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it, vi } from "vitest";
import { Formula } from "@/lib/ui/mdx/formula";
import { checkTypesetting } from "../check/typesetting";
import { parseMarkdown } from "../markdown/parse";
import { compileMdx } from "../compile/compile";
import { toMarkup } from "../compile/markup";
import { renderMdx } from "../compile/render";
import { parseGlossary } from "../read/glossary";
import { parseMdxText } from "../document/lesson-document";
import { plainSections } from "../search/sections";
import { plainFormula } from "./plain-text";

async function read(source: string, file = "en.mdx") {
  const { document, issues } = parseMdxText(file, source);
  const { body, tree } = document!;
  const compiled = await compileMdx(body, { heading: "", back: "" }, {}, tree);
  const html = renderToStaticMarkup(renderMdx(compiled, { Formula }));
  const typeset = [...html.matchAll(/x-tex">([^<]*)/g)].map(([, tex]) => tex);
  return { tree, html, typeset, issues: [...issues, ...(await checkTypesetting(document!))] };
}

it.each([
  ["$n$ nodes", "n"],
  ["$2^{n}$", "2^{n}"],
  ["$1<n$", "1&lt;n"],
  ["有$$n$$个", "n"],
  ["\\(\\frac{a}{b}\\)", "\\frac{a}{b}"],
  ["```math\na\n```", "a"],
  ['<sup>$f"$ </sup>', "f&quot;"],
  ["$4n$", "4n"],
  ["有$n$个", "n"],
  ["$ x $", "x"],
  ["\\(x\\)", "x"],
  ["$a*b*c$", "a*b*c"],
  ["$`x`$", "x"],
  ["$\\{a\\}$", "\\{a\\}"],
  ["$\\text{List<Pod>}$", "\\text{List&lt;Pod&gt;}"],
])("typesets %j in both formats", async (source, tex) => {
  expect(await read(source)).toMatchObject({ typeset: [tex], issues: [] });
  expect(await read(`${source}\n`, "en.md")).toMatchObject({ typeset: [tex], issues: [] });
});

it.each([
  "$5-$10, or $5 and $10",
  "$HOME/$USER",
  "$\\{HOME\\}/$\\{USER\\}",
  "$*和$@",
  "$1/$#",
  "$2<sup>n</sup>+x$",
  "$5<br/>6$",
])("leaves %j as text in MDX", async (source) => {
  const html = `<p>${source.replaceAll("\\", "")}</p>`;
  expect(await read(source)).toMatchObject({ html, issues: [] });
});

it("warns at the lines of a Markdown file's faulty formulas and diagrams", async () => {
  const body = [
    "有$n$个, \\$\\$ and `$$`",
    "> $$\n> \\nope\n> $$",
    "Text\n$$\na",
    '<div class="mermaid">\ngraph LR\n\nA --> B[f(x)]\n</div>',
  ].join("\n\n");
  const { tree, issues } = parseMarkdown("en.md", body);
  const found = [...issues, ...(await checkTypesetting({ file: "en.md", body, tree }))];
  expect(found.map(({ code, line }) => `${code} ${line}`)).toEqual([
    "formula-invalid 3",
    "formula-invalid 8",
    "diagram-invalid 14",
  ]);
});

it("warns about a formula in a property or the glossary", async () => {
  const { document } = parseMdxText("en.mdx", 'a\n\n<Fold id="a" title="Why $n^2$">b</Fold>');
  const glossary = "terms:\n  - id: a\n    term: A\n    definition: It takes $n^2$ steps.";
  const issues = [...(await checkTypesetting(document!)), ...parseGlossary(glossary).issues];
  expect(issues.map(({ code, line }) => `${code} ${line}`)).toEqual(
    [3, 4].map((line) => `formula-invalid ${line}`),
  );
  expect(issues[0]?.message).toContain('such as "n²"');
});

it("links the style sheet once, and has MathML", async () => {
  const { html } = await read("$a$ and $b$");
  expect(html.match(/href="\/_reconcile\/formulas\/[\d.]+\/katex\.css"/g)).toHaveLength(1);
  expect(html).toContain("<mi>a</mi>");
});

it("has every class of KaTeX's that our style sheet selects", async () => {
  const styles = readFileSync("lib/ui/mdx/formula.module.css", "utf8");
  const selected = styles.match(/(?<=:global\([^)]*\.)[\w-]+/g)!;
  const { html } = await read("$$a + \\text{吞吐量} \\tag{1}$$");
  const classes = html.match(/(?<=class=")[^"]*/g)!.flatMap((list) => list.split(" "));
  expect(selected.filter((name) => !classes.includes(name))).toEqual([]);
});

it("keeps a command for the rest of the text, and for no other", async () => {
  const defined = await read("$$\\newcommand{\\R}{r}\\newcommand{\\quorum}{q}$$\n\n$\\quorum\\R$");
  expect(defined).toMatchObject({ typeset: ["\\quorum\\R"], issues: [] });
  expect(defined.html).toContain("<mi>q</mi><mi>r</mi>");
  expect((await read("$\\quorum$")).html).toBe("<p><code>\\quorum</code></p>");
});

it.each([
  "\\begin{eqnarray}a&=&b\\label{x}\\end{eqnarray}",
  "\\DeclareMathOperator*{\\best}{best}\\best_x \\mbox{吞吐量} 速度",
])("accepts LaTeX's %s", async (tex) => {
  expect((await read(`$$${tex}$$`)).issues).toEqual([]);
});

it("displays an environment between single dollar signs", async () => {
  const body = "So $\\begin{align*}a &= b\\end{align*}$";
  const { tree } = parseMarkdown("en.md", body);
  expect(await checkTypesetting({ file: "en.md", body, tree })).toEqual([]);
});

it("prints nothing about a character that KaTeX's fonts lack", async () => {
  const warn = vi.spyOn(console, "warn");
  expect(await read("$$x_{①}$$")).toMatchObject({ typeset: ["x_{①}"], issues: [] });
  expect(warn).not.toHaveBeenCalled();
  warn.mockRestore();
});

it("does not take a percent sign for a comment", async () => {
  expect((await read("$a = 5% + b$")).html).toContain("<mi>b</mi>");
});

it("gives headings, search and reviews a formula as plain text", async () => {
  const { tree } = await read("## Why $O(n^2)$ {#why}\n\nIf $f' \\le \\frac{n-1}{3}$");
  expect(plainSections(tree)[1]).toMatchObject({ title: "Why O(n²)", text: "If f′ ≤ (n-1)/3" });
  expect(
    JSON.stringify(toMarkup(tree.children.slice(1), { keepsLink: () => true, other: () => [] })),
  ).toContain("f′ ≤");
  expect(plainFormula("\\Theta(n \\log n) + T_{\\text{io}}")).toBe("Θ(n log n) + T_io");
});
