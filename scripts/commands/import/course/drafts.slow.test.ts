import { appendFileSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { isMarkedAsDraft } from "@/lib/content/files/draft-mark";
import { walkSeeds } from "@/tests/helpers/walk-seeds";
import { checkPlan } from "../check";
import { importNotes } from "../import-notes";
import { notesWith, pages, picture, unconvertedIn, type Files } from "../testing";
import { withDraftLine, withoutDraftLine } from "./draft-line";

type Site = ReturnType<typeof notesWith>;

function listDrafts({ modules, read }: Site): string[] {
  const lessons = modules().flatMap((module) => module.lessons);
  const drafts = lessons.filter((lesson) => isMarkedAsDraft(read(`${lesson.path}/en.md`)));
  return drafts.map(({ id }) => id).sort();
}

const hide = (target: string) => `[[cascade]]\nbuild.render = "never"\ntarget = { ${target} }\n`;
const mount = (source: string, rest: string) =>
  `[[module.mounts]]\nsource = "${source}"\n${rest}\n`;
const content = (rest = "") => mount("content", `target = "content"\n${rest}`);
const staff = mount("answers", 'target = "content/staff"');

it.each<[file: string, settings: string, others?: Files]>([
  ["content/notes/key.en.md", `[languages.en]\n${hide('path = "/notes/key"')}`],
  ["content/Answer Keys/key.md", hide('path = "/answer-keys/**"')],
  ["content/Staff/key.md", hide('path = "{/staff,/staff/**}", kind = "page"')],
  ["answers/key.md", content() + staff + hide('path = "/staff/**"')],
  [
    "answers/key.md",
    content() + staff,
    { "content/staff/_index.md": "+++\ncascade.draft = true\n+++" },
  ],
  ["content/Solutions/key.md", "ignoreFiles = ['(?i)solutions/']"],
  ["content/staff/w1/key.md", content('files = ["! STAFF/**.md"]')],
  ["content/key.md", content('includeFiles = "/open.md"')],
  ["answers/key.md", content() + mount("answers", 'target = "content"\nsites.roles = ["staff"]')],
  ["content/2999-01-01-key.md", 'frontmatter.date = [":filename"]'],
  [
    "content/key.md",
    'frontmatter.expiryDate = ["ends"]',
    { "content/key.md": "+++\nends = 2001-01-01\n+++\nA" },
  ],
  ["content/key.md", "", { "content/key.md": "---\naudience: instructors\n---\nA" }],
  ["content/key.md", "", { "content/key.md": "---\ndraft: maybe\n---\nA" }],
])("makes a draft of %s alone, which Hugo may hide by %j", async (file, settings, others) => {
  const site = notesWith({ "hugo.toml": settings, ...pages("content/open.md", file), ...others });
  const { skipped } = await site.run();

  expect(listDrafts(site)).toEqual(["key"]);
  expect(skipped).toContainEqual({
    file: path.join(site.notes, file),
    reason: "unsure",
    detail: expect.stringMatching(/^(?:hugo.toml, |audience|draft)/),
  });
});

it.each<[string, Files]>([
  ["content", { "hugo.toml": 'renderSegments = ["public"]' }],
  ["content", { "hugo.toml": "ignoreFiles = ['[[:upper:]]']" }],
  ["content", { "hugo.toml": hide('environment = "production"') }],
  ["docs", { "mkdocs.yml": "plugins: [select-files]" }],
  ["docs", { "mkdocs.yml": "plugins: [exclude: { regex: ['(?i)[AB]'] }]" }],
  ["docs", { "docs/.vitepress/config.js": "export default { srcExclude: listKeys() };" }],
  [".", { "_config.yml": "", "_plugins/hide_solutions.rb": "" }],
])("makes drafts of all pages in %s if any may be hidden, by %j", async (folder, settings) => {
  const site = notesWith({ ...settings, ...pages(`${folder}/a.md`, `${folder}/b.md`) });
  await site.run();
  expect(listDrafts(site)).toEqual(["a", "b"]);

  await site.run(".", { publishUnsure: true });
  await site.run();
  expect(listDrafts(site)).toEqual([]);
});

it("makes a draft of a note with a private tag in its text, and does not embed it", async () => {
  const site = notesWith({
    ".obsidian/app.json": "{}",
    "key.md": "# Key\n\n#private\n\nIt is seven.",
    "plan.md": "# Plan\n\nAsk for eight. %%#secret #draft/exam%%",
    "open.md": "# Open\n\n[Up](#private) #secret #private-cloud\n\n```\n#draft\n```\n\n![[key]]",
  });
  await site.run();

  expect(listDrafts(site)).toEqual(["key", "plan"]);
  expect(site.body("open")).not.toContain("seven");
});

it("keeps an edited lesson a draft if only its note has lost the private text", async () => {
  const site = notesWith({
    ".obsidian/app.json": "{}",
    "key.md": "# Key\n\n#private\n\nIt is seven.",
  });
  await site.run();
  const lesson = path.join(site.course, "content/notes/key/en.md");
  appendFileSync(lesson, "\nA remark.\n");
  site.write({ "key.md": "# Key\n\nWork it out." });

  for (const options of [{}, { publishUnsure: true }]) {
    await site.run(".", options);
    expect(listDrafts(site)).toEqual(["key"]);
  }

  rmSync(lesson);
  await site.run();
  expect(listDrafts(site)).toEqual([]);
  expect(site.body("key")).not.toContain("seven");
});

const withComponent = (opening: string): string =>
  `# A\n\n<${opening}>\n\nIt is seven.\n\n</${opening.split(" ")[0]}>\n`;

it("makes a draft of a note in which a component that is left out may have hidden text", async () => {
  const site = notesWith({
    "docusaurus.config.js": "module.exports = {};",
    "src/gate.jsx": "export default () => null;",
    "docs/own.mdx": `import StaffOnly from "@site/src/gate";\n\n${withComponent("StaffOnly")}`,
    "docs/global.mdx": withComponent('Gate role="teacher"'),
    "docs/including.mdx": 'import Part from "./_part.mdx";\n\n# A\n\n<Part />\n',
    "docs/_part.mdx": withComponent("MarkingScheme"),
    "docs/card.mdx": withComponent("Card"),
    "docs/highlight.mdx": withComponent("Highlight"),
    "docs/empty.mdx": "# A\n\n<Chart />\n",
  });
  const listHeld = async (options = {}) =>
    (await site.run(".", options)).skipped
      .filter(({ reason }) => reason === "unsure")
      .map(({ file, detail }) => `${path.basename(file)} ${detail}`)
      .sort();
  const held = ["global.mdx <Gate>", "including.mdx <MarkingScheme>", "own.mdx <StaffOnly>"];
  expect(await listHeld()).toEqual(held);

  // An edited lesson is not converted again, and still has the text.
  const { path: folder } = site.modules()[0]!.lessons.find(({ id }) => id === "global")!;
  appendFileSync(path.join(site.course, "content", folder!, "en.mdx"), "\nMore.\n");
  expect(await listHeld()).toEqual(held);
  expect(isMarkedAsDraft(site.read(`${folder}/en.mdx`))).toBe(true);

  expect(await listHeld({ allowCode: async () => true })).toEqual(held.slice(0, 2));
  expect(await listHeld({ publishUnsure: true })).toEqual([]);
});

it("does not copy an image that a mount may leave out", async () => {
  const { run } = notesWith({
    "hugo.toml": content('files = ["! keys/**"]'),
    "content/a.md": "# A\n\n![](keys/a.svg)",
    "content/keys/a.svg": picture,
  });
  expect(unconvertedIn(await run())).toEqual(["3 file-private"]);
});

it("withdraws a lesson whose note hides a part in another tool's way", async () => {
  const site = notesWith({ "a.md": "# A\n\nIt is seven.", ...pages("b.md") });
  await site.run();
  site.write({ "a.md": "# A\n\n%%It is seven.%%", "b.md": "# b\n\n<Fold>" });

  await site.run(".", { check: checkPlan });
  expect(listDrafts(site)).toEqual(["a"]);
});

it("withdraws the lessons of a folder that has moved, but not those of another folder", async () => {
  const site = notesWith(pages("os/a.md", "os/b.md", "net/c.md"));
  for (const folder of ["os", "net"]) await site.run(folder);
  renameSync(path.join(site.notes, "os"), path.join(site.notes, "systems"));
  for (const gone of ["systems/b.md", "net"])
    rmSync(path.join(site.notes, gone), { recursive: true });

  await importNotes(path.join(site.notes, "systems"), site.course, { dryRun: true });
  expect(listDrafts(site)).toEqual([]);
  await site.run("systems");
  expect(listDrafts(site)).toEqual(["b"]);
});

it.each([
  ["# A\n", "---\ndraft: true\n---\n# A\n"],
  ["---\r\ntitle: A\r\n---\r\ndraft: a", "---\r\ndraft: true\r\ntitle: A\r\n---\r\ndraft: a"],
  ["+++\n[params]\na = 1\n+++\n", "+++\ndraft = true\n[params]\na = 1\n+++\n"],
])("marks %j as a draft, and restores it", (text, marked) => {
  expect([withDraftLine(text), withoutDraftLine(marked)]).toEqual([marked, text]);
});

const noteFields = { public: "", private: "draft: true", unsure: "status: wip", gone: undefined };

it.each(walkSeeds(4))(
  "publishes exactly the lessons that should be public (seed %i)",
  async (seed) => {
    const numbers = await fc.sample(fc.noBias(fc.nat(9999)), { seed, numRuns: 200 });
    const pick = <Item>(items: readonly Item[]) => items[numbers.pop()! % items.length]!;
    const site = notesWith(pages("alpha.md", "beta.md"));
    await site.run();
    const lessons = ["alpha", "beta"].map((id) => ({
      id,
      file: path.join(site.course, "content/notes", id, "en.md"),
      note: "public" as keyof typeof noteFields,
      version: "This is",
      isEdited: false,
      mark: undefined as "import" | "author" | undefined,
      /** Whether the last import that had the note was unsure about it. */
      wasUnsure: false,
    }));

    for (let step = 0; step < 25; step++) {
      const lesson = pick(lessons);
      const { id, file } = lesson;
      const action = pick(["note", "note", "note", "note", "mark", "mark", step > 12 && "edit"]);
      if (action === "edit") {
        appendFileSync(file, "\nA remark.\n");
        lesson.isEdited = true;
      } else if (action === "mark") {
        const change = lesson.mark ? withoutDraftLine : withDraftLine;
        writeFileSync(file, change(readFileSync(file, "utf8")));
        lesson.mark = lesson.mark ? undefined : "author";
      } else {
        lesson.note = pick(["public", "private", "unsure", "gone"] as const);
        const fields = noteFields[lesson.note];
        if (fields === undefined) rmSync(path.join(site.notes, `${id}.md`), { force: true });
        else site.write({ [`${id}.md`]: `---\n${fields}\n---\n# ${id}\n\nVersion ${step}.` });
        const isImported = lesson.note === "public" || lesson.note === "unsure";
        if (isImported && !lesson.isEdited) lesson.version = `Version ${step}.`;
      }

      await site.run();

      for (const each of lessons) {
        const isUnsure = each.note === "unsure";
        if (each.note === "public" && each.mark === "import")
          each.mark = each.isEdited && each.wasUnsure ? "author" : undefined;
        if (each.note !== "public" && !(isUnsure && each.wasUnsure)) each.mark ??= "import";
        if (each.note === "public" || isUnsure) each.wasUnsure = isUnsure;
        expect(site.body(each.id), `step ${step}`).toContain(each.version);
        expect(site.body(each.id).includes("A remark."), `step ${step}`).toBe(each.isEdited);
      }
      expect(listDrafts(site), `step ${step}`).toEqual(
        lessons.flatMap((each) => (each.mark ? each.id : [])),
      );
    }
  },
);

it("counts a lesson as updated if only its mark changes", async () => {
  const site = notesWith({ "a.md": "---\nstatus: wip\n---\n# A\n\nText." });
  const stateAfterImport = async () => (await site.run()).modules[0]?.lessons[0]?.state;
  await site.run();
  expect(await stateAfterImport()).toBe("unchanged");

  writeFileSync(path.join(site.notes, "a.md"), "---\nstatus: done\n---\n# A\n\nText.");
  expect(await stateAfterImport()).toBe("updated");
  expect(listDrafts(site)).toEqual([]);
});

it.each([
  ["a tag in its text", "---\nstatus: wip\n---\n# A\n\nA remark. #private"],
  ["a tag in its fields", "---\nstatus: wip\ntags: [private]\n---\n# A\n\nA remark."],
  ["a second word in a field", "---\nstatus: [wip, internal]\n---\n# A\n\nA remark."],
])("makes a draft again when a note that the author has published gets %s", async (_, note) => {
  const site = notesWith({ "a.md": "---\nstatus: wip\n---\n# A\n\nText." });
  await site.run();
  const file = path.join(site.course, "content/notes/a/en.md");
  writeFileSync(file, withoutDraftLine(readFileSync(file, "utf8")));
  await site.run();
  expect(listDrafts(site)).toEqual([]);

  site.write({ "a.md": note });
  await site.run();
  expect(listDrafts(site)).toEqual(["a"]);

  // Losing one of two accepted marks is no reason to ask again.
  writeFileSync(file, withoutDraftLine(readFileSync(file, "utf8")));
  site.write({ "a.md": "---\nstatus: wip\n---\n# A\n\nText." });
  await site.run();
  expect(listDrafts(site)).toEqual([]);
});
