/** A lab that is taken out of the course and put back. */
import { expect, it } from "vitest";
import { getPasses } from "@/lib/progress";
import { getDraft, saveDraft } from "@/lib/progress/drafts";
import { campus } from "@/tests/helpers/lms/campus";
import { onOneDatabase } from "@/tests/helpers/databases";
import type { Scope } from "../model/access";
import { actions } from "../actions";
import { createCatalog } from "../model/catalog";
import { getAttempt } from "../reports/attempts";
import { getAgenda } from "../reports/agenda";
import { csvWriters } from "../reports/csv";
import { getGradebook } from "../scoring/gradebook";
import { getStudentRecord } from "../reports/student-record";
import { sendGradesNow } from "../lti/grades";
import { attempt, enroll, lab, newClass } from "../testing";

const homework = { item: "lab:queue", due: "2020-03-01T23:59", partialCredit: "true" };
const unlisted = createCatalog([], [lab]);
const deleted = createCatalog([]);
const scoresIn = async (scope: Scope) =>
  (await getGradebook(scope)).rows.map(({ total }) => total).sort((a, b) => a - b);

onOneDatabase("a lab that is left out", (databases) => {
  it("keeps its passes, drafts, assignment and scores until it is back", async () => {
    const db = await databases.fresh();
    const teacher = await newClass(db);
    const done = await enroll(teacher);
    const half = await enroll(teacher);
    await actions.assign(teacher, homework);
    const pass = await attempt(done, "2020-02-01");
    await attempt(half, "2020-02-01", { "two.a": "1" });
    const files = { "queue.ts": "// unfinished" };
    await saveDraft(db, half.viewer, { lab: lab.id, files, base: 0, device: "one" });
    const before = await getGradebook(teacher);
    expect(await scoresIn(teacher)).toEqual([5, 10]);

    expect((await getGradebook({ ...teacher, catalog: unlisted })).assignments).toMatchObject([
      { title: lab.title, leftOut: true },
    ]);
    for (const catalog of [unlisted, deleted]) {
      const scope = { ...teacher, catalog };
      expect(await scoresIn(scope)).toEqual([5, 10]);
      const book = await getGradebook(scope);
      for (const write of Object.values(csvWriters))
        expect(write(book, book.rows, "en")).toContain("10");
      expect((await getStudentRecord(scope, done.memberId)).work[0]?.result.status).toBe("done");
      expect((await getAttempt(scope, pass)).attempt.passed).toBe(true);
      expect((await getAgenda(scope, half.viewer)).work).toEqual([]);
      await expect(actions.assign(scope, { item: "stage:queue:one" })).rejects.toMatchObject({
        code: "not-found",
      });
    }

    const after = await getGradebook(teacher);
    expect([after.assignments, after.rows]).toEqual([before.assignments, before.rows]);
    expect(await getPasses(db, done.viewer)).toMatchObject([{ lab: lab.id }]);
    expect(await getDraft(db, half.viewer, lab.id)).toMatchObject({ files });
  });

  it("keeps partial credit in the LMS while its stages are unknown", async () => {
    const { teacher, lms, connect, open, send } = await campus(await databases.fresh(), "moodle");
    lms.course.members.push({ id: "ada", role: "student" });
    await connect();
    await actions.assign(teacher, homework);
    await attempt(await open("ada"), "2020-02-01", { "two.a": "1" });
    await send();
    await teacher.db.assignment.updateMany({ data: { given: null } });
    await sendGradesNow({ ...teacher, catalog: deleted }, {});
    expect(lms.course.totalOf("ada")).toEqual({ total: 5, maximum: 10 });
  });

  it("does not keep later scores out of the LMS's weighted total", async () => {
    const { teacher, lms, connect, open } = await campus(await databases.fresh(), "canvas");
    lms.course.members.push({ id: "ada", role: "student" });
    await connect();
    await actions.assign(teacher, homework);
    await actions["set-categories"](teacher, {
      categories: [{ name: "All", weight: 100, kinds: ["lab", "manual"] }],
    });
    const rubric = [{ name: "Explains", points: 10 }];
    const { id: assignmentId } = await actions["add-column"](teacher, {
      name: "Oral",
      rubric,
      due: "2020-03-01T00:00",
    });
    const { memberId } = await open("ada");
    await actions.mark(teacher, { assignmentId, memberId, marks: [{ ...rubric[0], score: 8 }] });
    await sendGradesNow({ ...teacher, catalog: deleted }, {});
    const total = lms.course.columns.find(({ label }) => label === "Weighted total");
    expect(total?.scores["ada"]).toBe(40);
  });
});
