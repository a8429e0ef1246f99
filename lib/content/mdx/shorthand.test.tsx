import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { compileMdx } from "../compile/compile";
import { renderMdx } from "../compile/render";
import type { codeLanguages } from "../schema/code";
import { codeAliases } from "../schema/code";

const Callout = ({ kind, children }: { kind: string; children: React.ReactNode }) => (
  <aside data-kind={kind}>{children}</aside>
);
const html = async (text: string) =>
  renderToStaticMarkup(
    renderMdx(await compileMdx(text, { heading: "Notes", back: "Back" }), { Callout }),
  );

test.each([
  ["> [!NOTE]\n> Read *this*.", '<aside data-kind="note"><p>Read <em>this</em>.</p></aside>'],
  ["> [!tip]\n>\n> - one", '<aside data-kind="tip"><ul>\n<li>one</li>\n</ul></aside>'],
  ["> [!CAUTION]  \n> `rm`", '<aside data-kind="warning"><p><code>rm</code></p></aside>'],
  ["> A quote.", "<blockquote>\n<p>A quote.</p>\n</blockquote>"],
])("GitHub's %j is a callout", async (text, expected) => {
  expect(await html(text)).toBe(expected);
});

test("a link may name its address further down", async () => {
  expect(await html("[words][a] and [b]\n\n[a]: lesson:x\n[b]: lesson:y")).toBe(
    '<p><a href="lesson:x">words</a> and <a href="lesson:y">b</a></p>',
  );
});

test.each([...codeAliases, ["YAML", "yaml"]])("%s is %s", async (alias, language) => {
  expect(await html(`\`\`\`${alias}\nx = 1\n\`\`\``)).toContain(`data-language="${language}"`);
});

const samples: Record<keyof typeof codeLanguages, string> = {
  go: "func main() {}",
  ts: "const a = 1;",
  js: "const a = 1;",
  python: "def a(): pass",
  rust: "fn main() {}",
  bash: 'echo "$a"',
  console: '$ echo "a"\na',
  yaml: "a: b",
  json: '{"a": 1}',
  toml: "a = 1",
  proto: 'syntax = "proto3";',
  dockerfile: "FROM debian",
  promql: 'sum by (job) (rate(http_requests_total{code=~"5.."}[5m]))',
  sql: "SELECT 1",
  http: "GET / HTTP/1.1",
  diff: "- a\n+ b",
  text: "",
};

test.each(Object.entries(samples).filter(([, code]) => code))(
  "%s is highlighted",
  async (language, code) => {
    expect(await html(`\`\`\`${language}\n${code}\n\`\`\``)).toMatch(/class="tok-/);
  },
);
