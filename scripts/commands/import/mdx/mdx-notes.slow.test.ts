import { appendFileSync, existsSync, renameSync, rmSync, symlinkSync } from "node:fs";
import path from "node:path";
import { afterEach, describe, expect, it, vi } from "vitest";
import { checkPlan } from "../check";
import { importNotes, type Imported } from "../import-notes";
import { listFindings } from "../report";
import { notesWith, picture, runCommand, skippedIn, titlesIn, unconvertedIn } from "../testing";

const allowed = { allowCode: async () => true, check: checkPlan };
const component = (text: string, imports = "") =>
  `${imports}\nexport default () => <b>${text}</b>;\n`;
const detailsIn = ({ unconverted }: Imported) =>
  unconverted.map(({ line, kind, detail }) => `${line} ${kind} ${detail}`);

const clocks = {
  "counter.tsx": component("Day 1"),
  "clocks.mdx": `---\ntitle: Clocks\n---\n
import Counter from "./counter";
// PRIVATE remark
export const ppm = 50;

A clock drifts by {ppm} ppm.

{/* PRIVATE: ask this in the exam */}

<Counter />

The end.\n`,
};

afterEach(() => vi.unstubAllGlobals());

describe("with consent", () => {
  it("keeps a note as MDX, with its component", async () => {
    const { run, build } = notesWith(clocks);
    const allowCode = vi.fn(async (_files: readonly string[]) => true);
    const imported = await run(".", { ...allowed, allowCode });
    expect(allowCode.mock.calls[0]![0].map((file) => path.basename(file))).toEqual([
      "clocks.mdx",
      "counter.tsx",
    ]);
    expect([imported.unconverted, imported.issues]).toEqual([[], []]);
    const { issues, html, scripts } = await build("clocks");
    expect([issues, html]).toEqual([
      [],
      '<p>A clock drifts by 50 ppm.</p><div data-islands="true"><slot></slot></div><p>The end.</p>',
    ]);
    expect(scripts).toContain("Day 1");
  });

  it("follows aliases to components, data, styles and images, and lists the packages", async () => {
    const { run, build, write } = notesWith({
      "package.json": JSON.stringify({
        dependencies: { react: "^18", "@scope/chart": "^2.1.0", odd: "1 || $(2)", unused: "1" },
        imports: { "#lib/*": "./lib/*" },
      }),
      "tsconfig.json": '{ "extends": "./base/tsconfig.json", /* comment */ }',
      "base/tsconfig.json": '{ "compilerOptions": { "paths": { "@ui/*": ["../parts/*"] } } }',
      "parts/index.ts": 'export * from "./Card";',
      "parts/Card/index.tsx": `import { useState } from "react";
import type { Metadata } from "next";
import styles from "./card.module.css";
import rows from "~/data/rows.json";
import { unit } from "#lib/unit.js";
import names from "../names.yaml";
export const Card = (_: { a: Metadata }) => (
  <a className={styles.card} href="/b">{useState(rows[0])[0]} {unit} {names.a}<img src="/c.svg" /></a>
);`,
      "parts/Card/card.module.css": '.card { background: url("./b c.svg"); }',
      "parts/Card/b c.svg": picture,
      "parts/names.yaml": "a: Ada",
      "public/c.svg": picture,
      "src/data/rows.json": '["first row"]',
      "lib/unit.ts": 'export const unit: string = "seconds";',
      "a.mdx": 'import { Card } from "@ui/index";\nimport Unused from "unused";\n\n<Card />',
      "b.md": "Text.",
    });
    const imported = await run(".", allowed);
    expect([imported.unconverted, imported.packages]).toEqual([[], []]);
    const { issues, scripts, published } = await build("a");
    expect(issues).toEqual([]);
    for (const text of ["first row", "seconds", "Ada", "lesson:b"]) expect(scripts).toContain(text);
    expect(published).toEqual(expect.arrayContaining(["b_c.svg", "c.svg"]));

    write({
      "b.md": "Text.",
      "c.mdx":
        'import A from "@scope/chart/line";\nimport B from "odd";\nimport C from "stranger";\n\n<A /><B /><C />',
    });
    const again = await run(".", allowed);
    expect(again.packages).toEqual(["@scope/chart@^2.1.0", "odd"]);
    expect(detailsIn(again)).toEqual(["5 file-missing <C> ← stranger"]);
  });

  it("copies no private file, however it is reached", async () => {
    const secret = '"heliotrope"';
    const names = ["ignored.json", "private/a.json", ".env.json", "../../far.json", "link.json"];
    const { run, notes, everything, build } = notesWith({
      ".gitignore": "ignored.*",
      ...Object.fromEntries(names.slice(0, -1).map((name) => [name, secret])),
      "ignored.css": `a { content: ${secret} }`,
      "ignored.svg": secret,
      "labs/one/solution/a.ts": `export default ${secret};`,
      "_draft.mdx": `---\ndraft: true\n---\n${secret}`,
      "a.css": '@import "ignored.css"; a { background: url(ignored.svg) }',
      "parts.tsx": [
        'import "./a.css";',
        ...names.map(
          (name, at) => `import d${at} from "./${name}";\nexport const A${at} = () => d${at};`,
        ),
        'export const B = () => require("./ignored.json");',
        'export const C = () => import("./ignored" + ".json");',
        'export { default as D } from "./labs/one/solution/a";',
        'export { default as E } from "./_draft.mdx";',
        'export { default as f } from "./_draft.mdx?raw";',
        "export const Fine = () => <b>fine</b>;",
      ].join("\n"),
      "a.mdx": `import { A0, A1, A2, A3, A4, B, C, D, E, f, Fine } from "./parts";\n
<A0 /><A1 /><A2 /><A3 /><A4 /><B /><C /><D /><E />{f}<Fine />

:::instructor
![](exam.svg)
:::

{/* ![](exam.svg) */}`,
      "exam.svg": secret,
    });
    symlinkSync(path.join(notes, "ignored.json"), path.join(notes, "link.json"));
    const imported = await run(".", allowed);
    expect(everything()).not.toContain("heliotrope");
    expect(imported.unconverted.map(({ kind }) => kind.replace("file-", "")).join(" ")).toBe(
      "private private private outside private private unsupported private private private private private",
    );
    const { issues, scripts } = await build("a");
    expect(issues.filter(({ level }) => level === "error")).toEqual([]);
    expect(scripts).toContain("fine");
  });

  it.each([
    ["components/mdx.tsx", 'import A from "./a";\nexport const components = { Own: A };'],
    ["mdx-components.js", "export const useMDXComponents = () => ({ Own: () => <b>global</b> });"],
  ])("imports a component that %s gives to every page", async (file, text) => {
    const { run, build } = notesWith({
      [file]: text,
      "components/a.tsx": component("global"),
      "a.mdx": "<Own /> <Other />",
    });
    expect(detailsIn(await run(".", allowed))).toEqual(["1 unsupported <Other>"]);
    expect((await build("a")).scripts).toContain("global");
  });

  it("keeps a component that the course gives to every lesson", async () => {
    const { run, write, body } = notesWith({ "a.mdx": "Text.\n\n<Own />" });
    await run();
    write({
      "../../course/content/mdx-components.tsx":
        "export const useMDXComponents = () => ({ Own() {} });",
    });
    expect([(await run(".", allowed)).skipped, body("a")]).toEqual([[], "Text.\n\n<Own />"]);
  });

  it.each([
    ["a.json", "[1,]"],
    ["a.yaml", "a: [1"],
    ["a.tsx", "export default () => <b>;"],
    ["a.js", "export default 1;\0"],
  ])("leaves out what needs a broken %s, which would stop the course", async (file, text) => {
    const { run, body } = notesWith({
      [file]: text,
      "a.mdx": `import a from "./${file}";\n\nA{a}`,
    });
    expect(detailsIn(await run(".", { allowCode: allowed.allowCode }))).toEqual([
      `3 file-invalid {a} ← notes/${file}`,
    ]);
    expect(body("a")).toBe("A");
  });

  it("names the CSS variables that only the site's global styles define", async () => {
    const { run } = notesWith({
      "a.css": "a { --own: red; color: var(--own); top: var(--space-4); left: var(--gap, 0) }",
      "a.tsx": 'import "./a.css";\nexport default () => <b style={{ color: "var(--ifm-red)" }} />;',
      "b.mdx": 'import A from "./a";\n\n<A />',
    });
    const imported = await run(".", { allowCode: allowed.allowCode });
    expect(detailsIn(imported)).toEqual(["2 style-variable --ifm-red"]);
  });

  it("keeps the front matter that the text reads, with its types, and no other", async () => {
    const { run, read, build } = notesWith({
      "docusaurus.config.js": "",
      "docs/a.md":
        "---\ntitle: A\nanswers: false\nnote: PRIVATE\n---\nimport x from './x.json';\n\n{frontMatter.answers && x} {frontMatter.title}!",
      "docs/x.json": '"The answer"',
    });
    await run(".", allowed);
    expect(read("notes/a/en.mdx")).not.toContain("PRIVATE");
    expect((await build("a")).html).toBe("<p> A!</p>");
  });
});

