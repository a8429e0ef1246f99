import { spawnSync } from "node:child_process";
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  symlinkSync,
} from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { root as platform } from "../../launcher/root.mjs";
import { checkPlan } from "./check";
import { chooseFolders } from "./folders";
import { importNotes, type Imported } from "./import-notes";
import { describeOutline, listFindings } from "./report";
import {
  notesWith,
  pages,
  picture,
  runCommand,
  skippedIn,
  titlesIn,
  unconvertedIn,
} from "./testing";

const statesIn = ({ modules }: Imported) =>
  modules.flatMap(({ lessons }) => lessons.map(({ state }) => state));

describe("structure", () => {
  it("makes modules of folders, and lessons of files", async () => {
    const { run, outline, read } = notesWith({
      "README.md": "# Systems\n\nWelcome.",
      "10-disks/etcd.markdown": "The id is a built-in one.",
      "2-basics/10 locks.MD": "Text.",
      "2-basics/2 threads.mdx": "Text.",
      "2-basics/index.md": "Text.",
      "2-basics/bundle/index.md": "Text.",
      "2-basics/more/a.md": "---\nweight: 2\n---\nText.",
      "2-basics/more/b.md": "+++\nweight = 1\n+++\nText.",
    });
    await run();
    expect(outline()).toEqual([
      "notes (Notes): notes",
      "basics (Basics): basics threads locks bundle",
      "more (Basics / More): b a",
      "disks (Disks): disks-etcd",
    ]);
    expect(read("course.yaml")).toContain("languages:\n  - en");
  });

  it("takes a title from the front matter, the heading or the name, and keeps the rest as typed", async () => {
    const { run, read } = notesWith({
      "a.md": "---\ntitle: 1.30\ntags: [x]\ndescription: About it\nlayout: post\n---\nText  \n",
      "b.md": "# Clocks\r\n\r\nCafe\u0301\r\n",
      "Two phases.md": "## Prepare\n\n## Commit\n",
    });
    await run();
    expect(read("notes/a/en.md")).toBe(
      '---\ntitle: "1.30"\nsummary: About it\nmarkdown: github\n---\nText  \n',
    );
    expect(read("notes/b/en.md")).toBe(
      "---\r\nmarkdown: github\r\n---\r\n# Clocks\r\n\r\nCafe\u0301\r\n",
    );
    expect(read("notes/two-phases/en.md")).toBe(
      "---\ntitle: Two phases\nmarkdown: github\n---\n## Prepare\n\n## Commit\n",
    );
  });

  it("detects Chinese, in GBK and UTF-16 too", async () => {
    const { run, body } = notesWith({
      "a.md": Buffer.from("2320bdf8b3cc", "hex"),
      "b.md": Buffer.from("\uFEFF# 线程", "utf16le"),
    });
    expect((await run()).unconverted).toMatchObject([{ kind: "encoding", detail: "GB18030" }]);
    expect([body("a", "zh"), body("b", "zh")]).toEqual(["# 进程", "# 线程"]);
  });

  it("does not take Japanese for Chinese, and says so", async () => {
    const japanese = "# 分散処理\n\n時計は少しずつ遅れる。";
    const { run, body } = notesWith({ "a.md": japanese });
    expect(await run()).toMatchObject({ language: "en", omitted: [{ kind: "language" }] });
    expect(body("a")).toBe(japanese);
    const translated = await notesWith({ "a.md": japanese, "a.en.md": "# Clocks\n\nText." }).run();
    expect([titlesIn(translated), skippedIn(translated)]).toEqual([
      ["Notes: Clocks"],
      ["a.md language"],
    ]);
    const quoting = await notesWith({ "a.md": "# 助词\n\n日语里的助词「は」用来提示主题。" }).run();
    expect(quoting).toMatchObject({ language: "zh", omitted: [] });
  });

  it("skips and lists what is not meant for readers", async () => {
    const { run, outline, notes } = notesWith({
      "a.md": "Text.",
      "draft.md": "---\ntitle: broken: yaml\ndraft: true\n---\nText.",
      "jekyll.md": "---\npublished: false\n---\nText.",
      "empty.md": "\n",
      "_partial.mdx": "Text.",
      ".trash/old.md": "Text.",
      "node_modules/x/README.md": "Text.",
      "../../elsewhere/diary.md": "Text.",
      "../.exams/final.md": "Text.",
    });
    symlinkSync(path.join(notes, "../../elsewhere"), path.join(notes, "out"), "junction");
    symlinkSync(notes, path.join(notes, "loop"), "junction");
    symlinkSync(path.join(notes, "../.exams"), path.join(notes, "exams"), "junction");
    expect(skippedIn(await run())).toEqual([
      ...[".trash hidden", "_partial.mdx support", "draft.md draft", "empty.md empty"],
      ...["exams draft", "jekyll.md draft", "loop link", "node_modules hidden", "out link"],
    ]);
    expect(outline()).toEqual(["notes (Notes): a"]);
  });

  it("refuses a course that would change the notes or the built-in course", async () => {
    const { notes, course } = notesWith({ "a.md": "Text.", "../../course/content/old/a.md": "" });
    expect(() => chooseFolders(notes, ".", undefined)).toThrow("holds the notes");
    expect(() => chooseFolders(course, "content/old", undefined)).toThrow("Move the notes");
    expect(() => chooseFolders(platform, notes, undefined)).toThrow("a folder of its own");
    expect(() => chooseFolders(course, "content/old", notes)).toThrow("one folder at a time");
    const linked = path.join(course, "linked");
    mkdirSync(linked);
    symlinkSync(notes, path.join(linked, "content"), "junction");
    expect(() => chooseFolders(linked, notes, undefined)).toThrow("Move the notes");
  });
});

