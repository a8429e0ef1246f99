import { expect, it } from "vitest";
import type { Database } from "@/lib/db";
import { locales } from "@/lib/i18n/locales";
import { onEachDatabase } from "@/tests/helpers/databases";
import { listChanges, listScoreChanges } from "../history/list";
import type { Scope } from "../model/access";
import { csvWriters } from "../reports/csv";
import { findImport } from "../reports/mark-imports";
import { getMarkingSheet } from "../reports/marking-sheet";
import { getGradebook } from "../scoring/gradebook";
import { hireAssistant, newClass } from "../testing";
import { actions } from ".";

const rubric = [
  { name: "Q1", points: 6 },
  { name: "Q2", points: 4 },
];
const paper = { name: "Paper", rubric, assistantsMayMark: true, due: "2020-02-01T12:00" };
const scores = "Name,Q1,Q2,Feedback\nAda,5.5,3,=很好，继续\nBo,1,2,";

async function setUp(db: Database) {
  const teacher = await newClass(db);
  const ada = await actions.invite(teacher, {
    name: "Ada",
    studentNumber: "0027001",
    role: "student",
  });
  await actions.invite(teacher, { name: "Bo", role: "student" });
  const { id: assignmentId } = await actions["add-column"](teacher, paper);
  async function preview(text: string, who: Scope = teacher) {
    const body = { assignmentId, file: Buffer.from(text).toString("base64") };
    const shown = await actions["preview-marks"](who, body);
    const outcomes = shown.rows.map(({ problem, change }) => problem ?? change);
    const confirm = () => actions["import-marks"](who, { ...body, digest: shown.digest });
    return { ...shown, outcomes, confirm };
  }
  async function listEntries() {
    const { rows } = await getMarkingSheet(teacher, assignmentId);
    return rows.map(({ cell }) => cell.entry);
  }
  /** Imports a file, and returns a function that undoes the import. */
  async function importFile(text: string, who: Scope = teacher) {
    await (await preview(text, who)).confirm();
    const { changeId } = (await findImport(teacher, { assignmentId }))!;
    return (by: Scope = teacher) => actions["undo-import"](by, { assignmentId, changeId });
  }
  const listScores = async () => (await listEntries()).map((entry) => entry?.score);
  const decision = { assignmentId, memberId: ada.id, reason: "Ill" };
  return { teacher, assignmentId, ada, decision, preview, listEntries, importFile, listScores };
}