it("gives a text's code a time that only YAML 1.1 can read, in the form that Date reads", async () => {
  const { run, build } = notesWith({
    "a.mdx":
      "---\ndue: { at: 2021-02-12T16:59:59-6:00 }\n---\nDue {new Date(frontMatter.due.at).toISOString()}",
  });
  await run(".", { allowCode: allowed.allowCode });
  expect((await build("a")).html).toBe("<p>Due 2021-02-12T22:59:59.000Z</p>");
});

describe("the summary", () => {
  const using = (name: string) => `import A from "./${name}";\n\n<A>One.</A>\n\n<A>Two.</A>`;

  it("has the intact pages, and the others by cause", async () => {
    const { run, notes } = notesWith({
      "task.jsx": 'export default () => { throw new Error("A task needs its list"); };',
      "width.jsx": "export default () => <b>{innerWidth}</b>;",
      "fine.jsx": component("fine"),
      "_part.mdx": '<iframe src="https://a.org" />',
      "a.mdx": using("task"),
      "b.mdx": using("task"),
      "c.mdx": using("width"),
      "d.mdx": 'import Chart from "chart";\n\n<Chart />',
      "e.mdx": 'import Part from "./_part.mdx";\n\n<Part />',
      "f.mdx": using("fine"),
    });
    const summary = listFindings(await run(".", allowed), notes, "en", 10);
    expect(summary.split("\n\n").slice(1)).toEqual([
      "Summary: 1 of 6 pages is intact.\n  f.mdx",
      expect.stringMatching(/needs packages.*\(1 page\):\n {2}d.mdx {2}chart$/),
      expect.stringMatching(/get links.*1 page\):\n {2}_part.mdx:1 .*<iframe>\n {2}Pages: e.mdx$/),
      expect.stringMatching(
        /threw an error.*\(2 pages\):\n {2}a.mdx:3 {2}Error: A task needs its list .*task.jsx:1\) {2}\(4 times\)\n {2}Pages: a.mdx, b.mdx$/,
      ),
      expect.stringMatching(/needs a browser.*\(1 page\):\n {2}c.mdx:3 .*innerWidth/),
    ]);
  });

  it("begins with porting by hand if no page is intact", async () => {
    const { run, notes } = notesWith({ "a.mdx": 'import Chart from "chart";\n\n<Chart />' });
    const summary = listFindings(await run(".", allowed), notes, "en", 10);
    expect(summary).toMatch(/^This site needs porting by hand.*\n\nSummary: 0 of 1 page/);
  });

  it("leaves out each note whose code would stop the course's build", async () => {
    const { run, build } = notesWith({
      "typo.jsx": "export default () => <b>{cuont}</b>;",
      "load.jsx": 'throw new Error("No data");\nexport default () => null;',
      "a.mdx": using("typo"),
      "b.mdx": using("load"),
      "c.mdx": using("load"),
      "d.md": "Text.",
    });
    const imported = await run(".", allowed);
    expect(skippedIn(imported)).toEqual(["a.mdx invalid", "b.mdx invalid", "c.mdx invalid"]);
    expect((await build("d")).issues).toEqual([]);
  });

  it("names a component whose encoding was guessed", async () => {
    const inGbk = Buffer.from(component("\xbd\xda\xb5\xe3"), "latin1");
    const imported = await notesWith({ "own.jsx": inGbk, "a.mdx": using("own") }).run(".", allowed);
    expect(detailsIn(imported)).toEqual(["1 encoding GB18030"]);
  });
});

