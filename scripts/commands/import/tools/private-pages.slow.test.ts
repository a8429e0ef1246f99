import { existsSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { notesWith, picture, skippedIn, titlesIn, type Files } from "../testing";
import { docs, nextra, page, secret, starlight } from "./testing";

const withFields = (fields: string) => `---\n${fields}\n---\n${secret}`;

it.each<[string, string, Files]>([
  ["x/exam.md", "", { ".gitignore": "exam.*" }],
  ["docs/x/exam.md", "docs/", { "mkdocs.yml": "exclude_docs: |\n  x/" }],
  ["docs/x/exam.md", "docs/", { "mkdocs.yml": "draft_docs: exam.*" }],
  ["docs/x/exam.md", "docs/", { "mkdocs.yml": "plugins:\n  - exclude:\n      glob: ['*exam*']" }],
  ["exam.md", "docs/", { "mkdocs.yml": "" }],
  ["docs/_x/exam.md", "docs/", { "docusaurus.config.js": "" }],
  [
    "docs/exam.md",
    "docs/",
    {
      "docusaurus.config.js":
        'export default { presets: [["classic", { docs: { exclude: ["exam.md"] } }]] };',
    },
  ],
  [
    "src/exam.md",
    "src/",
    { "book.toml": "", "src/SUMMARY.md": "- [a](a.md)\n<!-- - [Exam](exam.md) -->" },
  ],
  ["x/exam.md", "", { ".vitepress/config.js": 'export default { srcExclude: ["**/exam.md"] };' }],
  ["x/exam.md", "", { ".vuepress/config.js": 'module.exports = { patterns: ["**/*.md", "!x"] };' }],
  ["content/x/exam.md", "content/", { "hugo.toml": "ignoreFiles = ['content/x/.*']" }],
  [
    "content/x/exam.md",
    "content/",
    { "hugo.toml": "", "content/x/_index.md": "---\ncascade:\n  draft: true\n---" },
  ],
  [
    "content/exam.md",
    "content/",
    { "hugo.toml": "", "content/exam.md": `---\npublishDate: 2999-01-01\n---\n${secret}` },
  ],
  [
    "content/exam.md",
    "content/",
    { "hugo.toml": "", "content/exam.md": `---\nbuild: { render: never }\n---\n${secret}` },
  ],
  ["content/a.zh.md", "content/", { "hugo.yaml": "disableLanguages: [zh]" }],
  ["content/a.zh.md", "content/", { "hugo.yaml": "languages: { en: {}, zh: { disabled: true } }" }],
  [
    "docs/a.zh.md",
    "docs/",
    { "mkdocs.yml": "plugins: [i18n: { languages: [{ locale: zh, build: false }] }]" },
  ],
  [
    "i18n/zh/docusaurus-plugin-content-docs/current/a.md",
    "docs/",
    { "docusaurus.config.js": 'export default { i18n: { locales: ["en"] } };' },
  ],
  ["exam.md", "", { "../.gitignore": "notes/exam.md", ".obsidian/app.json": "{}" }],
  ["x/exam.md", "", { "_config.yml": "exclude: [x]" }],
  ["_x/exam.md", "", { "_config.yml": "collections: [x]" }],
  ["_posts/2999-01-01-exam.md", "", { "_config.yml": "" }],
  [
    "x/exam.md",
    "",
    { "_config.yml": "defaults:\n  - scope: { path: x }\n    values: { published: false }" },
  ],
  ["x/exam.md", "", { ".obsidian/publish.json": '{ "excluded": ["x"] }' }],
  ["x/exam.md", "", { ".obsidian/daily-notes.json": '{ "folder": "x" }' }],
  ["x/exam.md", "", { ".obsidian/app.json": '{ "userIgnoreFilters": ["X/"] }' }],
  ["x/exam.md", "", { ".obsidian/app.json": '{ "userIgnoreFilters": ["/(/", "/ex.m/"] }' }],
  ["pages/_x/exam.md", "pages/", { "next.config.mjs": "" }],
  [
    "pages/exam.md",
    "pages/",
    {
      "next.config.mjs": 'export default { pageExtensions: ["a.md"] };',
      "pages/a.md": "",
      "pages/a.a.md": "# a\n\n[x](exam.md)",
    },
  ],
  ["app/_x/page.mdx", "pages/", { "next.config.mjs": "" }],
  ["app/x/exam.mdx", "pages/", nextra],
  ["pages/exam.md", "pages/", { ...nextra, "pages/exam.md": withFields("display: hidden") }],
  [
    "pages/x/exam.md",
    "pages/",
    { ...nextra, "pages/_meta.js": 'export default { x: { display: "hidden" } };' },
  ],
  [
    "pages/exam-cn.md",
    "pages/",
    { ...nextra, "pages/_meta.js": 'export default { "exam-cn": { display: "hidden" } };' },
  ],
  [
    "pages/exam.md",
    "pages/",
    {
      ...nextra,
      "pages/_meta.js": 'export default { "*": { display: "hidden" }, a: { display: "normal" } };',
    },
  ],
  [
    "app/(g)/x/page.mdx",
    "content/",
    { ...nextra, "app/_meta.global.ts": 'export default { x: { display: "hidden" } };' },
  ],
  [`${docs}_x/exam.md`, docs, starlight()],
  [
    `${docs}exam.md`,
    docs,
    { ...starlight(), [`${docs}exam.md`]: withFields("sidebar: { hidden: true }") },
  ],
  [`${docs}x/exam.md`, docs, { ...starlight(), [`${docs}x/_meta.yml`]: "hidden: true" }],
  [
    "docs/exam.md",
    "docs/",
    { "docusaurus.config.js": "", "docs/exam.md": withFields("sidebar_class_name: hidden") },
  ],
  [
    "docs/x/exam.md",
    "docs/",
    { "docusaurus.config.js": "", "docs/x/_category_.yml": "className: hidden" },
  ],
  [
    "docs/exam.md",
    "docs/",
    {
      "docusaurus.config.js": "",
      "sidebars.js":
        'export default { s: ["a", { type: "doc", id: "exam", className: "hidden" }] };',
    },
  ],
  [
    "next/exam.md",
    "docs/",
    {
      "docusaurus.config.js":
        'export default { presets: [["classic", {}]], plugins: [["content-docs", { id: "n", path: "next", includeCurrentVersion: false }]] };',
    },
  ],
  ["docs/exam.md", "docs/", { "mkdocs.yml": "not_in_nav: /exam.md" }],
  ["docs/exam.md", "docs/", { "mkdocs.yml": "plugins: [exclude: { regex: ['ex.m'] }]" }],
  ["docs/x/exam.md", "docs/", { "mkdocs.yml": "", "docs/.nav.yml": "ignore: exam.*" }],
  ["docs/x/exam.md", "docs/", { "mkdocs.yml": "", "docs/x/.pages": "hide: true" }],
  ["docs/x/exam.md", "docs/", { "mkdocs.yml": "", "docs/x/.meta.yml": "draft: true" }],
  [
    "docs/exam.md",
    "docs/",
    { "mkdocs.yml": "plugins: [encryptcontent]", "docs/exam.md": withFields("level: staff") },
  ],
  [
    "exam.md",
    "",
    { "book.json": "{}", "SUMMARY.md": "* [a](a.md)\n* [x](exam.md)", ".bookignore": "exam.md" },
  ],
  [
    "exam.md",
    "",
    {
      "book.json": "{}",
      "SUMMARY.md": "* [a](a.md)\n* [p](p.md)\n  * [x](exam.md)",
      "p.md": page("hidden: true"),
    },
  ],
  ["x/exam.md", "", { ".vuepress/config.js": 'module.exports = { patterns: ["*.md"] };' }],
  [
    "x/exam.md",
    "",
    {
      ".vuepress/config.js":
        'export default { theme: hopeTheme({ encrypt: { config: { "/x/": ["1"] } } }) };',
    },
  ],
  ["exam.md", "", { ".vuepress/config.js": "", "exam.md": withFields("index: false") }],
  [
    "content/exam.md",
    "content/",
    { "hugo.toml": "", "content/exam.md": withFields("build: { list: never }") },
  ],
  [
    "content/exam.md",
    "content/",
    { "hugo.toml": "", "content/exam.md": withFields("params: { toc_hide: true }") },
  ],
  [
    "content/x/exam.md",
    "content/",
    { "hugo.toml": "", "content/x/_index.md": page("bookHidden: true") },
  ],
  [
    "content/x/exam.en.md",
    "content/",
    { "hugo.toml": "", "content/x/_index.en.md": page("draft: true") },
  ],
  ["exam.md", "", { "_config.yml": "", "exam.md": withFields("nav_exclude: true") }],
  [
    "x/exam.md",
    "",
    {
      "_config.yml":
        "include: [x]\ndefaults: [{ scope: { path: x }, values: { published: false } }]",
    },
  ],
  [
    "exam.md",
    "",
    {
      "_config.yml": "",
      "staff.md": page("title: Staff\nnav_exclude: true"),
      "keys.md": page("title: Keys\nparent: Staff"),
      "exam.md": withFields("parent: Keys"),
    },
  ],
  [
    "docs/01-x/exam.md",
    "docs/",
    {
      "docusaurus.config.js": "",
      "sidebars.js":
        'export default { s: ["a", { type: "category", className: "hidden", items: [{ type: "autogenerated", dirName: "01-x" }] }] };',
    },
  ],
  [
    "exam.md",
    "",
    {
      ".obsidian/app.json": "{}",
      "exam.md": withFields("share: false"),
      "a.md": "# a\n\n![[exam]]",
    },
  ],
  [
    "src/x/README.md",
    "content/",
    { "next.config.js": "", "src/x/a.ts": "", "content/a.md": "# a", "pages/_x.mdx": "" },
  ],
  ["_posts/_old/2020-01-01-exam.md", "", { "_config.yml": "" }],
  [
    "exam.md",
    "",
    { ".obsidian/app.json": "{}", "a.md": "---\ndg-publish: true\n---\n# a\n\n![[exam]]" },
  ],
])("does not publish %s, even if %sa.md links to it, with %j", async (file, folder, settings) => {
  const { run, everything } = notesWith({
    [file]: secret,
    [`${folder}a.md`]: `# a\n\n[x](<${path.posix.relative(folder, file)}>)`,
    ...settings,
  });
  const imported = await run();
  expect(titlesIn(imported)).toEqual([expect.stringMatching(/^\w+: a$/)]);
  expect(skippedIn(imported).join()).toContain(file.split("/").at(-1));
  expect(everything()).not.toContain("heliotrope");
});

it.each<Files>([
  { ".obsidian/app.json": "{}", "a.md": page("publish: true") },
  {
    "book.json": "{}",
    "SUMMARY.md": "* [p](p.md)\n  * [x](x/exam.md)",
    "p.md": page("hidden: true"),
  },
  { "_config.yml": "", "p.md": page("title: Staff\nnav_exclude: true") },
])("applies a rule that only pages outside the named folder show, with %j", async (files) => {
  const { run } = notesWith({ "x/exam.md": withFields("parent: Staff"), ...files });
  expect(skippedIn(await run("x")).join()).toContain("exam.md hidden-page");
});

it("imports a hidden page if it is named, and lets other pages include it", async () => {
  const { run, body } = notesWith({
    "hugo.toml": "",
    "content/a.md": '{{% include "b.md" %}}',
    "content/b.md": "---\nbookHidden: true\n---\nShared.",
  });
  expect([skippedIn(await run()), body("a")]).toEqual([["b.md hidden-page"], "Shared."]);
  expect(titlesIn(await run("content/b.md"))).toEqual(["Notes: B"]);
});

it.each<Files>([
  { "_config.yml": "defaults: [{ values: { share: false } }]", "a.md": page("title: a") },
  {
    "hugo.toml": "buildFuture = true",
    "content/a.md": page("title: a; date: 2999-01-01; share: false"),
  },
  {
    "docusaurus.config.js": "",
    "docs/a.md": page("title: a; sidebar_class_name: overflow-hidden"),
  },
])("imports a page that its site publishes, with %j", async (files) => {
  expect(titlesIn(await notesWith(files).run())).toEqual([expect.stringMatching(/: a$/)]);
});

it("includes exactly the left-out pages that the author names", async () => {
  const { run, notes, everything } = notesWith({
    "mkdocs.yml": "nav: [a.md]\nexclude_docs: c.md",
    "docs/a.md": "# a",
    "docs/b.md": page("title: b; draft: true"),
    "docs/c.md": "# c",
    "docs/drafts/d.md": "# d",
    "docs/drafts/exam.md": secret,
  });
  const inDocs = (...names: string[]) => names.map((name) => path.join(notes, "docs", name));

  const { modules } = await run(".", { include: inDocs("b.md", "c.md", "drafts/d.md") });

  const titles = modules.flatMap(({ lessons }) => lessons.map(({ title }) => title));
  expect(titles).toEqual(["a", "b", "c", "d"]);
  expect(everything()).not.toContain("heliotrope");
  await expect(run(".", { include: inDocs("e.md") })).rejects.toThrow("e.md is not one");
});

it("imports a vault's daily notes if they are named, and images from an excluded folder", async () => {
  const { run, body } = notesWith({
    ".obsidian/daily-notes.json": '{ "folder": "Log" }',
    ".obsidian/app.json": '{ "userIgnoreFilters": ["Files/", "Log/"] }',
    "Log/week.md": "# Week\n\n![[a.svg]]",
    "Files/a.svg": picture,
  });
  expect(titlesIn(await run("Log"))).toEqual(["Log: Week"]);
  expect(body("week")).toContain("![](a.svg)");
});

it.each<[string, Files]>([
  ["mkdocs.yml", {}],
  ["mkdocs.yml", { "pages/a.md": secret, "pages/b.md": secret }],
  ["base.yml", { "mkdocs.yml": "INHERIT: base.yml" }],
  ["docs/x/.pages", { "mkdocs.yml": "" }],
  ["docs/x/.meta.yml", { "mkdocs.yml": "" }],
  ["docs/x/_category_.json", { "docusaurus.config.js": "" }],
  [`${docs}_meta.yml`, { ...starlight(), [`${docs}a.md`]: secret, [`${docs}b.md`]: secret }],
  ["hugo.toml", { "content/exam.md": secret }],
  ["_config.yml", {}],
  [".obsidian/publish.json", {}],
])("imports nothing if %s is invalid, because it may hide pages (%#)", async (file, others) => {
  const exam: Files = "pages/a.md" in others ? {} : { "docs/x/exam.md": secret };
  const { run, course } = notesWith({ ...others, ...exam, [file]: "{ [" });
  await expect(run()).rejects.toThrow(`${path.basename(file)}:1: `);
  expect(existsSync(course)).toBe(false);
});
