/** Seeded sequences of an author's and an instructor's edits, with an import after every few. */
import { appendFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import fc from "fast-check";
import { expect, it } from "vitest";
import { walkSeeds } from "@/tests/helpers/walk-seeds";
import { parseDocument } from "yaml";
import { importNotes } from "../import-notes";
import { notesWith, pages, skippedIn, titlesIn, type Files } from "../testing";
import released from "./imported-by-1.0.json";

interface Topic {
  /** The text has it, so it tells whose text a lesson has. */
  readonly mark: number;
  title: string;
  sentences: string[];
  name: string;
  group: string;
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
  const numbers = fc.sample(fc.noBias(fc.nat(9999)), { seed, numRuns: 3000 });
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
      const [at, name] = [below(groups.length), word()];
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
        .map(({ mark, title, sentences, name }, number) => {
          const file = `0${at + 1}-${group}/0${number + 1}${name}.md`;
          site.write({
            [file]: `${[`# ${title}`, `Topic ${mark} is the subject of this note.`, ...sentences].join("\n\n")}\n`,
          });
          return `- [${title}](${file})`;
        }),
    ]);
    if (hasSummary) site.write({ "SUMMARY.md": summary.join("\n") });
  }

  const lessons = () => site.modules().flatMap((module) => module.lessons);
  const markOf = (folder: string) => Number(/Topic (\d+)/.exec(site.read(`${folder}/en.md`))?.[1]);
  const list = path.join(site.course, "content/course.yaml");
  const moved = new Map<string, string>();
  const instructorSteps = [
    () =>
      appendFileSync(
        path.join(site.course, "content", pick(lessons()).path, "en.md"),
        `\n${sentence()}\n`,
      ),
    () => {
      const [from, to] = [below(site.modules().length), below(site.modules().length)];
      const [lesson, other] = site.modules()[from]!.lessons;
      if (from === to || !lesson || !other || moved.has(lesson.id)) return;
      moved.set(lesson.id, site.modules()[to]!.id);
      const document = parseDocument(readFileSync(list, "utf8"));
      document.deleteIn(["modules", from, "lessons", 0]);
      document.addIn(["modules", to, "lessons"], { id: lesson.id, path: lesson.path });
      writeFileSync(list, String(document));
    },
  ];

  const owners = new Map(
    start === "released" ? lessons().map(({ id, path }) => [id, markOf(path)]) : [],
  );
  for (let round = 0; round < 5; round++) {
    for (let steps = 1 + below(4); steps > 0; steps--) pick(authorSteps)();
    if (owners.size > 0 && below(2) === 0) pick(instructorSteps)();
    writeNotes();
    edits.clear();
    const imported = await site.run();

    for (const { id, path: folder } of lessons()) {
      expect(markOf(folder), `the text of ${id}`).toBe(owners.get(id) ?? markOf(folder));
      owners.set(id, markOf(folder));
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
    for (const [id, module] of moved)
      expect(
        site.modules().find((each) => each.lessons.some((lesson) => lesson.id === id))?.id,
        `the module of ${id}`,
      ).toBe(module);
  }
  const before = site.everything();
  await site.run();
  expect(site.everything()).toBe(before);
}

it.each(
  walkSeeds(10).flatMap(
    (seed) =>
      [
        [seed, "new"],
        [seed, "released"],
      ] as const,
  ),
)(
  "@slow keeps each id with its text, and follows the notes' outline (seed %i, %s course)",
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
