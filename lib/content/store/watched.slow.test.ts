import { readFileSync } from "node:fs";
import path from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { diskFiles } from "../files/files";
import { WatchedContent } from "../files/watch";
import { formatIssue } from "../issues/issue";
import { stampedProject } from "../testing/stamped";
import { type Edits, temporaryProject } from "../testing/temporary-project";
import type { ContentStore } from "./content-store";
import { openLive, openWatched } from "./live";

const manifest = "content/course.yaml";
const glossary = "content/glossary.yaml";
const loop = "content/basics/loop/en.mdx";
const quiz = "content/basics/loop/quiz.yaml";
const notes = "content/basics/notes/en.md";
const image = "content/basics/notes/a.svg";
const hints = "labs/loop-lab/hints/en.mdx";
const svg = (width: number) =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="9"></svg>`;

afterEach(() => void vi.unstubAllEnvs());

/** A preview of two lessons, the second of which links into the first. */
function preview() {
  const good = stampedProject();
  const { root, write } = temporaryProject({
    ...good,
    [manifest]: `${good[manifest]}      - id: notes\n`,
    [notes]: "# Notes\n\nSee [this](lesson:loop#first).\n\n![A line](a.svg)\n",
    [image]: svg(10),
  });
  vi.stubEnv("RECONCILE_ROOT", root);
  const watched = new WatchedContent(root);
  const store = openWatched(watched);
  const textOf = (file: string) => readFileSync(path.join(root, file), "utf8");
  const replaced = (file: string, from: string, to: string): Edits => ({
    [file]: textOf(file).replace(from, to),
  });
  return { root, write, watched, store, textOf, replaced };
}

async function pagesOf(store: ContentStore) {
  store.refresh?.();
  return {
    course: await store.course("en"),
    glossary: await store.glossary("en"),
    lab: await store.labTexts("loop-lab", "en"),
    lessons: await Promise.all(["loop", "notes", "extra"].map((id) => store.lesson(id, "en"))),
  };
}

test("a save reads and checks only its own lesson", async () => {
  const { write, watched, store, replaced } = preview();
  await pagesOf(store);
  const read = vi.spyOn(watched.files, "file");
  const textsRead = async () => {
    read.mockClear();
    store.refresh?.();
    await Promise.all([store.course("en"), store.glossary("en"), store.lesson("loop", "en")]);
    const names = read.mock.calls.map(([name]) => name);
    return [...new Set(names.filter((name) => name.startsWith("content/basics/")))];
  };
  expect(await textsRead()).toEqual([]);

  write(replaced(loop, "Text with", "Words with"));
  const names = await textsRead();
  expect(names).toContain(loop);
  expect(names.filter((name) => !name.startsWith("content/basics/loop/"))).toEqual([]);

  write(replaced(glossary, "A name.", "A label."));
  expect(await textsRead()).toEqual([]);
});

test("after every kind of edit, the preview shows what a new one would", async () => {
  const { root, write, store, textOf, replaced } = preview();
  const extra = "content/basics/extra/en.md";
  const moved = "content/more/extra/en.md";
  const edits: Record<string, () => Edits> = {
    "a text": () => replaced(loop, "title: The loop", "title: The ring"),
    "a quiz": () => replaced(quiz, "What?", "Which?"),
    "a definition": () => replaced(glossary, "A name.", "A label."),
    "the id of a term in use": () => replaced(glossary, "id: key", "id: name"),
    "an image": () => ({ [image]: svg(20) }),
    "a deleted image": () => ({ [image]: null }),
    "a hint": () => replaced(hints, "Think.", "Look."),
    "a syntax error": () => replaced(loop, "Text with", "{ Text with"),
    "its repair": () => replaced(loop, "{ Text with", "Text with"),
    "a link to a missing lesson": () => replaced(notes, "See", "[Next](lesson:extra). See"),
    "its entry": () => ({ [manifest]: `${textOf(manifest)}      - id: extra\n` }),
    "its text": () => ({ [extra]: "# Extra\n" }),
    "a moved lesson": () => ({
      [extra]: null,
      [moved]: "# Moved\n",
      [manifest]: `${textOf(manifest)}        path: more/extra\n`,
    }),
    "a deleted lesson": () => ({ [moved]: null }),
    "the languages": () => ({ [manifest]: `${textOf(manifest)}languages: [en]\n` }),
    "a deleted lab": () => ({ "labs/loop-lab/lab.ts": null }),
  };
  let before = await pagesOf(store);
  for (const [name, edit] of Object.entries(edits)) {
    write(edit());
    const pages = await pagesOf(store);
    expect(pages, name).not.toEqual(before);
    expect(pages, name).toEqual(await pagesOf(openLive(diskFiles(root))));
    before = pages;
  }
});

test("a lesson reports a link that an edit to another lesson has broken", async () => {
  const { write, store, replaced } = preview();
  const broken = async () =>
    (await pagesOf(store)).lessons[1]?.issues.filter(({ code }) => code === "reference-unknown");
  expect(await broken()).toEqual([]);
  write(replaced(loop, "{#first}", "{#start}"));
  expect(await broken()).toMatchObject([{ file: notes, line: 3 }]);
});

test("a generator follows the lab code that it imports", async () => {
  const { write, watched, store } = preview();
  const code = "labs/loop-lab/word.ts";
  write({
    [code]: 'export const word = "before";',
    "content/basics/loop/generators/words.ts": `import { word } from "../../../../${code}";
      export default { section: "first", generate: () => word };`,
  });
  expect(await store.generatorScript("words")).toContain("before");
  write({ [code]: 'export const word = "after";' });
  watched.announce();
  expect(await store.generatorScript("words")).toContain("after");
});

test.each([
  ["a generator", "content/basics/loop/generators/words.ts"],
  ["a lesson's predictions", "content/basics/loop/predictions.ts"],
])(
  "a mistake in code that %s imports shows with its place, until it is repaired",
  async (_, file) => {
    const { write, watched, store } = preview();
    const code = "labs/loop-lab/word.ts";
    const exported = '{ section: "first", generate: () => word }';
    write({
      [code]: "\nconst = 1;",
      [file]: `import { word } from "${path.posix.relative(path.dirname(file), code)}"; export default ${exported};`,
    });
    async function shown(): Promise<string> {
      const ofLesson = (await store.lesson("loop", "en"))!.issues;
      return [...ofLesson, ...(await store.errors!())].map(formatIssue).join("\n");
    }
    store.refresh!();
    expect(await shown()).toContain(`${code}:2`);

    const { revision } = watched;
    write({ [code]: 'export const word = "repaired";' });
    expect(store.refresh!()).toBeGreaterThan(revision);
    expect(await shown()).not.toContain(code);
  },
);

test("a lab's page names a mistake in its starter or its mutants, which a build accepts", async () => {
  const { write, store } = preview();
  const starter = "labs/loop-lab/starter/loop.ts";
  const mutants = "labs/loop-lab/mutants.yaml";
  const issues = async () => (await pagesOf(store)).lab!.issues;

  write({ [starter]: "\nconst = 1;", [mutants]: "broken: [" });
  expect(await issues()).toMatchObject([
    { file: mutants, line: 1, level: "warning" },
    { file: starter, line: 2, level: "warning" },
  ]);

  write({ [starter]: "export const a: number = 1;", [mutants]: "# None yet." });
  expect(await issues()).toEqual([]);
});