onEachDatabase("importing scores", (databases) => {
  it("saves nothing before the confirmation, and only once after two", async () => {
    const { teacher, preview, listEntries } = await setUp(await databases.fresh());
    const { confirm } = await preview(scores);
    expect(await listEntries()).toEqual([undefined, undefined]);
    await Promise.allSettled([confirm(), confirm()]);
    expect(await listEntries()).toMatchObject([
      { score: 8.5, marks: [{ score: 5.5 }, { score: 3 }] },
      { score: 3 },
    ]);
    expect(await teacher.db.adjustment.count()).toBe(2);

    const total = await preview("Ada\t7");
    expect(total.missing).toEqual(["Bo"]);
    await total.confirm();
    const [entry] = await listChanges(teacher, { kind: "import-marks" });
    expect(await listScoreChanges(teacher, { changeIds: [entry!.id] })).toMatchObject([
      { member: { name: "Ada" }, before: "8.5/10", after: "7/10" },
    ]);
    expect(await listEntries()).toMatchObject([
      { score: 7, marks: [], comment: "=很好，继续" },
      { score: 3 },
    ]);
  });

  it("finds nothing to change in any of our exports", async () => {
    const { teacher, preview } = await setUp(await databases.fresh());
    await actions["add-column"](teacher, { name: "Paper 2", rubric });
    await (await preview(scores)).confirm();
    const book = await getGradebook(teacher);
    for (const [format, write] of Object.entries(csvWriters)) {
      for (const locale of locales) {
        const { outcomes } = await preview(write(book, book.rows, locale));
        expect(outcomes, `${format} ${locale}`).toEqual(["none", "none"]);
      }
    }
  });

  it("saves nothing if a score or the rubric has changed since the preview", async () => {
    const { teacher, assignmentId, decision, preview, listEntries } = await setUp(
      await databases.fresh(),
    );
    const first = await preview(scores);
    await actions.override(teacher, { ...decision, score: 1 });
    await expect(first.confirm()).rejects.toMatchObject({ code: "marks-changed" });
    const second = await preview(scores);
    expect(second.rows[0]?.warnings).toEqual(["replaces-decision"]);
    const edited = rubric.map(({ name }) => ({ name, points: 10 }));
    await actions["update-column"](teacher, { ...paper, assignmentId, rubric: edited });
    await expect(second.confirm()).rejects.toMatchObject({ code: "marks-changed" });
    expect(await listEntries()).toMatchObject([{ score: 1 }, undefined]);
  });

  it("refuses a file in which no column identifies the students", async () => {
    const { preview } = await setUp(await databases.fresh());
    const { confirm } = await preview("8\n9");
    await expect(confirm()).rejects.toMatchObject({ code: "marks-without-students" });
  });

  it("undoes a whole import once, and keeps a later edit", async () => {
    const { teacher, assignmentId, decision, importFile, listScores } = await setUp(
      await databases.fresh(),
    );
    await importFile("Bo\t2");
    const undo = await importFile("Ada\t9\nBo\t9");
    await actions.override(teacher, { ...decision, score: 4 });
    await Promise.all([undo(), undo()]);
    expect(await listScores()).toEqual([4, 2]);
    const entries = await listChanges(teacher, { kind: "undo-import" });
    expect(entries).toMatchObject([{ titles: [{ en: "Paper" }] }]);
    expect(await listScoreChanges(teacher, { changeIds: [entries[0]!.id] })).toMatchObject([
      { member: { name: "Bo" }, before: "9/10", after: "2/10" },
    ]);

    const [override] = await listChanges(teacher, { kind: "override" });
    await expect(
      actions["undo-import"](teacher, { assignmentId, changeId: override!.id }),
    ).rejects.toMatchObject({ code: "not-found" });
  });

  it("stores only the scores that a second import changes, and keeps those when the first is undone", async () => {
    const { teacher, importFile, listEntries, listScores } = await setUp(await databases.fresh());
    const undoFirst = await importFile("Ada\t9\nBo\t9");
    const [, ofBo] = await listEntries();
    const undoSecond = await importFile("Ada\t7\nBo\t9", await hireAssistant(teacher));
    expect((await listEntries())[1]).toEqual(ofBo);
    await undoFirst();
    expect(await listScores()).toEqual([7, undefined]);
    await undoSecond();
    expect(await listScores()).toEqual([undefined, undefined]);
  });

  it("lets an assistant undo only their own import", async () => {
    const { teacher, importFile, listScores } = await setUp(await databases.fresh());
    const assistant = await hireAssistant(teacher);
    const undoTeachers = await importFile("Ada\t9");
    const undoOwn = await importFile("Bo\t5", assistant);
    await expect(undoTeachers(assistant)).rejects.toMatchObject({ code: "forbidden" });
    await undoOwn(assistant);
    expect(await listScores()).toEqual([9, undefined]);
  });

  it("gives an assistant the rights that they have when typing", async () => {
    const { teacher, assignmentId, ada, decision, preview, listEntries } = await setUp(
      await databases.fresh(),
    );
    await actions.excuse(teacher, decision);
    const shown = await preview(scores, await hireAssistant(teacher));
    expect(shown.outcomes).toEqual(["protected", "add"]);
    expect(JSON.stringify(shown)).not.toContain(ada.inviteCode);
    await shown.confirm();
    expect(await listEntries()).toMatchObject([{ score: null }, { score: 3 }]);
    await actions["update-column"](teacher, { ...paper, assignmentId, assistantsMayMark: false });
    await expect(shown.confirm()).rejects.toMatchObject({ code: "forbidden" });
  });
});