describe("other tools' settings", () => {
  it.each([
    '{\n  "title": "Locks",\n  "params": { "a": "}" },\n  "draft": DRAFT\n}',
    '{ "title": "Locks", "draft": DRAFT }',
    ';;;\n"title": "Locks",\n"draft": DRAFT\n;;;',
    '"title": "Locks",\n"draft": DRAFT\n;;;',
    "title: Locks\ntags:\n- a\ndraft: DRAFT\n---",
  ])("reads the front matter %j", async (head) => {
    const note = (draft: string) => `${head.replace("DRAFT", draft)}\nText.`;
    const { run, read } = notesWith({ "a.md": note("false"), "b.md": note("true") });
    expect(skippedIn(await run())).toEqual(["b.md draft"]);
    expect(read("notes/a/en.md")).toMatch(/^---\ntitle: Locks\nmarkdown: github\n---\nText\.$/);
  });

  it.each([
    "Part 1: Locks\n---\nText.",
    '{ "kind": "Pod" }\n\nText.',
    "date: May 3\n\n## Goals\n\n- one\n\n---\n\nText.",
  ])("keeps the text %j", async (text) => {
    const { run, read } = notesWith({ "a.md": text });
    await run();
    expect(read("notes/a/en.md")).toContain(text);
  });

  it.each([
    [true, "a\nb", { ".obsidian/app.json": "{}" }],
    [true, "a\n![[b.svg]]", { "b.svg": picture }],
    [false, "a\n![[b.svg]]", { ".obsidian/app.json": '{ "strictLineBreaks": true }' }],
    [false, "a\n\nb", { ".obsidian/app.json": "{}" }],
    [false, "a\nb", {}],
  ])("asks for Obsidian's line breaks (%s) in %j with %j", async (isAsked, text, files) => {
    const { run, read } = notesWith({ "a.md": text, ...files });
    await run();
    expect(read("notes/a/en.md").includes("---\n<!-- breaks: true -->\na")).toBe(isAsked);
  });
});

