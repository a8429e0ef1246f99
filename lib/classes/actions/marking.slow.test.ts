/** Columns that are marked by hand, and weighted categories. */
import Papa from "papaparse";
import { expect, it } from "vitest";
import type { Database } from "@/lib/db";
import { exportAccount } from "@/lib/progress/export";
import { onEachDatabase } from "@/tests/helpers/databases";
import type { Scope } from "../model/access";
import { getAgenda } from "../reports/agenda";
import { calendarOf } from "../reports/calendar";
import { csvWriters } from "../reports/csv";
import { selectRows } from "../reports/filter";
import { listUnusedCategories } from "../reports/gaps";
import { getMarkingSheet, listMarkingLinks } from "../reports/marking-sheet";
import { getStudentRecord } from "../reports/student-record";
import { getGradebook } from "../scoring/gradebook";
import { attempt, enroll, hireAssistant, newClass } from "../testing";
import { actions } from ".";

const rubric = [
  { name: "Explains", points: 6 },
  { name: "Predicts", points: 4 },
];
const oral = { name: "Oral", rubric, due: "2020-02-01T12:00" };
const refused = (answer: Promise<unknown>, code: string) =>
  expect(answer).rejects.toMatchObject({ code });

/** A class with one student and one column. */
async function setUp(db: Database, column: object = {}) {
  const teacher = await newClass(db);
  const ada = await enroll(teacher);
  const { id: assignmentId, item } = await actions["add-column"](teacher, { ...oral, ...column });
  const cell = { assignmentId, memberId: ada.memberId };
  const mark = (who: Scope, scores: (number | string)[], more: object = {}) =>
    actions.mark(who, {
      ...cell,
      marks: scores.map((score, index) => ({ ...rubric[index], score })),
      ...more,
    });
  const record = () => getStudentRecord(ada, ada.memberId);
  return { teacher, ada, cell, item, mark, record };
}

async function exported(teacher: Scope, format: keyof typeof csvWriters) {
  const book = await getGradebook(teacher);
  const text = csvWriters[format](book, book.rows, "en").slice(1);
  return Papa.parse<Record<string, string>>(text, { header: true, skipEmptyLines: true }).data;
}

