import { spawnSync } from "node:child_process";
import { appendFileSync, mkdirSync, readdirSync, renameSync, rmSync, symlinkSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { root as platform } from "../../launcher/root.mjs";
import { checkImported } from "./check";
import { chooseFolders } from "./folders";
import { importNotes } from "./import-notes";
import { listFindings } from "./report";
import { notesWith, picture, skippedIn } from "./testing";

describe("structure", () => {
  it("makes modules of folders, and lessons of files", () => {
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
    run();
    expect(outline()).toEqual([
      "notes (Notes): notes",
      "basics (Basics): basics threads locks bundle",
      "more (Basics / More): b a",
      "disks (Disks): disks-etcd",
    ]);
    expect(read("course.yaml")).toContain("languages:\n  - en");
  });

  it("takes a title from the front matter, the heading or the name, and keeps the rest as typed", () => {
    const { run, read } = notesWith({
      "a.md": "---\ntitle: 1.30\ntags: [x]\ndescription: About it\nlayout: post\n---\nText  \n",
      "b.md": "# Clocks\r\n\r\nCafe\u0301\r\n",
      "Two phases.md": "## Prepare\n\n## Commit\n",
    });
    run();
    expect(read("notes/a/en.md")).toBe('---\ntitle: "1.30"\nsummary: About it\n---\n\n\nText  \n');
    expect(read("notes/b/en.md")).toBe("# Clocks\r\n\r\nCafe\u0301\r\n");
    expect(read("notes/two-phases/en.md")).toBe(
      "---\ntitle: Two phases\n---\n## Prepare\n\n## Commit\n",
    );
  });

  it("detects Chinese, in GBK and UTF-16 too", () => {
    const { run, read } = notesWith({
      "a.md": Buffer.from("2320bdf8b3cc", "hex"),
      "b.md": Buffer.from("\uFEFF# 线程", "utf16le"),
    });
    expect(run().unconverted).toMatchObject([{ kind: "encoding", detail: "GBK" }]);
    expect([read("notes/a/zh.md"), read("notes/b/zh.md")]).toEqual(["# 进程", "# 线程"]);
  });

  it("skips and lists what is not meant for readers", () => {
    const { run, outline, notes } = notesWith({
      "a.md": "Text.",
      "draft.md": "---\ntitle: broken: yaml\ndraft: true\n---\nText.",
      "jekyll.md": "---\npublished: false\n---\nText.",
      "empty.md": "\n",
      "_partial.mdx": "Text.",
      ".trash/old.md": "Text.",
      "node_modules/x/README.md": "Text.",
      "../../elsewhere/diary.md": "Text.",
    });
    symlinkSync(path.join(notes, "../../elsewhere"), path.join(notes, "out"), "junction");
    symlinkSync(notes, path.join(notes, "loop"), "junction");
    expect(skippedIn(run())).toEqual([
      ...[".trash hidden", "_partial.mdx support", "draft.md draft", "empty.md empty"],
      ...["jekyll.md draft", "loop link", "node_modules hidden", "out link"],
    ]);
    expect(outline()).toEqual(["notes (Notes): a"]);
  });

  it("refuses a course that would change the notes or the built-in course", () => {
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
  ])("reads the front matter %j", (head) => {
    const note = (draft: string) => `${head.replace("DRAFT", draft)}\nText.`;
    const { run, read } = notesWith({ "a.md": note("false"), "b.md": note("true") });
    expect(skippedIn(run())).toEqual(["b.md draft"]);
    expect(read("notes/a/en.md")).toMatch(/^---\ntitle: Locks\n---\n+Text\.$/);
  });

  it.each([
    "Part 1: Locks\n---\nText.",
    '{ "kind": "Pod" }\n\nText.',
    "date: May 3\n\n## Goals\n\n- one\n\n---\n\nText.",
  ])("keeps the text %j", (text) => {
    const { run, read } = notesWith({ "a.md": text });
    run();
    expect(read("notes/a/en.md")).toContain(text);
  });

  it.each([
    [true, "a\nb", { ".obsidian/app.json": "{}" }],
    [true, "a\n![[b.svg]]", {}],
    [false, "a\n![[b.svg]]", { ".obsidian/app.json": '{ "strictLineBreaks": true }' }],
    [false, "a\n\nb", { ".obsidian/app.json": "{}" }],
    [false, "a\nb", {}],
  ])("asks for Obsidian's line breaks (%s) in %j with %j", (isAsked, text, files) => {
    const { run, read } = notesWith({ "a.md": text, ...files });
    run();
    expect(read("notes/a/en.md").includes("---\n<!-- breaks: true -->\na")).toBe(isAsked);
  });
});

describe("links", () => {
  const others = {
    "b/02-进程 管理.md": "# 进程\n\n## 调度 策略\n\n## Fair Share {#fair}",
    "b/Cafe\u0301.md": "Text.",
    "b/img/图 1.svg": picture,
    "b/paper.pdf": "",
    "b/draft.md": "---\ndraft: true\n---\nText.",
    "../static/img/logo.svg": picture,
    "../shared/x.svg": picture,
    "../../far.svg": picture,
  };
  function convert(lines: readonly string[]) {
    const { run, read, course } = notesWith({
      ...others,
      "a/from.md": ["# From", ...lines].join("\n\n"),
    });
    const imported = run();
    const files = readdirSync(path.join(course, "content/a/from")).sort();
    return { imported, course, files, lines: read("a/from/en.md").split("\n\n").slice(1) };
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
      ['<img src={require("/img/logo.svg").default} />', '<img src="logo.svg" />'],
      ['<img src="{{ site.baseurl }}/img/logo.svg">', '<img src="logo.svg">'],
      ["![x]({{site.url}}{{site.baseurl}}/img/logo.svg)", "![x](logo.svg)"],
      [`<img src="{{ 'img/logo.svg' | relative_url }}">`, '<img src="logo.svg">'],
      [
        "![x](/img/logo.svg#only-light)![x](dark.svg#only-dark)",
        "![x](logo.svg#only-light)![x](dark.svg#only-dark)",
      ],
      ["![[图 1.svg|figure|40]]", "![figure](图-1.svg){width=40}"],
      ["!!! note\n    ![x](../b/img/图 1.svg)", "!!! note\n    ![x](图-1.svg)"],
      ["`[[Café]]` [x](https://example.com/a.md)", "`[[Café]]` [x](https://example.com/a.md)"],
      ["```md\n[x](../b/Café.md)\n```", "```md\n[x](../b/Café.md)\n```"],
    ] as const;
    const { lines, files, imported, course } = convert(cases.map(([written]) => written));
    expect(lines).toEqual(cases.map(([, converted]) => converted));
    expect(files).toEqual(["en.md", "logo.svg", "x.svg", "图-1.svg"]);
    expect(imported.unconverted).toEqual([]);
    expect(await checkImported(course, imported)).toEqual([]);
  });

  it("reports a link to an outer folder that would lead back to the same lesson", () => {
    const { unconverted } = notesWith({ "a/b.md": "[Home](../)" }).run();
    expect(unconverted.map(({ kind }) => kind)).toEqual(["link-not-imported"]);
  });

  it("copies nothing that is private or far away, and says what does not work", () => {
    const { files, imported } = convert([
      "%% ![[x.svg]] %% <!-- ![](../../shared/x.svg) -->",
      "![x](../../../far.svg) ![x](gone.png)",
      "[x](../b/paper.pdf) [[draft]] [[Nowhere]] [[Café#nothing]] ![[Café]]",
    ]);
    expect(files).toEqual(["en.md"]);
    expect(imported.unconverted.map(({ line, kind }) => `${line} ${kind}`)).toEqual([
      ...["5 image-outside", "5 image-missing", "7 attachment", "7 link-not-imported"],
      ...["7 link-missing", "7 anchor", "7 embed"],
    ]);
  });
});