describe("without consent", () => {
  it("leaves the code out, and says so", async () => {
    const { run, body, build, course } = notesWith(clocks);
    const imported = await run(".", { check: checkPlan });
    expect(body("clocks")).toBe(
      "A clock drifts by  ppm.\n\n{/* PRIVATE: ask this in the exam */}\n\nThe end.",
    );
    expect(detailsIn(imported)).toEqual([
      "7 code export const ppm = 50;",
      "9 code {ppm}",
      "13 code <Counter>",
    ]);
    expect(existsSync(path.join(course, "content/_imported"))).toBe(false);
    expect(await build("clocks")).toMatchObject({
      issues: [],
      html: "<p>A clock drifts by  ppm.</p><p>The end.</p>",
    });
  });

  it.each([
    ["<Own>\n\n## Part\n\nText.\n\n</Own>", '<h2 id="part">Part</h2><p>Text.</p>'],
    [
      '- a\n\n<Own title="A*">\n    b\n</Own>',
      "<ul><li>a</li></ul><p><strong>A*</strong></p><p>b</p>",
    ],
    ["<Answer>\nb\n</Answer>", "<details><summary>Answer</summary><p>b</p></details>"],
    ["<InstructorNotes>\nb\n</InstructorNotes>\n\nc", "<p>c</p>"],
    ['<div style={{ top: 1 }} onClick={() => a()}>{"<"}</div>', '<div style="top:1px">&lt;</div>'],
    ['<p dangerouslySetInnerHTML={{ __html: "<b>" }} />', "<p></p>"],
    ["<!-- PRIVATE */} -->\n\na < b {c d}<br>e", "<p>a &lt; b {c d}<br/>e</p>"],
  ])("shows the text of %j", async (text, html) => {
    const { run, build } = notesWith({ "a.mdx": `# A\n\n${text}` });
    await run();
    expect((await build("a")).html).toBe(html);
  });

  it.each(["{/* PRIVATE", "<Answer>\n\nPRIVATE", 'import A from "./a"\nPRIVATE text'])(
    "skips a note whose %j would become prose",
    async (text) => {
      const { run } = notesWith({ "a.mdx": `---\ntitle: A\n---\n${text}` });
      expect((await run()).skipped).toMatchObject([
        { reason: "invalid", detail: expect.stringMatching(/^[45]: /) },
      ]);
    },
  );
});

