import { describe, expect, it } from "vitest";
import { draftOf, type PlanPeriod } from "./draft";
import type { PlanItem } from "./plan-items";
import { syllabusOf } from "./syllabus";
import { formatSyllabus, loadSyllabus, parseSyllabus } from "./syllabus-file";
import { termOf } from "./testing";
import { planWeeklySets } from "./weekly-sets";

const stages = [
  { id: "start", number: 1, minutes: 10, splitFrom: "one" },
  { id: "one", number: 2, minutes: 10 },
  { id: "two", number: 3, minutes: 20 },
];
const assignable: PlanItem[] = [
  { item: "lesson:intro", title: "Intro", minutes: 10 },
  ...["lab:queue", "mission:outage"].map((item) => ({ item, title: item, minutes: 20, points: 5 })),
  { item: "lab:store", title: "Store", minutes: 40, points: 10, stages },
  { item: "stage:store:one", title: "One", minutes: 20, points: 5 },
  { item: "stage:store:two", title: "Two", minutes: 20, points: 5 },
];
const load = (content: BlobPart, locale: "en" | "zh" = "en") =>
  loadSyllabus(new File([content], "fall.yaml"), assignable, locale);
const itemsOf = (periods: readonly PlanPeriod[]) =>
  periods.map(({ rows }) => rows.map(({ item }) => item));
/** A file with one week, whose steps start on line 3. */
const weekOf = (...steps: string[]) =>
  `weeks:\n  - work:\n${steps.map((step) => `      - ${step}\n`).join("")}`;

const source = `weeks:
  - topic: 队列
    work:
      - lesson: intro
      - lab: queue
        points: 0
      - { lab: store, stages: [one, two] }
  - topic: 1.10
    work:
  -
  - work:
      - mission: outage
`;
const firstWeek = ["lesson:intro", "lab:queue", "stage:store:one", "stage:store:two"];

