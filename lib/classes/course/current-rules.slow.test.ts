/** The totals of a class that an earlier release has left, before and after it gets today's rules. */
import { expect, it } from "vitest";
import type { Database } from "@/lib/db";
import { onOneDatabase } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { runJobs } from "../basics/jobs";
import { listChanges, listScoreChanges } from "../history/list";
import type { Scope } from "../model/access";
import { getGradebook } from "../scoring/gradebook";
import { attempt, enroll, newClass } from "../testing";
import { listAffected } from "./affected";
import { listRuleChanges } from "./current-rules";
import { recordPublished } from "./published";

/** Both students have the lab and miss a mission that is in no category. One has an oral check. */
async function createEarlierClass(db: Database, archivedAt: Date | null = null) {
  const teacher = await newClass(db);
  const ed = await enroll(teacher);
  const flo = await enroll(teacher);
  await actions.assign(teacher, { item: "lab:queue", points: 10 });
  await actions.assign(teacher, { item: "mission:outage", points: 10, due: "2020-01-01T00:00" });
  const rubric = [{ name: "Score", points: 20 }];
  const { id: assignmentId } = await actions["add-column"](teacher, { name: "Oral", rubric });
  const marks = [{ ...rubric[0], score: 15 }];
  await actions.mark(teacher, { assignmentId, memberId: flo.memberId, marks });
  for (const student of [ed, flo]) await attempt(student, "2020-01-01");
  const categories = [{ name: "All", weight: 100, kinds: ["lab", "manual"] }];
  await db.class.update({
    where: { id: teacher.classId },
    data: { categories: JSON.stringify(categories), hasFormerRules: true, archivedAt },
  });
  return teacher;
}

async function percentsOf(teacher: Scope) {
  return (await getGradebook(teacher)).rows.map(({ percent }) => percent);
}

async function upgrade(site: Scope): Promise<void> {
  const jobs = await listRuleChanges(site);
  expect(await runJobs([...jobs, ...jobs])).toEqual([]);
}

onOneDatabase("an upgrade", (databases) => {
  it("records once whose totals change in a running class, and why", async () => {
    const teacher = await createEarlierClass(await databases.fresh());
    expect(await percentsOf(teacher)).toEqual([100, 83.33]);
    await upgrade(teacher);
    expect(await percentsOf(teacher)).toEqual([25, 62.5]);

    const entries = await listChanges(teacher, { kind: "new-rules" });
    const values = [
      { field: "due", subject: { en: "Oral" } },
      { field: "category", subject: { en: "Outage" }, after: "All" },
    ];
    expect(entries).toMatchObject([{ values }]);
    expect(await listScoreChanges(teacher, { changeIds: [entries[0]!.id] })).toMatchObject([
      { title: { en: "Oral" }, before: "", after: "0/20" },
      { item: "total", before: "100%", after: "25%" },
      { item: "total", before: "83.33%", after: "62.5%" },
    ]);
  });

  it("first tells the host which scores it will change, and changes none yet", async () => {
    const teacher = await createEarlierClass(await databases.fresh());
    expect(await listAffected(teacher)).toMatchObject([
      {
        changesScores: true,
        lines: [
          "Oral: This column gets a due date in the past, so 1 empty row becomes a zero.",
          "The new rules for totals change the percentage of 2 of 2 students. The class's History will list them.",
        ],
      },
    ]);
    expect(await percentsOf(teacher)).toEqual([100, 83.33]);
    await upgrade(teacher);
    expect(await listAffected(teacher)).toEqual([]);
  });

  it("gives a column no date while most of its rows are empty", async () => {
    const teacher = await createEarlierClass(await databases.fresh());
    await enroll(teacher);
    await upgrade(teacher);
    expect(await percentsOf(teacher)).toEqual([50, 50, 0]);
  });

  it("adds no entry where nothing changes", async () => {
    const teacher = await newClass(await databases.fresh());
    await teacher.db.class.updateMany({ data: { hasFormerRules: true } });
    expect(await listAffected(teacher)).toEqual([]);
    await upgrade(teacher);
    expect([await listChanges(teacher), await listRuleChanges(teacher)]).toEqual([[], []]);
  });

  it("leaves an archived class as it is, until it is restored", async () => {
    const teacher = await createEarlierClass(await databases.fresh(), new Date("2021-01-01"));
    await recordPublished(teacher);
    expect(await listAffected(teacher)).toEqual([]);
    await upgrade(teacher);
    const restoring = actions.archive(teacher, { archived: false, askFirst: true });
    await expect(restoring).rejects.toMatchObject({ code: "scores-would-change" });
    expect(await percentsOf(teacher)).toEqual([100, 83.33]);
    await actions.archive(teacher, { archived: false });
    expect(await percentsOf(teacher)).toEqual([25, 62.5]);
  });
});