it.each([true, false])("runs the notes' code only with consent (%s)", async (consent) => {
  const ran = vi.fn(() => "");
  vi.stubGlobal("ran", ran);
  const { run, build, course } = notesWith({
    ".obsidian/app.json": "{}",
    "own.tsx": component("{ran()}", "ran();"),
    "_part.mdx": 'import "./own";\n\nPart {ran()} of {props.name}.',
    "a.mdx": `import Own from "./own";\nimport Part from "./_part.mdx";\nexport const a = ran();\n
<Own /> {ran()} <b {...ran()} id={\`\${ran()}\`} />\n\n<Part name="A" />\n\n%% \`%% {ran()} \``,
    "b.mdx": "Text.\n\n```spoiler\n{ran()}\n```",
  });
  const options = { ...allowed, allowCode: async () => consent };
  await run(".", options);
  appendFileSync(path.join(course, "content/notes/a/en.mdx"), "\n\nThe instructor's remark.\n");
  await run(".", options);
  expect(ran.mock.calls.length > 0).toBe(consent);
  ran.mockClear();
  expect((await build("a")).html).toContain("<p>Part  of A.</p>");
  expect(ran.mock.calls.length > 0).toBe(consent);
});

describe("other tools", () => {
  const image = expect.stringMatching(/<img src="\/_reconcile\/images\/\w+\.svg" alt="A"/);

  it("maps Docusaurus' components, and names the rest", async () => {
    const { run, build } = notesWith({
      "docusaurus.config.js": "",
      "static/img/a.svg": picture,
      "src/theme/MDXComponents.js":
        'import Base from "@theme-original/MDXComponents";\nimport Mark from "@site/src/Mark";\nexport default { ...Base, Highlight: Mark };',
      "src/Mark.js": component("marked"),
      "src/Only.js": component("<Only />", 'import Only from "@docusaurus/BrowserOnly";'),
      "docs/b.md": "Text.",
      "docs/a.md": `import Tabs from "@theme/Tabs";
import TabItem from "@theme/TabItem";
import Link from "@docusaurus/Link";
import useBaseUrl from "@docusaurus/useBaseUrl";
import Only from "@site/src/Only";

## Part {#one}

<Tabs><TabItem value="go">Call <Link to="/docs/b">b</Link> :tada:</TabItem></Tabs>

:::tip
<img src={useBaseUrl("img/a.svg")} alt="A" />
:::

<Highlight /><Only />`,
    });
    const imported = await run(".", allowed);
    expect(detailsIn(imported)).toEqual([
      "15 unsupported <Only> ← @docusaurus/BrowserOnly (notes/src/Only.js)",
    ]);
    const { issues, html, scripts } = await build("a");
    expect([issues, html]).toEqual([[], image]);
    expect(html).toContain('<details><p>Call <a href="lesson:b">b</a> 🎉</p></details><aside>');
    expect(scripts).toContain("marked");
  });

  it.each([
    ['<CodeBlock language="go">\n  a := *b\n    c\n</CodeBlock>', "```go\na := *b\n  c\n```"],
    [
      "<Details summary={<summary>A <b>b</b></summary>}>\n\nText.\n\n</Details>",
      "<details>\n<summary>A <b>b</b></summary>\n\nText.\n\n</details>",
    ],
    [
      "<Details open>\n<summary>A</summary>\nText.\n</Details>",
      "<details open>\n<summary>A</summary>\nText.\n</details>",
    ],
  ])("rewrites Docusaurus' %j", async (text, rewritten) => {
    const imports =
      'import CodeBlock from "@theme/CodeBlock";\nimport Details from "@theme/Details";';
    const { run, body } = notesWith({ "a.mdx": `${imports}\n\n${text}` });
    expect([(await run()).unconverted, body("a")]).toEqual([[], rewritten]);
  });

  it("lets a partial link to its own heading", async () => {
    const { run } = notesWith({
      "_part.mdx": "[Below](#setup)\n\n## Setup",
      "a.mdx": '# A\n\nimport Part from "./_part.mdx";\n\n<Part />',
    });
    expect(await run(".", allowed)).toMatchObject({ unconverted: [], issues: [] });
  });

  it("maps Starlight's, and follows its sidebar", async () => {
    const { run, build } = notesWith({
      "astro.config.mjs": `import starlight from "@astrojs/starlight";
export default defineConfig({ integrations: [other(), starlight({ title: "T", sidebar: [
  { label: "Start", items: ["z", { label: "First", link: "/a/" }] },
  { label: "More", autogenerate: { directory: "more" } },
] })] });`,
      "README.md": "About the repository.",
      "src/assets/a.svg": picture,
      "src/Hero.astro": "<b />",
      "src/content/docs/z.md": ":::tip\nText.\n:::",
      "src/content/docs/more/m.md": "Text.",
      "src/content/docs/a.mdx": `import { Aside, Steps, Code } from "@astrojs/starlight/components";
import { Image } from "astro:assets";
import a from "~/assets/a.svg";
import Hero from "../../Hero.astro";

<Steps>
1. <Image src={a} alt="A" />
</Steps>

<Aside type="tip">See <a href="/more/m/" style="font-size: 2px">m</a>.</Aside>

<Code code={\`ls\`} lang="sh" />

<Hero client:load />`,
    });
    const imported = await run(".", { check: checkPlan });
    expect(titlesIn(imported)).toEqual(["Start: Z, First", "More: M"]);
    expect(detailsIn(imported)).toEqual([
      "6 unsupported <Steps> ← @astrojs/starlight/components",
      "14 unsupported <Hero> ← ../../Hero.astro",
    ]);
    const { issues, html } = await build("a");
    expect([issues, html]).toEqual([[], image]);
    expect(html).toMatch(/<aside><p>See <a href="lesson:m" style="font-size:2px">.*<pre/);
  });

  it.each([
    ['import nextra from "nextra";', "Nextra", "Notes: Zed, Clocks"],
    ["", "Next.js", "Notes: Clocks, Z"],
  ])("maps Next's, and names a page after its folder (%s)", async (config, tool, outline) => {
    const { run, build } = notesWith({
      "next.config.mjs": config,
      "public/a.svg": picture,
      "app/_meta.js": 'export default { z: "Zed", a: {} };',
      "app/(course)/z/page.mdx": "Text.",
      "app/a/page.mdx": `import Image from "next/image";
import Link from "next/link";
export const metadata = { title: "Clocks" };

<Link href="/z"><Image src="/a.svg" alt="A" width={8} priority /></Link>`,
    });
    const imported = await run(".", allowed);
    expect([imported.tool.title, ...titlesIn(imported)]).toEqual([tool, outline]);
    const { issues, html } = await build("a");
    expect([issues, unconvertedIn(imported), html]).toEqual([[], [], image]);
    expect(html).toContain('<a href="lesson:z">');
  });
});