describe("links", () => {
  const others = {
    "b/02-进程 管理.md": "# 进程\n\n## 调度 策略\n\n## Fair Share {#fair}",
    "b/Cafe\u0301.md": "Text.",
    "b/img/图 1.svg": picture,
    "b/paper.pdf": "%PDF",
    "b/demo.mp4": "\0",
    "a/quiz.yaml": "kind: Quiz",
    "a/.env": "",
    "a/key.pdf": "",
    "private/x.pdf": "",
    "../.gitignore": "key.*",
    "../../far.pdf": "",
    "b/draft.md": "---\ndraft: true\n---\nText.",
    "../static/img/logo.svg": picture,
    "../shared/x.svg": picture,
    "../../far.svg": picture,
  };
  async function convert(lines: readonly string[]) {
    const { run, read, course } = notesWith({
      ...others,
      "a/from.md": ["# From", ...lines].join("\n\n"),
    });
    const imported = await run(".", { from: "obsidian", check: checkPlan });
    const files = readdirSync(path.join(course, "content/a/from")).sort();
    return { imported, files, lines: read("a/from/en.md").split("\n\n").slice(1) };
  }

  it("keeps every kind of link and image working", async () => {
    const to = "lesson:jin-cheng-guan-li";
    const cases = [
      ["[x](../b/02-%E8%BF%9B%E7%A8%8B%20%E7%AE%A1%E7%90%86.md#fair)", `[x](${to}#fair)`],
      ['[x](<../b/02-进程 管理.md> "title")', `[x](${to} "title")`],
      ["[x](../b/02-进程 管理.md#调度-策略)", `[x](${to}#调度-策略)`],
      ["[x](/notes/b/进程-管理/)", `[x](${to})`],
      ["[x](../B/café)", "[x](lesson:cafe)"],
      ["[x](..\\b\\Café.html)", "[x](lesson:cafe)"],
      ["[x](../b/)", `[x](${to})`],
      ["[x][1] ![y][2]", "[x][1] ![y][2]"],
      ["[1]: /b/Café.md\n[2]: ../../shared/x.svg", "[1]: lesson:cafe\n[2]: x.svg"],
      [
        '<a href="../b/Café.md"><img src="/img/logo.svg" alt="x"></a>',
        '<a href="lesson:cafe"><img src="logo.svg" alt="x"></a>',
      ],
      ["[[02-进程 管理#Fair Share|share]] [[café]]", `[share](${to}#fair) [café](lesson:cafe)`],
      ["[[Café]][[Café]]", "[Café](lesson:cafe)[Café](lesson:cafe)"],
      ["| a |\n|---|\n| [[Café\\|x]] |", "| a |\n|---|\n| [x](lesson:cafe) |"],
      [
        "![x](/img/logo.svg#only-light)![x](dark.svg#only-dark)",
        "![x](logo.svg#only-light)![x](dark.svg#only-dark)",
      ],
      ["[x](../b/paper.pdf#page=2) [y](quiz.yaml)", "[x](paper.pdf#page=2) [y](quiz-2.yaml)"],
      ['<video src="../b/demo.mp4"></video>', '<video src="demo.mp4"></video>'],
      ["![[图 1.svg|figure|40]]", "![figure](图-1.svg){width=40}"],
      ["> [!note]\n> ![x](../b/img/图 1.svg)", "> [!note]\n> ![x](图-1.svg)"],
      ["`[[Café]]` [x](https://example.com/a.md)", "`[[Café]]` [x](https://example.com/a.md)"],
      ["```md\n[x](../b/Café.md)\n```", "```md\n[x](../b/Café.md)\n```"],
    ] as const;
    const { lines, files, imported } = await convert(cases.map(([written]) => written));
    expect(lines).toEqual(cases.map(([, converted]) => converted));
    expect(files).toEqual([
      "demo.mp4",
      "en.md",
      "logo.svg",
      "paper.pdf",
      "quiz-2.yaml",
      "x.svg",
      "图-1.svg",
    ]);
    expect(imported.unconverted).toEqual([]);
    expect(imported.issues).toEqual([]);
  });

  it("reports a link to an outer folder that would lead back to the same lesson", async () => {
    const { unconverted } = await notesWith({ "a/b.md": "[Home](../)" }).run();
    expect(unconverted.map(({ kind }) => kind)).toEqual(["link-not-imported"]);
  });

  it("copies nothing that is private or far away, and says what does not work", async () => {
    const { files, imported } = await convert([
      "%% ![[x.svg]] %% <!-- ![](../../shared/x.svg) -->",
      "![x](../../../far.svg) ![x](gone.png)",
      "[[draft]] [[Nowhere]] [[Café#nothing]] ![[Café]]",
      "[a](.env) [b](key.pdf) [c](../private/x.pdf) [d](../../../far.pdf)",
    ]);
    expect(files).toEqual(["en.md"]);
    expect(unconvertedIn(imported)).toEqual([
      ...["5 file-outside", "5 file-missing", "7 link-not-imported"],
      ...["7 link-missing", "7 anchor", "7 embed"],
      ...["9 file-private", "9 file-private", "9 file-private", "9 file-outside"],
    ]);
  });
});