onEachDatabase("a column that is marked by hand", (databases) => {
  it("gets a heading of its own in every export", async () => {
    const { teacher } = await setUp(await databases.fresh(), { name: "Section" });
    const criteria = [{ name: "Score", points: 1 }];
    await actions["add-column"](teacher, { name: "Weighted total", rubric: criteria });
    const book = await getGradebook(teacher);
    const headings = (format: keyof typeof csvWriters) =>
      Papa.parse<string[]>(csvWriters[format](book, [], "en").slice(1)).data[0];
    expect(headings("canvas")?.slice(4)).toEqual([
      "Section",
      "Section [2020-02-01]",
      "Weighted total",
    ]);
    expect(headings("moodle")?.slice(3)).toEqual(["Section", "Weighted total"]);
    expect(headings("full")).toContain("Weighted total (Score) #2");
  });

  it("counts from its due date, and shows the student each criterion", async () => {
    const { teacher, ada, mark, record } = await setUp(await databases.fresh());
    const before = await record();
    expect(before).toMatchObject({
      total: 0,
      maximum: 10,
      work: [{ result: { status: "unmarked" } }],
    });
    expect((await getAgenda(ada, ada.viewer)).work).toEqual([]);
    await mark(teacher, ["4,5", "３"], { comment: "=Clear" });
    const marks = [
      { name: "Explains", points: 6, score: 4.5 },
      { name: "Predicts", points: 4, score: 3 },
    ];
    expect(await record()).toMatchObject({
      total: 7.5,
      maximum: 10,
      lastSeen: before.lastSeen,
      work: [{ result: { status: "marked", marks, comment: "=Clear" } }],
    });
    expect(await exported(teacher, "short")).toMatchObject([{ Percent: "75", "Oral (10)": "7.5" }]);
    expect(await exported(teacher, "full")).toMatchObject([
      {
        "Oral (Score)": "7.5",
        "Oral (Explains)": "4.5",
        "Oral (Predicts)": "3",
        "Oral (Comment for the student)": "'=Clear",
      },
    ]);
    expect(await exported(teacher, "canvas")).toMatchObject([{ Oral: "10" }, { Oral: "7.5" }]);
    let account = "";
    for await (const part of exportAccount(ada.db, ada.viewer)) account += part;
    expect(account).toContain("Predicts");
  });

  it("is in the student's calendar, with a link that they can open", async () => {
    const { ada } = await setUp(await databases.fresh());
    const calendar = calendarOf(await getAgenda(ada, ada.viewer), "http://a", "en");
    expect(calendar).toContain("DTSTART:20200201T040000Z");
    expect(calendar).toContain(`http://a/en/classes/${ada.classId}\r\n`);
  });

  it("asks before an excuse replaces a colleague's early mark", async () => {
    const { teacher, cell, mark } = await setUp(await databases.fresh(), { due: "" });
    const shown = { adjustment: "" };
    await mark(teacher, [4, 3]);
    const excuse = { ...cell, reason: "Ill", edit: { shown, base: shown } };
    await refused(actions.excuse(teacher, excuse), "edit-conflict");
  });

  it("exports the staff's words as text", async () => {
    const { teacher, mark } = await setUp(await databases.fresh(), { name: "=Oral" });
    await mark(teacher, [4, 4], { comment: "4/5" });
    expect(await exported(teacher, "moodle")).toMatchObject([{ "'=Oral": "8" }]);
    await actions["set-categories"](teacher, {
      categories: [{ name: "@All", weight: 100, kinds: ["manual"] }],
    });
    expect(await exported(teacher, "full")).toMatchObject([
      { "'=Oral (Comment for the student)": "4/5\t", "'@All (100%)": "80" },
    ]);
  });

  it("refuses a score that was typed for other points", async () => {
    const { teacher, cell, mark } = await setUp(await databases.fresh());
    const doubled = rubric.map(({ name, points }) => ({ name, points: 2 * points }));
    await actions["update-column"](teacher, { ...cell, ...oral, rubric: doubled });
    await refused(mark(teacher, [6, 4]), "rubric-changed");
  });

  it("caps each criterion at its new points, and drops a removed one", async () => {
    const { teacher, cell, mark, record } = await setUp(await databases.fresh());
    await mark(teacher, [5.5, 3]);
    async function totalWith(...criteria: object[]) {
      await actions["update-column"](teacher, { ...cell, ...oral, rubric: criteria });
      const [row] = (await getMarkingSheet(teacher, cell.assignmentId)).rows;
      const { total, maximum } = await record();
      expect(row?.cell.entry?.score).toBe(total);
      return `${total}/${maximum}`;
    }
    expect(await totalWith(rubric[0]!, { name: "Predicts", points: 2 })).toBe("7.5/8");
    expect(await totalWith(rubric[0]!)).toBe("5.5/6");
    expect(await totalWith(...rubric)).toBe("8.5/10");
  });

  it("has a heading for Canvas that Canvas does not take for its own total", async () => {
    const { teacher } = await setUp(await databases.fresh(), { name: "Talk: Final Score" });
    expect((await exported(teacher, "canvas"))[0]).toMatchObject({ "Talk: Final-Score": "10" });
  });

  it("refuses bad rubrics and bad scores", async () => {
    const { teacher, cell, mark, record } = await setUp(await databases.fresh());
    const add = (bad: object[]) => actions["add-column"](teacher, { name: "Talk", rubric: bad });
    const nine = Array.from({ length: 9 }, (_, n) => ({ name: `C${n}`, points: 1 }));
    const alone = [{ name: "\u200b" }, { points: 0 }, { points: 1.5 }, { points: 1001 }].map(
      (change) => [{ name: "A", points: 1, ...change }],
    );
    for (const bad of [[], nine, [...rubric, ...rubric], ...alone])
      await refused(add(bad), "rubric-invalid");
    await refused(actions["add-column"](teacher, oral), "column-exists");
    for (const score of ["", "7", -1, "0x1", "1e0", "good"])
      await refused(mark(teacher, [score, 1]), "marks-invalid");
    await refused(mark(teacher, [1, 1], { comment: "x".repeat(501) }), "marks-invalid");
    await refused(mark(teacher, [1]), "rubric-changed");
    await refused(actions["update-assignment"](teacher, { ...cell, points: 99 }), "not-found");
    const { id: assignmentId } = await actions.assign(teacher, { item: "lab:queue" });
    await refused(mark(teacher, [1, 1], { assignmentId }), "not-found");
    await actions.archive(teacher, { archived: true });
    await refused(mark(teacher, [1, 1]), "class-archived");
    expect((await record()).adjustments).toEqual([]);
  });

  it("lets assistants mark only where allowed, and undo only their own scores", async () => {
    const { teacher, ada, cell, mark, record } = await setUp(await databases.fresh());
    const tia = await hireAssistant(teacher);
    const allow = (assistantsMayMark: boolean) =>
      actions["update-column"](teacher, { ...cell, ...oral, assistantsMayMark });
    const undo = (adjustmentId?: string) => actions["undo-adjustment"](tia, { adjustmentId });
    await refused(mark(tia, [1, 1]), "forbidden");
    expect(await listMarkingLinks(tia, ada.memberId)).toEqual([]);
    await allow(true);
    await refused(mark(ada, [6, 4]), "forbidden");
    const page = `/classes/${ada.classId}/assignments/${cell.assignmentId}/marks`;
    expect(await listMarkingLinks(tia, ada.memberId)).toMatchObject([
      { path: `${page}?student=${ada.memberId}` },
    ]);

    const first = await mark(teacher, [2, 2]);
    const second = await mark(tia, [5, 4]);
    expect((await record()).total).toBe(9);
    await refused(undo(first.cell.entry?.id), "forbidden");
    await undo(second.cell.entry?.id);
    expect(await record()).toMatchObject({
      total: 4,
      adjustments: [{ undoneById: tia.viewer.id }, { undoneAt: null }],
    });

    const third = await mark(tia, [3, 3]);
    await actions.excuse(teacher, { ...cell, reason: "Ill" });
    await refused(mark(tia, [1, 1]), "forbidden");
    await allow(false);
    await refused(undo(third.cell.entry?.id), "forbidden");
  });

  it("keeps the first of two scores that are entered at once, and a repeated one once", async () => {
    const { teacher, mark, record } = await setUp(await databases.fresh());
    const outcomes = await Promise.all([1, 2].map((n) => mark(teacher, [n, n], { version: 0 })));
    expect(outcomes.filter(({ isConflict }) => isConflict)).toHaveLength(1);
    const n = outcomes.findIndex(({ isConflict }) => !isConflict) + 1;
    expect(await mark(teacher, [n, n], { version: 0 })).toMatchObject({ isConflict: false });
    expect(await record()).toMatchObject({ total: 2 * n, adjustments: [{}] });
    await mark(teacher, [6, 4], { version: 1 });
    expect((await record()).total).toBe(10);
  });

  it("keeps scores when the rubric or the student's section changes", async () => {
    const { teacher, ada, cell, mark, record } = await setUp(await databases.fresh(), {
      section: "A",
    });
    const move = (section: string) =>
      actions["update-member"](teacher, { ...ada, name: "Ada", section });
    await refused(mark(teacher, [5, 4]), "not-found");
    expect((await getMarkingSheet(teacher, cell.assignmentId)).rows).toEqual([]);
    await move("A");
    await mark(teacher, [5, 4]);
    await move("B");
    const edit = (points: number) =>
      actions["update-column"](teacher, { ...cell, ...oral, rubric: [{ name: "All", points }] });
    await edit(8);
    expect(await record()).toMatchObject({ total: 8, maximum: 8 });
    await edit(12);
    expect(await record()).toMatchObject({ total: 9, maximum: 12 });
    expect((await getMarkingSheet(teacher, cell.assignmentId)).rows).toMatchObject([
      { cell: { entry: { score: 9, marks: rubric } } },
    ]);
  });
});