describe("importing again", () => {
  const counter = "_imported/site/notes/counter.tsx";

  it("asks only about new code, and without consent leaves the old code alone", async () => {
    const { run, write, everything, read } = notesWith(clocks);
    await run(".", allowed);
    const before = everything();
    const record = read("_imported/.imported.json");
    const allowCode = vi.fn(async () => false);
    expect(skippedIn(await run(".", { allowCode }))).toEqual([]);
    expect(allowCode).not.toHaveBeenCalled();
    expect(read("_imported/.imported.json")).toBe(record);
    write({ "counter.tsx": component("Day 2") });
    expect(skippedIn(await run(".", { allowCode }))).toEqual(["clocks.mdx code"]);
    expect(everything()).toBe(before);
    await run(".", allowed);
    expect(read(counter)).toContain("Day 2");
  });

  it("keeps an edited component, also after the notes have moved", async () => {
    const { run, write, notes, course, build } = notesWith(clocks);
    await run(".", allowed);
    write({
      [`../../course/content/${counter}`]: component("Mine"),
      "counter.tsx": component("New"),
    });
    const moved = path.join(notes, "../../moved");
    renameSync(path.dirname(notes), moved);
    const imported = await importNotes(path.join(moved, "notes"), course, allowed);
    expect(skippedIn(imported)).toEqual(["counter.tsx edited-copy"]);
    expect((await build("clocks")).scripts).toContain("Mine");
  });

  it("replaces the Markdown that an earlier import made of the note", async () => {
    const { run, write, notes, course, outline } = notesWith({ "clocks.md": clocks["clocks.mdx"] });
    await run();
    rmSync(path.join(notes, "clocks.md"));
    write(clocks);
    await run(".", allowed);
    const exists = (name: string) => existsSync(path.join(course, "content/notes/clocks", name));
    expect([outline(), exists("en.md"), exists("en.mdx")]).toEqual([
      ["notes (Notes): clocks"],
      false,
      true,
    ]);
  });
});

it("names the flag when it cannot ask, and then the packages", async () => {
  const { notes, course } = notesWith({
    "a.mdx": 'import Chart from "chart";\n\nText.\n\n<Chart />',
  });
  expect(await runCommand(notes, course, {})).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/add --allow-code .*\n {2}a\.mdx:5 {2}<Chart>/),
  });
  expect(await runCommand(notes, course, { allowCode: true })).toMatchObject({
    status: 0,
    stdout: expect.stringContaining("  npm install --ignore-scripts chart\n  npm run dev"),
  });
});