describe("translations", () => {
  const en = "# Clocks\n\nClocks drift.\n\n![](a.svg)";
  const zh = "# 时钟\n\n## 偏差\n\n时钟会有偏差。\n\n![](a.svg)";

  it.each([
    ["clocks.en.md", "clocks.md"],
    ["clocks.md", "clocks_zh-CN.md"],
    ["README.md", "README-cn.md"],
    ["en/time/clocks.md", "zh/time/clocks.md"],
    ["docs/clocks.md", "docs-zh/clocks.md"],
    ["clocks.md", "translations/zh-cn/clocks.md"],
    ["en/01-clocks.md", "中文/01-时钟.md"],
  ])("pairs %s with %s", async (english, chinese) => {
    const { run, body, read } = notesWith({ [english]: en, [chinese]: zh });
    const lessons = (await run()).modules.flatMap((module) => module.lessons);
    expect(lessons).toHaveLength(1);
    expect([body(lessons[0]!.id), body(lessons[0]!.id, "zh")]).toEqual([en, zh]);
    expect(read("course.yaml")).toMatch(/^languages:\n  - (en\n  - zh|zh\n  - en)/);
  });

  it("pairs a folder with the one that was imported before, and keeps each one's images", async () => {
    const other = picture.replace("8", "9");
    const { run, read, outline } = notesWith({
      "en/time/clocks.md": en,
      "en/time/a.svg": picture,
      "zh/time/clocks.md": zh,
      "zh/time/a.svg": other,
    });
    await run("en");
    expect(await run("zh", { check: checkPlan })).toMatchObject({
      addedLanguage: "zh",
      issues: [],
    });
    expect(statesIn(await run("en"))).toEqual(["unchanged"]);
    expect(statesIn(await run())).toEqual(["unchanged"]);
    expect(outline()).toEqual(["time (Time): clocks"]);
    expect(read("time/clocks/zh.md")).toContain("![](a-2.svg)");
    expect([read("time/clocks/a.svg"), read("time/clocks/a-2.svg")]).toEqual([picture, other]);
  });

  it("skips other languages, and takes no subject for a language", async () => {
    const imported = await notesWith(
      pages("a.md", "a.ja.md", "es/shards.md", "es/README.md", "README.md", "mirrors-cn.md"),
    ).run();
    expect(skippedIn(imported)).toEqual(["a.ja.md language"]);
    expect(titlesIn(imported)).toEqual(["Notes: README, a, mirrors-cn", "Es: README, shards"]);
  });
});