onEachDatabase("weights", (databases) => {
  const labs = { name: "Labs", weight: 30, kinds: ["lab"] };
  const exams = { name: "Exams", weight: 50, kinds: ["exam"] };
  const orals = { name: "Orals", weight: 20, kinds: ["manual"] };
  const weigh = (teacher: Scope, ...categories: object[]) =>
    actions["set-categories"](teacher, { categories });

  it("name a category with a weight that no work can reach", async () => {
    const { teacher } = await setUp(await databases.fresh());
    const listUnused = async (...categories: object[]) => {
      await weigh(teacher, ...categories);
      return listUnusedCategories(await getGradebook(teacher)).map(({ name }) => name);
    };
    await actions.assign(teacher, { item: "lab:queue", points: 30 });
    const [first, second] = [labs, exams].map(({ name }) => ({ name, weight: 50 }));
    expect(await listUnused(first!, second!, { name: "Practice", weight: 0 })).toEqual(["Exams"]);
    expect(await listUnused(first!, exams)).toEqual([]);
    expect(await listUnused(first!, { ...second, items: ["lab:queue"] })).toEqual([]);
  });

  it("weigh the categories in which something counts, in the pages and the exports", async () => {
    const { teacher, ada, mark, record } = await setUp(await databases.fresh());
    await weigh(teacher, labs, exams, orals);
    expect((await record()).percent).toBe(0);
    await actions.assign(teacher, { item: "lab:queue", points: 30 });
    await actions.assign(teacher, { item: "stage:other:one", due: "2020-01-01T00:00", points: 10 });
    await attempt(ada, "2020-01-01");
    await mark(teacher, [3, 2]);
    // (30 × 75% + 20 × 50%) / 50
    expect(await record()).toMatchObject({
      total: 35,
      percent: 65,
      byCategory: [{ percent: 75 }, { percent: null }, { percent: 50 }],
    });
    const exam = { item: "mission:outage", opens: "2020-01-01T09:00", timeLimit: 60 };
    await actions.assign(teacher, exam);
    expect((await record()).percent).toBe(32.5);
    const figures = { "Weighted total": "32.5", "Labs (30%)": "75", "Exams (50%)": "0" };
    expect(await exported(teacher, "short")).toMatchObject([figures]);
    expect(await exported(teacher, "full")).toMatchObject([figures]);
    // An LMS adds up its columns, so it would count the parts again.
    const scoresIn = async (format: "moodle" | "canvas", firstColumn: number) =>
      (await exported(teacher, format)).map((row) => Object.entries(row).slice(firstColumn));
    expect(await scoresIn("moodle", 3)).toEqual([[["Weighted total", "32.5"]]]);
    expect(await scoresIn("canvas", 5)).toEqual([
      [["Weighted total", "100"]],
      [["Weighted total", "32.5"]],
    ]);

    await enroll(teacher);
    const book = await getGradebook(teacher);
    for (const [sort, index] of [["category-0", 1] as const, ["-category-0", 0] as const])
      expect(selectRows(book, { sort })[index]?.student.id).toBe(ada.memberId);
    await weigh(teacher);
    expect(await record()).toMatchObject({ percent: 58.33, byCategory: [] });
  });

  it("follow exceptions, put other work into the first category, and are copied", async () => {
    const { teacher, item, mark, record } = await setUp(await databases.fresh(), {
      assistantsMayMark: true,
    });
    await actions.assign(teacher, { item: "mission:outage", due: "2020-01-01T00:00" });
    await mark(teacher, [6, 2]);
    await weigh(teacher, labs, { ...exams, items: [item] }, orals);
    expect(await record()).toMatchObject({
      // (30 × 0% + 50 × 80%) / 80
      percent: 50,
      byCategory: [{ total: 0 }, { total: 8 }, { total: 0 }],
    });
    const { id: classId } = await actions.copy(teacher, { name: "Next", firstDue: "2021-01-01" });
    const { assignments, categories } = await getGradebook({ ...teacher, classId });
    expect(assignments[1]).toMatchObject({
      title: { en: "Oral" },
      manual: { rubric, assistantsMayMark: true },
    });
    expect(categories.map(({ assignmentIds }) => assignmentIds.size)).toEqual([1, 1, 0]);
  });

  it("add up to 100, and put each kind of work into one category", async () => {
    const teacher = await newClass(await databases.fresh());
    await refused(weigh(teacher, labs, exams), "weights-invalid");
    const tooMuch = { ...labs, weight: 110 };
    await refused(weigh(teacher, tooMuch, { ...exams, weight: -10 }), "weights-invalid");
    for (const change of [{ name: "Labs" }, { name: " " }, { kinds: ["lab"] }])
      await refused(weigh(teacher, labs, exams, { ...orals, ...change }), "categories-invalid");
    expect((await getGradebook(teacher)).categories).toEqual([]);
    await weigh(teacher, ...[33.3, 33.4, "33.3"].map((weight, n) => ({ name: `C${n}`, weight })));
    expect((await getGradebook(teacher)).categories).toHaveLength(3);
  });
});