it("reports each problem once, at the line of the original", async () => {
  const { run, course, notes } = notesWith({
    "my note.md": "Text.\n\n[[Nowhere]]\n\n[x](lesson:nothing)",
  });
  const imported = run();
  const report = listFindings(
    { ...imported, issues: await checkImported(course, imported) },
    notes,
    "en",
  );
  expect(report.match(/^ {2}.*/gm)).toEqual([
    "  my note.md:3  Nowhere",
    expect.stringContaining('  my note.md:5  there is no lesson "nothing"'),
  ]);
});

describe("importing again", () => {
  const first = {
    "os/1 a.md": "A.",
    "os/3 c.md": "C.",
    "os/4 d.md": "D ![[x.svg]]",
    "x.svg": picture,
  };

  it("adds and updates lessons, and keeps ids and the author's edits", () => {
    const { run, write, read, outline, course } = notesWith(first);
    run();
    appendFileSync(path.join(course, "content/os/a/en.md"), " Edited.");
    write({ "os/1 a.md": "New A.", "os/2 c.md": "Another C.", "os/4 d.md": "New D." });
    const again = run();
    expect(outline()).toEqual(["os (Os): a os-c c d"]);
    expect(again.lessons.map(({ state }) => state)).toEqual(["new", "unchanged", "updated"]);
    expect(skippedIn(again)).toEqual(["1 a.md edited"]);
    expect(read("os/a/en.md")).toContain("A. Edited.");
    expect(readdirSync(path.join(course, "content/os/d"))).toEqual(["en.md"]);
  });

  it("keeps an image that only the author's translation still shows", () => {
    const { run, write, read } = notesWith(first);
    run();
    write({ "../../course/content/os/d/zh.md": "# 图\n\n![](x.svg)", "os/4 d.md": "New D." });
    run();
    expect(read("os/d/x.svg")).toBe(picture);
  });

  it("leaves out a removed lesson, and warns about a note that has become private", () => {
    const { run, write, read, outline } = notesWith(first);
    run();
    write({
      "../../course/content/course.yaml": read("course.yaml").replace(/ +- id: c\n/, ""),
      "os/1 a.md": "---\nprivate: true\n---\nA.",
    });
    expect(skippedIn(run())).toEqual(["1 a.md draft", "1 a.md withdrawn", "3 c.md removed"]);
    expect(outline()).toEqual(["os (Os): a d"]);
  });

  it("recognizes notes that have moved, and a single one of them", () => {
    const { run, outline, notes, course } = notesWith(first);
    run("os/3 c.md");
    renameSync(notes, `${notes}-moved`);
    importNotes(`${notes}-moved`, course);
    expect(outline()).toEqual(["c (C): a c d"]);
  });

  it("does not import a course that is among the notes", () => {
    const { notes } = notesWith(first);
    const run = () => importNotes(notes, path.join(notes, "course"));
    run();
    expect(run().lessons.map(({ state }) => state)).toEqual(Array(3).fill("unchanged"));
  });

  it("finishes after a failure", () => {
    const { run, outline, course } = notesWith(first);
    const obstacle = path.join(course, "content/.importing");
    mkdirSync(obstacle, { recursive: true });
    expect(run).toThrow();
    rmSync(obstacle, { recursive: true });
    const file = path.join(course, "content/os");
    appendFileSync(file, "");
    expect(run).toThrow();
    rmSync(file);
    expect(run().lessons.map(({ state }) => state)).toEqual(Array(3).fill("new"));
    expect(outline()).toEqual(["os (Os): a c d"]);
  });
});

it("@slow exits with 1 when it lists an error", () => {
  const { notes, course } = notesWith({ "a.md": "[x](lesson:nothing)" });
  const command = ["scripts/reconcile.mjs", "import", notes, course];
  const { status, stdout } = spawnSync(process.execPath, command, {
    cwd: platform,
    encoding: "utf8",
  });
  expect(stdout).toContain("until you fix the 1 error");
  expect(status).toBe(1);
}, 120_000);