describe("the report", () => {
  it("has the outline, and each problem once, at the line of the original", async () => {
    const { run, notes } = notesWith({
      "SUMMARY.md": "## Time\n\n- [Clocks](a.md)",
      "a.md":
        "---\ntags: [x]\ndate: 2020\nlayout: post\n---\nText.\n\n[x](gone.md)\n\n[y](gone.md)\n\n<script>x</script>",
    });
    const imported = await run(".", { check: checkPlan });
    expect(describeOutline(imported, "en")).toMatch(
      /^Tool: Markdown.*\nOrder: from SUMMARY.md.\n\nTime\n  Clocks  \(a\)$/,
    );
    expect(listFindings(imported, notes, "en", 10).match(/^ {2}.*/gm)).toEqual([
      "  a.md:8  gone.md  (2 times)",
      expect.stringContaining("  a.md:12  <script>"),
    ]);
    expect(listFindings(imported, notes, "en")).toContain("a.md:10  gone.md");
  });

  it.each([
    ["a.md", 'Text.\n\n<p style="color: red">Late</p>', '3 style style="color: red"'],
    ["a.mdx", '<style>{`.own {}`}</style>\n\n<p className="own row">a</p>', "3 style row"],
    ["a.md", "Text.\n\n```js ins={2} title=a\na\n```", "3 code-option ins={2}"],
    ["a.mdx", "Text.\n\n<DocCardList />", "3 navigation <DocCardList />"],
    ["a.md", "---\nhero: { tagline: Hi }\n---\nText.", "2 field hero"],
    [
      "a.mdx",
      "export const V = ({ id }) => <iframe src={id} />;\n\n<V />",
      "1 remote-content <iframe",
    ],
    ["a.mdx", 'import P from "react-player";\n\n<P />', "1 remote-content react-player"],
  ])("names what %s loses of %j", async (file, text, finding) => {
    const { unconverted } = await notesWith({ [file]: text }).run(".", {
      allowCode: async () => true,
    });
    expect(unconverted.map(({ line, kind, detail }) => `${line} ${kind} ${detail}`)).toEqual([
      finding,
    ]);
  });

  it("counts a page that only lacks a translation as intact", async () => {
    const { run, notes } = notesWith({
      ...pages("a.md", "b.md"),
      "a.zh.md": "# 时钟\n\n时钟会漂移。",
    });
    const report = listFindings(await run(".", { check: checkPlan }), notes, "en");
    expect(report).toContain("3 of 3 pages are intact");
    expect(report).toContain("translation-missing");
  });

  it("counts a shortcode as one problem, whatever its arguments", async () => {
    const { run, notes } = notesWith({
      "hugo.toml": "",
      "content/a.md": "{{< quiz id=1 >}}\n\n{{< quiz id=2 >}}",
    });
    const imported = await run(".", { check: checkPlan });
    expect(listFindings(imported, notes, "en", 10).match(/^ {2}.*/gm)).toEqual([
      expect.stringMatching(/quiz id=1.*\(2 times\)$/),
    ]);
  });

  it("is the same in a dry run, which writes nothing", async () => {
    const { run, course } = notesWith({ "a.md": "[x](gone.md) <script>x</script>" });
    const planned = await run(".", { dryRun: true, check: checkPlan });
    expect(existsSync(course)).toBe(false);
    expect(planned).toEqual(await run(".", { check: checkPlan }));
  });

  it("names a note with an error, whose lesson is left out or stays as it was", async () => {
    const { run, write, body, outline } = notesWith({ "a.md": "See [b](b.md).", "c.md": "Good." });
    await run();
    write({ "b.md": "Text.\n\n<Callout>", "c.md": "[x](lesson:nothing)" });
    const imported = await run(".", { check: checkPlan });
    expect(skippedIn(imported)).toEqual(["b.md invalid", "c.md invalid"]);
    expect(imported.skipped[0]?.detail).toMatch(/^3: .*Callout/);
    expect([outline(), body("a"), body("c")]).toEqual([
      ["notes (Notes): a c"],
      "See [b](b.md).",
      "Good.",
    ]);
  });

  it("has no error for pasted output, or for Windows-1252", async () => {
    const { run, body } = notesWith({
      "a.md": "It isn’t text.\n\n```\nk8s\uFFFDv1 \x1b[32mok\x1b[0m\n```",
      "b.md": Buffer.from("It\x92s \x805.", "latin1"),
    });
    const imported = await run(".", { check: checkPlan });
    expect([imported.skipped, unconvertedIn(imported)]).toEqual([[], ["1 encoding"]]);
    expect([body("a").split("\n")[0], body("b")]).toEqual(["It isn’t text.", "It’s €5."]);
  });
});