describe("a syllabus in the planner", () => {
  it("keeps its weeks, topics and points, also from a file that was saved on Windows", async () => {
    const { lessons, topics, missing } = await load(`\ufeff${source.replaceAll("\n", "\r\n")}`);
    const periods = draftOf({ lessons, topics }, termOf(4), {}, {});
    expect(missing).toEqual([]);
    expect(itemsOf(periods)).toEqual([firstWeek, [], [], ["mission:outage"]]);
    expect(periods.map(({ topic }) => topic)).toEqual(["队列", "1.10", "", ""]);
    expect(periods[0]?.rows.map(({ points }) => points)).toEqual([undefined, "0", "5", "5"]);
  });

  it.each(["intro", "{ lesson: intro, colour: red }", "lesson:intro"])(
    "names no lab in the error for “%s” if the course has none",
    async (step) => {
      const file = new File([weekOf(step)], "fall.yaml");
      const error = await loadSyllabus(file, assignable.slice(0, 1), "en").catch((e) => e);
      expect(error.message).toContain("lesson");
      expect(error.message).not.toMatch(/\blab\b|break-it|mission/);
    },
  );

  it("reads numbers and booleans as the course's files do", () => {
    const parse = (set: string, points: string) =>
      parseSyllabus(
        `weeks:\n  - { problemSet: ${set}, work: [{ lab: queue, points: ${points} }] }`,
        "en",
      );
    expect(parse("True", "10.0")).toEqual(parse("true", "10"));
  });

  it("accepts no-break spaces, as in a copy from a web page", () => {
    expect(parseSyllabus(source.replaceAll(" ", "\u00a0"), "en")).toEqual(
      parseSyllabus(source, "en"),
    );
  });

  it.each([
    ["Rehearsal # 2", "Rehearsal", /^Line 2: .* read as “Rehearsal”. A # /],
    ["! Important", "Important", /starts with !/],
    ["Queues # moved from May", "Queues", undefined],
    ["Raft:\u00a0logs", "Raft:\u00a0logs", undefined],
    ["null", "null", undefined],
  ])("loads the topic %j, with a note if a part of it is lost", async (typed, topic, note) => {
    const { topics, notes } = await load(`weeks:\n  - topic: ${typed}\n    work: [lab: queue]\n`);
    expect(topics).toEqual([topic]);
    expect(notes).toEqual(note ? [expect.stringMatching(note)] : []);
  });

  it("joins two weeks if work is due every two weeks", async () => {
    const { lessons, topics } = await load(source);
    const periods = draftOf({ lessons, topics }, termOf(4, 2), {}, {});
    expect(itemsOf(periods)).toEqual([firstWeek, ["mission:outage"]]);
    expect(periods[0]?.topic).toBe("队列 · 1.10");
    expect(syllabusOf(periods, assignable).map((week) => week.work.length)).toEqual([0, 4, 0, 1]);
  });

  it("is spread evenly over a term of another length, without its topics", async () => {
    const { lessons, topics } = await load(source);
    const periods = draftOf({ lessons, topics }, termOf(2), {}, {});
    expect(itemsOf(periods)).toEqual([
      ["lesson:intro", "lab:queue", "stage:store:one"],
      ["stage:store:two", "mission:outage"],
    ]);
    expect(periods.map(({ topic }) => topic)).toEqual(["", ""]);
  });

  it("is saved with the instructor's edits", async () => {
    const { lessons, topics } = await load(source);
    const edits = {
      "lesson:intro": { skipped: true },
      "mission:outage": { period: 1, points: "30" },
    };
    const saved = formatSyllabus(
      syllabusOf(draftOf({ lessons, topics }, termOf(4), edits, {}), assignable),
    );
    expect(saved.match(/lab: store/g)).toHaveLength(1);
    expect(parseSyllabus(saved, "en")).toEqual([
      {
        topic: "队列",
        work: [
          { item: "lab:queue", points: 0 },
          { item: "stage:store:one" },
          { item: "stage:store:two" },
        ],
      },
      { topic: "1.10", work: [{ item: "mission:outage", points: 30 }] },
      { topic: "", work: [] },
      { topic: "", work: [] },
    ]);
  });

  it.each([1, 2])("is saved with the problem sets of periods of %i weeks", async (every) => {
    const questions = ["lesson:intro", "mission:outage"].map((item) => ({
      items: [item],
      questions: [{ id: item, minutes: 1 }],
    }));
    const term = termOf(4, every);
    const periods = draftOf(await load(source), term, {}, {});
    const sets = planWeeklySets(periods, questions, { "problem-set 1": { skipped: true } });
    expect(sets.map(({ skipped }) => skipped)).toEqual([true, false]);

    const loaded = await load(formatSyllabus(syllabusOf(periods, assignable, sets)));
    expect(loaded.setWeeks).toEqual([4]);
    const again = planWeeklySets(draftOf(loaded, term, {}, {}), questions, {}, loaded.setWeeks);
    expect(again).toEqual(sets);
  });

  it("makes combined stages one row, which is saved as it was loaded", async () => {
    const step = "{ lab: store, stages: [one, two, tow], combined: true }";
    const { lessons, missing } = await load(weekOf(step));
    expect(lessons.flat()).toMatchObject([
      { item: "lab:store:one,two", title: "Store · stages 1–3", minutes: 40, points: 10 },
    ]);
    expect(missing).toEqual([{ week: 1, item: "stage:store:tow", similar: "two" }]);
    const saved = formatSyllabus(syllabusOf(draftOf({ lessons }, termOf(1), {}, {}), assignable));
    expect((await load(saved)).lessons).toEqual(lessons);
  });

  it("lists the work that the course lacks, and keeps the rest", async () => {
    const { lessons, missing } = await load(
      weekOf("lesson: raft-election", "lab: qeueu", "{ lab: store, stages: [one, tow] }"),
    );
    expect(lessons.flat().map(({ item }) => item)).toEqual(["stage:store:one"]);
    expect(missing).toEqual([
      { week: 1, item: "lesson:raft-election" },
      { week: 1, item: "lab:qeueu", similar: "queue" },
      { week: 1, item: "stage:store:tow", similar: "two" },
    ]);
  });
});

it.each<[name: string, content: BlobPart, message: RegExp]>([
  ["an empty file", "", /^Line 1: A syllabus starts with/],
  ["a roster", "name,email\nAda,ada@example.org\n", /^Line 1: A syllabus starts with/],
  ["a course.yaml", "# Ours\nmodules: []\n", /^Line 2: There is no field “modules”/],
  ["no weeks", "weeks: []", /1 to 52 weeks/],
  ["53 weeks", `weeks:\n${"  - topic: x\n".repeat(53)}`, /^Line 54: .*1 to 52 weeks/],
  ["a tab", "weeks:\n\t- topic: x\n", /^Line 2: .* with a tab/],
  ["an open bracket", "weeks: [\n", /This is not valid YAML/],
  ["a colon in a topic", "weeks:\n  - topic: Raft: logs\n", /^Line 2: .*contains a colon/],
  ["a comma in braces", "weeks:\n  - { topic: a, b }\n", /^Line 2: .*whole text: "a, b"/],
  ["a second document", `${weekOf("lab: queue")}---\nweeks:\n`, /^Line 4: .*second document/],
  ["a missing dash", "weeks:\n  - topic: a\n    topic: b\n", /^Line 3: This field appears twice/],
  ["work that is no list", "weeks:\n  - work: queue\n", /^Line 2: A week has/],
  ["a list as a topic", "weeks:\n  - topic: [a]\n", /^Line 2: A topic is/],
  ["a misspelled field", weekOf("lab: queue", "mision: outage"), /^Line 4: .*“mision”/],
  ["a full-width colon", weekOf("lab：queue"), /^Line 3: .*full-width colon/],
  ["two kinds in a step", weekOf("{ lab: queue, lesson: intro }"), /exactly one/],
  ["an alias", weekOf("&a { lab: queue }", "*a"), /^Line 3: .*starts with &/],
  ["a topic that a # cuts", "weeks:\n  - topic: Rehearsal #2\n", /^Line 2: A # /],
  ["a topic that is all comment", "weeks:\n  - topic: #1 queues\n", /^Line 2: A # /],
  ["a tag", "weeks:\n  - topic: !important queues\n", /^Line 2: .*starts with !/],
  ["points in hexadecimal", weekOf("{ lab: queue, points: 0x10 }"), /whole number/],
  ["a missing id", weekOf("lab:"), /^Line 3: Write one id/],
  ["a mission's stages", weekOf("{ mission: outage, stages: [one] }"), /Only a lab/],
  ["a whole lab that is combined", weekOf("{ lab: queue, combined: true }"), /needs a lab with/],
  ["half a point", weekOf("{ lab: queue, points: 1.5 }"), /whole number/],
  ["too many points", weekOf("{ lab: queue, points: 1001 }"), /from 0 to 1000/],
  ["points for reading", weekOf("{ lesson: intro, points: 1 }"), /earns no points/],
  ["repeated work", weekOf("lab: queue", "lab: queue"), /^Line 4: .*“queue” is already on line 3/],
  ["only empty weeks", "weeks:\n  - topic: Holiday\n", /^No week has any work/],
  ["another course's file", weekOf("lab: bank"), /none of the work.*lab “bank”/],
  ["a zip file", new Uint8Array([0x50, 0x4b, 3, 4, 0, 0]), /not a UTF-8 text file/],
  ["a huge file", "#".repeat(200_000), /at most 100 KB/],
])("explains why it refuses %s", async (_name, content, message) => {
  await expect(load(content)).rejects.toThrow(message);
  await expect(load(content, "zh")).rejects.toThrow(/\p{Script=Han}/u);
});
