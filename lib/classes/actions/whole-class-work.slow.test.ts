import { readFileSync } from "node:fs";
import path from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { migrationsFolder } from "@/lib/db/migrations";
import { onEachDatabase, root } from "@/tests/helpers/databases";
import { wait } from "@/tests/helpers/wait";
import type { Scope } from "../model/access";
import { getGradebook, workOf } from "../scoring/gradebook";
import { attempt, enroll, newClass } from "../testing";
import { answer, examOf, inMinutes, sit } from "../testing/exams";
import { problemSetOf } from "../testing/problem-sets";
import { getExamStanding } from "../work/sitting";
import { actions } from ".";

beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2027-04-01T01:00Z") }));
afterEach(() => void vi.useRealTimers());

/** For each student, the sections whose assignments they have. */
async function listWork(teacher: Scope): Promise<Record<string, string>> {
  const book = await getGradebook(teacher);
  const entries = book.rows.map((row) => {
    const sections = workOf(book, row).map(({ assignment }) => assignment.section);
    return [row.student.section || "none", sections.join()];
  });
  return Object.fromEntries(entries);
}

const invite = (teacher: Scope, section: string) =>
  actions.invite(teacher, { name: `In ${section}`, section, role: "student" });

/** The sections' work is due on consecutive days. */
const assignTo = (teacher: Scope, sections: readonly string[]) =>
  actions.assign(teacher, {
    item: "lab:queue",
    points: 30,
    bySection: sections.map((section, day) => ({ section, due: inMinutes(1440 * (day + 1)) })),
  });

onEachDatabase("work with a date for each section", (databases, provider) => {
  async function setUp(sections = ["Mon", "Wed"]) {
    const teacher = await newClass(await databases.fresh());
    const cy = await enroll(teacher);
    for (const section of sections) await invite(teacher, section);
    return { teacher, cy };
  }

  it("gives a student without a section the same total for the same work", async () => {
    const { teacher, cy } = await setUp();
    await actions.assign(teacher, { item: "lab:other", points: 10 });
    await assignTo(teacher, ["Mon", "Wed"]);
    await attempt(cy, "2027-03-01", {}, { labId: "other" });
    await actions.archive(teacher, { archived: true });
    const { rows } = await getGradebook(teacher);
    expect(rows.map(({ maximum }) => maximum)).toEqual([40, 40, 40]);
    expect(rows[0]?.percent).toBe(25);
  });

  it("gives the last date, also to a later section, after an edit and in a copy", async () => {
    const { teacher } = await setUp();
    const { ids = [] } = await assignTo(teacher, ["Mon", "wed"]);
    await invite(teacher, "Fri");
    expect(await listWork(teacher)).toEqual({ none: "wed", Mon: "Mon", Wed: "wed", Fri: "wed" });
    await actions["update-assignment"](teacher, { assignmentId: ids[0], due: inMinutes(9000) });
    expect(await listWork(teacher)).toEqual({ none: "Mon", Mon: "Mon", Wed: "wed", Fri: "Mon" });

    const renaming = { oldSections: ["wed"], newSections: ["Thu"], firstDue: "2027-09-01" };
    const { id: classId } = await actions.copy(teacher, { name: "Next", ...renaming });
    const next = { ...teacher, classId };
    for (const section of ["", "Thu", "Wed"]) await invite(next, section);
    expect(await listWork(next)).toEqual({ none: "Mon", Thu: "Thu", Wed: "Mon" });
  });

  it("is only for the chosen sections as long as one is left out", async () => {
    const { teacher } = await setUp(["Mon", "Wed", "Fri"]);
    await assignTo(teacher, ["Mon", "Wed"]);
    const withoutFriday = { none: "", Mon: "Mon", Wed: "Wed", Fri: "" };
    expect(await listWork(teacher)).toEqual(withoutFriday);
    const { id: assignmentId } = await assignTo(teacher, ["Fri"]);
    expect(await listWork(teacher)).toMatchObject({ none: "Wed", Fri: "Fri" });
    await actions.unassign(teacher, { assignmentId });
    expect(await listWork(teacher)).toEqual(withoutFriday);
  });

  it.each([
    { kind: "ahead", year: 2099, sections: ["Mon", "Wed"], archived: false, gets: "wed" },
    { kind: "past due", year: 2020, sections: ["Mon", "Wed"], archived: false, gets: "" },
    { kind: "archived", year: 2099, sections: ["Mon", "Wed"], archived: true, gets: "" },
    { kind: "partial", year: 2099, sections: ["Mon", "Wed", "Fri"], archived: false, gets: "" },
  ])("converts stored work that is $kind", async ({ year, sections, archived, gets }) => {
    const { teacher } = await setUp(sections);
    const bySection = ["Mon", "wed"].map((section, n) => ({
      section,
      due: `${year}-01-0${n + 1}T12:00`,
    }));
    await actions.assign(teacher, { item: "lab:queue", bySection });
    await teacher.db.assignment.updateMany({ data: { coversAllBut: null } });
    await actions.archive(teacher, { archived });

    const folder = path.join(migrationsFolder(root, provider), "20270109021000_cover_whole_class");
    const [, conversion] = readFileSync(path.join(folder, "migration.sql"), "utf8").split(";");
    await teacher.db.$executeRawUnsafe(conversion!);
    expect(await listWork(teacher)).toMatchObject({ none: gets, Mon: "Mon", Wed: "wed" });
  });

  it("keeps a student's answers when another section's date becomes the last", async () => {
    const { teacher, cy } = await setUp();
    const timesOf = (...sections: string[]) =>
      sections.map((section, n) => ({ section, opens: "", closes: inMinutes(600 * (n + 1)) }));
    const { examId, settings } = await problemSetOf(teacher, { times: timesOf("Mon", "Wed") });
    await answer(cy, examId, await sit(cy, examId), 0, true);
    await actions["save-exam"](teacher, { ...settings, examId, times: timesOf("Wed", "Mon") });
    wait(2000);
    expect((await getGradebook(teacher)).rows[0]).toMatchObject({ total: 5, maximum: 10 });
  });

  it("keeps the extra time of a student without a section when an exam gets such dates", async () => {
    const { teacher, cy } = await setUp();
    const { examId, assignmentId, settings } = await examOf(teacher);
    await actions["extra-time"](teacher, { assignmentId, memberId: cy.memberId, minutes: 15 });
    const times = ["Mon", "Wed"].map((section, day) => ({ section, opens: inMinutes(day * 1440) }));
    await actions["save-exam"](teacher, { ...settings, examId, times });
    expect(await getExamStanding(cy, examId)).toMatchObject({ phase: "waiting", minutes: 75 });
  });
});