describe("importing again", () => {
  const first = {
    "os/1 a.md": "A.",
    "os/3 c.md": "C.",
    "os/4 d.md": "D ![[x.svg]]",
    "x.svg": picture,
    ".obsidian/app.json": "{}",
  };

  it("adds and updates lessons, and keeps ids and the author's edits", async () => {
    const { run, write, read, outline, course } = notesWith(first);
    await run();
    appendFileSync(path.join(course, "content/os/a/en.md"), " Edited.");
    write({ "os/1 a.md": "New A.", "os/2 c.md": "Another C.", "os/4 d.md": "New D." });
    const again = await run();
    expect(outline()).toEqual(["os (Os): a os-c c d"]);
    expect(statesIn(again)).toEqual(["unchanged", "new", "unchanged", "updated"]);
    expect(skippedIn(again)).toEqual([".obsidian hidden", "1 a.md edited"]);
    expect(read("os/a/en.md")).toContain("A. Edited.");
    expect(readdirSync(path.join(course, "content/os/d"))).toEqual(["en.md"]);
  });

  it("keeps an image that only the author's translation still shows", async () => {
    const { run, write, read } = notesWith(first);
    await run();
    write({ "../../course/content/os/d/zh.md": "# 图\n\n![](x.svg)", "os/4 d.md": "New D." });
    await run();
    expect(read("os/d/x.svg")).toBe(picture);
  });

  it("leaves out a removed lesson, and names a note that has become private", async () => {
    const { run, write, read, outline } = notesWith(first);
    await run();
    write({
      "../../course/content/course.yaml": read("course.yaml").replace(/ +- id: c\n/, ""),
      "os/1 a.md": "---\nprivate: true\n---\nA.",
    });
    expect(skippedIn(await run())).toEqual([
      ".obsidian hidden",
      "1 a.md draft",
      "1 a.md withdrawn",
      "3 c.md removed",
    ]);
    expect(outline()).toEqual(["os (Os): a d"]);
  });

  it("recognizes notes that have moved, and a single one of them", async () => {
    const { run, outline, notes, course } = notesWith(first);
    await run("os/3 c.md");
    renameSync(notes, `${notes}-moved`);
    await importNotes(`${notes}-moved`, course);
    expect(outline()).toEqual(["c (Os): a c d"]);
  });

  it("does not import a course that is among the notes", async () => {
    const { notes } = notesWith(first);
    const run = () => importNotes(notes, path.join(notes, "course"));
    await run();
    expect(statesIn(await run())).toEqual(Array(3).fill("unchanged"));
  });

  it("finishes after a failure", async () => {
    const { run, outline, course } = notesWith(first);
    const obstacle = path.join(course, "content/.importing");
    mkdirSync(obstacle, { recursive: true });
    await expect(run()).rejects.toThrow();
    rmSync(obstacle, { recursive: true });
    const file = path.join(course, "content/os");
    appendFileSync(file, "");
    await expect(run()).rejects.toThrow();
    rmSync(file);
    expect(statesIn(await run())).toEqual(Array(3).fill("new"));
    expect(outline()).toEqual(["os (Os): a c d"]);
  });
});

it("goes on after a note with an error, and exits with 1 if the course has one or nothing is left", async () => {
  const { notes, course, write } = notesWith({ "a.md": "[x](lesson:nothing)", "b.md": "Text." });
  const flags = { from: "vuepress", language: "en" } as const;
  expect(await runCommand(notes, course, flags)).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^Tool: VitePress[^]*Left out 1 note/),
  });
  expect(await runCommand(path.join(notes, "a.md"), course, flags)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining("because of the errors above"),
  });

  write({ "../../course/content/notes/b/quiz.yaml": "questions: 1" });
  const command = ["scripts/reconcile.mjs", "import", "--from", "vuepress", notes, course];
  expect(spawnSync(process.execPath, command, { cwd: platform, encoding: "utf8" })).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/^Tool: VitePress[^]*Fix the 1 error above/),
  });
});
