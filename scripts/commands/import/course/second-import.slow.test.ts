/** Seeded sequences of an author's and an instructor's edits, with an import after every few. */
import { appendFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { isMarkedAsDraft } from "@/lib/content/files/draft-mark";
import { walkSeeds } from "@/tests/helpers/walk-seeds";
import { parseDocument } from "yaml";
import { readTree } from "../../../shared/course/mirror";
import { importNotes } from "../import-notes";
import { notesWith, pages, skippedIn, titlesIn, type Files } from "../testing";
import { withoutDraftLine } from "./draft-line";
import released from "./imported-by-1.0.json";

interface Topic {
  /** The text has it, so it tells whose text a lesson has. */
  readonly mark: number;
  title: string;
  sentences: string[];
  name: string;
  group: string;
  /** Makes the note MDX. */
  component?: Component | undefined;
}

interface Component {
  readonly name: string;
  /** Its data file has this word. */
  version: string;
  isPrivate: boolean;
}

const releasedCourse: Files = Object.fromEntries(
  Object.entries(released.course).map(([file, text]) => [`../../course/${file}`, text]),
);

/** The notes of the fixture, which 1.0 imported. */
function firstTopics(): Topic[] {
  return Object.entries(released.notes).map(([file, text]) => {
    const [, group = "", name = ""] = /^\d+-(\w+)\/\d+(.*)\.md$/.exec(file) ?? [];
    const [heading = "", mark = "", ...sentences] = text.trim().split("\n\n");
    return { mark: Number(/\d+/.exec(mark)), title: heading.slice(2), sentences, name, group };
  });
}

async function walk(seed: number, start: "new" | "released", hasSummary: boolean): Promise<void> {
  const numbers = await fc.sample(fc.noBias(fc.nat(9999)), { seed, numRuns: 3000 });
  const below = (limit: number) => numbers.pop()! % limit;
  const pick = <Item>(items: readonly Item[]) => items[below(items.length)]!;
  const word = () =>
    `w${below(9999)
      .toString(26)
      .replace(/\d/g, (digit) => "qrstuvwxyz"[Number(digit)]!)}`;
  const sentence = () => `${Array.from({ length: 8 }, word).join(" ")}.`;

  const site = notesWith(start === "released" ? releasedCourse : {});
  const topics = firstTopics();
  const groups = [...new Set(topics.map(({ group }) => group))];
  let marks = topics.length;
  const fresh = (): Topic => ({
    mark: ++marks,
    title: word(),
    sentences: [sentence(), sentence(), sentence(), sentence()],
    name: pick(["", `-${word()}`]),
    group: pick(groups),
  });
  const move = <Item>(items: Item[]) =>
    items.splice(below(items.length), 0, ...items.splice(below(items.length), 1));
  const edits = new Set<Topic>();

  const components: Component[] = ["Chart", "Quiz", "Clock"].map((name) => ({
    name,
    version: word(),
    isPrivate: false,
  }));
  const secrets = new Set<string>();
  const codeSteps = [
    () => (pick(topics).component = pick(components)),
    () => (pick(topics).component = pick([undefined, ...components])),
    () => {
      const component = pick(components);
      component.isPrivate = below(3) === 0;
      component.version = `${word()}-${word()}`;
      if (component.isPrivate) secrets.add(component.version);
    },
  ];

  const authorSteps = [
    () => move(topics),
    () => move(groups),
    () => (pick(topics).name = pick(["", `-${word()}`])),
    () => (pick(topics).group = pick(groups)),
    () => (pick(topics).title = word()),
    () => topics.splice(below(topics.length), 0, fresh()),
    () => topics.length > 4 && topics.splice(below(topics.length), 1),
    () => {
      const at = below(topics.length);
      topics[at] = { ...fresh(), name: topics[at]!.name, group: topics[at]!.group };
    },
    () => groups.push(word()),
    () => {
      const at = below(groups.length);
      const name = word();
      for (const topic of topics) if (topic.group === groups[at]) topic.group = name;
      groups[at] = name;
    },
    () => {
      // A text that is mostly rewritten, renamed and retitled at once is a new one.
      const topic = pick(topics);
      if (!edits.has(topic)) topic.sentences[below(4)] = sentence();
      edits.add(topic);
    },
  ];

  function writeNotes(): void {
    rmSync(site.notes, { recursive: true, force: true });
    const summary = groups.flatMap((group, at) => [
      `## ${group}`,
      ...topics
        .filter((topic) => topic.group === group)
        .map(({ mark, title, sentences, name, component }, number) => {
          const file = `0${at + 1}-${group}/0${number + 1}${name}.${component ? "mdx" : "md"}`;
          const code = component
            ? [`import Own from "../parts/${component.name}";`, "<Own />"]
            : [];
          const text = [`# ${title}`, `Topic ${mark} is the subject of this note.`, ...sentences];
          site.write({ [file]: `${[...text, ...code].join("\n\n")}\n` });
          return `- [${title}](${file})`;
        }),
    ]);
    if (hasSummary) site.write({ "SUMMARY.md": summary.join("\n") });
    for (const { name, version, isPrivate } of components) {
      const data = `${isPrivate ? "private" : "data"}/${name}.json`;
      site.write({
        [`parts/${name}.tsx`]: `import data from "../${data}";\nexport default () => data;\n`,
        [data]: JSON.stringify(version),
      });
    }
  }

  const lessons = () => site.modules().flatMap((module) => module.lessons);
  const content = path.join(site.course, "content");
  const textsIn = (folder: string) => readdirSync(path.join(content, folder));
  const textOf = (folder: string) => site.read(`${folder}/${textsIn(folder)[0]}`);
  const markOf = (folder: string) => Number(/Topic (\d+)/.exec(textOf(folder))?.[1]);
  const readFiles = () =>
    new Map(
      [...readTree(site.course, ["content"])].map(([file, bytes]) => [
        file,
        withoutDraftLine(String(bytes)),
      ]),
    );
  const edited = new Map<string, string>();
  function edit(file: string, addition: string): void {
    appendFileSync(path.join(site.course, file), addition);
    edited.set(file, readFiles().get(file)!);
  }
  const list = path.join(site.course, "content/course.yaml");
  const moved = new Map<string, string>();
  const instructorSteps = [
    () => {
      const folder = pick(lessons()).path;
      edit(`content/${folder}/${textsIn(folder)[0]}`, `\n${sentence()}\n`);
    },
    () => {
      const copies = [...readFiles().keys()].filter((file) => file.endsWith(".tsx"));
      if (copies.length > 0) edit(pick(copies), `// ${sentence()}\n`);
    },
    () => {
      const from = below(site.modules().length);
      const to = below(site.modules().length);
      const [lesson, other] = site.modules()[from]!.lessons;
      if (from === to || !lesson || !other || moved.has(lesson.id)) return;
      moved.set(lesson.id, site.modules()[to]!.id);
      const document = parseDocument(readFileSync(list, "utf8"));
      document.deleteIn(["modules", from, "lessons", 0]);
      document.addIn(["modules", to, "lessons"], { id: lesson.id, path: lesson.path });
      writeFileSync(list, String(document));
    },
  ];

  function checkCode(before: ReadonlyMap<string, string>, hasConsent: boolean): void {
    const files = readFiles();
    const importsOf = (file: string) =>
      [...files.get(file)!.matchAll(/ from "(.+?)(\.json)?"/g)].map(([, name, type = ".tsx"]) =>
        path.posix.join(path.posix.dirname(file), name + type),
      );
    const imported = new Set([...files.keys()].flatMap(importsOf));
    for (const file of imported) expect([...files.keys()], "an imported file").toContain(file);
    for (const [file, text] of edited) expect(files.get(file), `the edit of ${file}`).toBe(text);
    for (const [file, text] of files) {
      const isCopy = file.includes("/_imported/");
      expect(secrets, `private data in ${file}`).not.toContain(text.replaceAll('"', ""));
      if (isCopy && !edited.has(file)) expect(imported, "a copy that is in use").toContain(file);
      if (!hasConsent && (isCopy || importsOf(file).length > 0))
        expect(text, `code without consent in ${file}`).toBe(before.get(file));
    }
    for (const { path: folder } of lessons()) {
      expect(textsIn(folder), `the files in ${folder}`).toHaveLength(1);
      const file = `content/${folder}/${textsIn(folder)[0]}`;
      const topic = topics.find(({ mark }) => mark === markOf(folder));
      if (!topic || !hasConsent || edited.has(file)) continue;
      const [copy] = importsOf(file);
      const kept = topic.component?.isPrivate ? undefined : topic.component;
      expect(copy && path.parse(copy).name, `the component of ${file}`).toBe(kept?.name);
      if (kept) expect(files.get(importsOf(copy!)[0]!)).toContain(kept.version);
    }
  }

  const owners = new Map(
    start === "released" ? lessons().map(({ id, path }) => [id, markOf(path)]) : [],
  );
  for (let round = 0; round < 5; round++) {
    for (let steps = 1 + below(4); steps > 0; steps--) pick(authorSteps)();
    for (let steps = below(4); steps > 0; steps--) pick(codeSteps)();
    if (owners.size > 0 && below(2) === 0) pick(instructorSteps)();
    writeNotes();
    edits.clear();
    const filesBefore = readFiles();
    const hasConsent = below(4) > 0;
    const imported = await site.run(".", { allowCode: async () => hasConsent });
    checkCode(filesBefore, hasConsent);

    for (const { id, path: folder } of lessons()) {
      expect(markOf(folder), `the text of ${id}`).toBe(owners.get(id) ?? markOf(folder));
      owners.set(id, markOf(folder));
      const isGone = !topics.some(({ mark }) => mark === markOf(folder));
      expect(isMarkedAsDraft(textOf(folder)), `whether ${id} is a draft`).toBe(isGone);
    }
    expect(
      lessons()
        .map(({ id }) => owners.get(id))
        .sort(),
      "one lesson for each text",
    ).toEqual([...new Set(owners.values())].sort());

    const movedTitles = topics
      .filter(({ mark }) => [...moved.keys()].some((id) => owners.get(id) === mark))
      .map(({ title }) => title);
    const withoutMoved = ({ modules }: typeof imported) =>
      modules.flatMap((module) =>
        module.lessons
          .filter(({ title }) => !movedTitles.includes(title))
          .map(({ title }) => `${module.title}: ${title}`),
      );
    expect(withoutMoved(imported)).toEqual(
      withoutMoved(await importNotes(site.notes, `${site.course}-fresh`, { dryRun: true })),
    );
    for (const [id, module] of moved) {
      expect(
        site.modules().find((each) => each.lessons.some((lesson) => lesson.id === id))?.id,
        `the module of ${id}`,
      ).toBe(module);
    }
  }
  const before = site.everything();
  await site.run();
  expect(site.everything()).toBe(before);
}

// Every four seeds have each kind of course, with and without a summary.
it.each(walkSeeds(8).map((seed) => [seed, seed % 4 < 2 ? "new" : "released"] as const))(
  "keeps each id with its text and its code, and follows the notes' outline (seed %i, %s course)",
  (seed, start) => walk(seed, start, seed % 2 === 0),
);

it("keeps the instructor's order, titles and module ids", async () => {
  const summary = (title: string, ...names: string[]) => ({
    "SUMMARY.md": `## ${title}\n${names.map((name) => `- [${name}](${name}.md)`).join("\n")}\n## Net\n- [n](n.md)`,
  });
  const { run, write, read, outline } = notesWith({
    ...pages("a.md", "b.md", "c.md", "d.md", "n.md", "x.md"),
    ...summary("Os", "a", "b", "c", "d"),
  });
  await run();
  const list = read("course.yaml")
    .replace(/( +- id: a\n)([^]*- id: d\n)/, "$2$1")
    .replace("title: Os", "title: Mine")
    .replace("id: net", "id: web")
    .replace("- id: n\n", "- { id: n, path: net/n }\n");
  write({
    "../../course/content/course.yaml": list,
    ...summary("Systems", "a", "c", "x", "b", "d"),
  });
  await run();
  await run();
  expect(outline()).toEqual(["os (Mine): c x b d a", "web (Net): n"]);
});

it("gives a new topic in an old file a new id", async () => {
  const note = (title: string) => `# ${title}\n\nThis note is about ${title}.`;
  const { run, write, outline } = notesWith({ "01.md": note("Clocks"), "02.md": note("Voting") });
  await run();
  write({ "02.md": note("Leases"), "03.md": note("Voting") });
  await run();
  write({ "01.md": note("Queues") });
  const imported = await run();
  expect(outline()).toEqual(["notes (Notes): clocks queues leases voting"]);
  expect([titlesIn(imported), skippedIn(imported)]).toEqual([
    ["Notes: Queues, Leases, Voting"],
    ["01.md withdrawn"],
  ]);
});

it("gives a new topic a new id, also in the file of an edited lesson from 1.0", async () => {
  const { run, write, outline, course } = notesWith({ ...releasedCourse, ...released.notes });
  appendFileSync(path.join(course, "content/time/clocks/en.md"), "\nThe instructor's remark.\n");
  write({ "01-time/01.md": "# Queues\n\nThis note is about queues." });
  await run();
  expect(outline()[0]).toMatch(/clocks.*queues|queues.*clocks/);
});

it("leaves the outline alone when only a part of the notes is imported", async () => {
  const { run, write, outline } = notesWith(
    pages("os/a.md", "os/c.md", "os/more/x.md", "os/more/y.md", "net/n.md"),
  );
  await run();
  write(pages("os/b.md", "os/more/w.md"));
  for (const part of ["os/c.md", "os/more", "os/b.md", "os/b.md"]) await run(part);
  expect(outline()).toEqual(["net (Net): n", "os (Os): a c b", "more (Os / More): w x y"]);
  await run();
  expect(outline()).toEqual(["net (Net): n", "os (Os): a b c", "more (Os / More): w x y"]);
});
