import { describe, expect, it, vi } from "vitest";
import { onOneDatabase } from "@/tests/helpers/databases";
import { campus, refused } from "@/tests/helpers/lms/campus";
import type { Product } from "@/tests/helpers/lms/column";
import { actions } from "../actions";
import { listAssignments } from "../model/assignments";
import { attempt } from "../testing";
import { getConnections } from "./connections";
import { sendDueGrades } from "./grades";
import { countTypedGrades } from "./typed-grades";

const due = "2020-01-01T00:00";
const weights = { categories: [{ name: "Labs", weight: 100, kinds: ["lab"] }] };

onOneDatabase("An LMS's gradebook", (databases) => {
  /** A course whose one column has Ada's 10, Bo's 0, and nothing for Cy, who has an extension. */
  async function term(product: Product, { isLinked = false, sharesResults = true } = {}) {
    const school = await campus(await databases.fresh(), product);
    const { teacher, lms, connect, open, pick, send } = school;
    const { course } = lms;
    lms.sharesResults = sharesResults;
    for (const id of ["ada", "bo", "cy"]) course.members.push({ id, role: "student" });
    await connect();
    const ada = await open("ada");
    const bo = await open("bo");
    const cy = await open("cy");
    const { id: assignmentId } = await actions.assign(teacher, { item: "lab:queue", due });
    await actions.extend(teacher, { assignmentId, memberId: cy.memberId, due: "2999-01-01T00:00" });
    await attempt(ada, "2019-01-01");
    if (isLinked) await pick(["lab:queue"]);
    await send();

    const connection = async () => (await getConnections(teacher)).courses[0]!;
    return {
      ...school,
      course,
      ada,
      bo,
      cy,
      assignmentId,
      connection,
      column: course.columns[0]!,
      scores: () => course.columns.map(({ scores }) => scores),
      /** The site's own round, which comes a minute after the last. */
      async waitForRound() {
        vi.advanceTimersByTime(60_000);
        await sendDueGrades(teacher, Date.now());
      },
      async replaceTyped(seen?: string) {
        const { id: courseId, typed } = await connection();
        vi.advanceTimersByTime(60_000);
        await actions["lms-replace"](teacher, { courseId, digest: seen ?? typed.digest });
      },
    };
  }

  describe.each(["moodle", "canvas"] as const)("in %s", (product) => {
    it("keeps typed grades when scores change, and when their assignment is deleted", async () => {
      const { teacher, column, bo, cy, assignmentId, waitForRound } = await term(product);
      column.type("bo", 6);
      column.type("cy", 0);
      for (const student of [bo, cy]) await attempt(student, "2019-01-01");
      await waitForRound();
      expect(column.scores).toEqual({ ada: 10, bo: 6, cy: 0 });
      await actions.unassign(teacher, { assignmentId });
      await waitForRound();
      expect(column.scores).toEqual({ bo: 6, cy: 0 });
    });

    it("keeps typed grades and emptied cells when the points change", async () => {
      const { teacher, column, assignmentId, waitForRound } = await term(product);
      column.type("bo");
      column.type("cy", 5);
      await actions["update-assignment"](teacher, { assignmentId, due, points: 20 });
      await waitForRound();
      expect(column.scores).toEqual({ ada: 20, cy: product === "moodle" ? 10 : 5 });
    });

    it("keeps a column whose scores move to a link, and gives nobody two grades", async () => {
      const { column, pick, scores, waitForRound } = await term(product);
      column.type("bo", 6);
      await pick(["lab:queue"]);
      await waitForRound();
      expect(scores()).toEqual([{ bo: 6 }, { ada: 10 }]);
    });

    it("has either the weighted total or the assignments' scores", async () => {
      const { teacher, course, open, pick, scores, waitForRound } = await term(product);
      await actions["set-categories"](teacher, weights);
      await waitForRound();
      expect(scores()).toEqual([{}, { ada: 100, bo: 0 }]);
      await pick(["lab:other"]);
      expect(course.links[0]?.lineItem).toBeUndefined();
      await open("teacher", "0");
      await actions["set-categories"](teacher, { categories: [] });
      await waitForRound();
      expect(scores()).toEqual([{ ada: 10, bo: 0 }, {}, {}]);
    });

    it("lists the typed grades within an hour, and replaces those that the instructor saw", async () => {
      const { course, column, connection, replaceTyped, waitForRound } = await term(product);
      column.label = "Lab 1";
      column.type("ada");
      column.type("bo", 6);
      vi.advanceTimersByTime(3_600_000);
      await waitForRound();
      const { typed } = await connection();
      expect(typed.columns).toEqual([
        {
          url: column.id,
          label: "Lab 1",
          grades: [
            { student: "ada", grade: null },
            { student: "bo", grade: "6/10" },
          ],
        },
      ]);

      column.type("bo", 7);
      await replaceTyped();
      expect(column.scores).toEqual({ ada: 10, bo: 7 });
      await refused(replaceTyped(typed.digest), "lti-grades-changed");
      await replaceTyped();
      expect([column.scores, (await connection()).typed.columns]).toEqual([{ ada: 10, bo: 0 }, []]);

      vi.setSystemTime(Math.ceil(Date.now() / 3_600_000) * 3_600_000);
      await waitForRound();
      const requests = course.resultRequests + course.scoreRequests;
      await waitForRound();
      expect(course.resultRequests + course.scoreRequests, "a quiet minute").toBe(requests);
    });

    it.each([true, false])("knows its scores under a teacher's maximum (%s)", async (isLinked) => {
      const { teacher, column, ada, cy, assignmentId, send } = await term(product, { isLinked });
      column.typeMaximum(50);
      await send();
      const { memberId } = ada;
      await actions.override(teacher, { assignmentId, memberId, score: 7, reason: "Agreed" });
      await attempt(cy, "2019-01-01");
      await send();
      expect(column.scores).toEqual({ ada: 35, bo: 0, cy: 50 });
    });
  });

  // Few students' cells are read one by one, and many as a whole column.
  describe.each([0, 3])("after Canvas has merged accounts, with %i more students", (count) => {
    async function mergedTerm() {
      const school = await term("canvas");
      const { members } = school.course;
      for (let n = 0; n < count; n++) {
        members.push({ id: `more-${n}`, role: "student" });
        await school.open(`more-${n}`);
      }
      for (const member of members)
        if (["bo", "cy"].includes(member.id)) member.mergedInto = `other-${member.id}`;
      return school;
    }

    it("still sends their scores", async () => {
      const { column, bo, connection, send } = await mergedTerm();
      await attempt(bo, "2019-01-01");
      await send();
      expect([column.scores.bo, (await connection()).typed.columns]).toEqual([10, []]);
    });

    it("keeps a grade that was typed before our first score, and an erasure", async () => {
      const { column, bo, cy, connection, send } = await mergedTerm();
      column.type("bo");
      column.type("cy", 9);
      for (const student of [bo, cy]) await attempt(student, "2019-01-01");
      await send();
      expect([column.scores.bo, column.scores.cy]).toEqual([undefined, 9]);
      expect((await connection()).typed.columns[0]?.grades).toEqual([
        { student: "bo", grade: null },
        { student: "cy", grade: "9/10" },
      ]);
    });
  });

  it("keeps Canvas's EX only where it has replaced a score, as the manual says", async () => {
    const { column, bo, cy, send } = await term("canvas");
    for (const id of ["bo", "cy"]) column.excuse(id);
    for (const student of [bo, cy]) await attempt(student, "2019-01-01");
    await send();
    expect([column.scores, [...column.excused]]).toEqual([{ ada: 10, cy: 10 }, ["bo"]]);
  });

  it("keeps Canvas's EX for a student who is excused here too", async () => {
    const { teacher, column, cy, assignmentId, send } = await term("canvas");
    column.excuse("cy");
    await actions.excuse(teacher, { assignmentId, memberId: cy.memberId, reason: "Ill" });
    await attempt(cy, "2019-01-01");
    await send();
    expect([column.scores, [...column.excused]]).toEqual([{ ada: 10, bo: 0 }, ["cy"]]);
  });

  it("takes a cell back once the gradebook has the same score", async () => {
    const { teacher, column, bo, assignmentId, connection, send } = await term("canvas");
    column.type("bo", 6);
    await send();
    for (const score of [6, 8]) {
      await actions.override(teacher, { assignmentId, memberId: bo.memberId, score, reason: "Ok" });
      await send();
      expect([column.scores.bo, (await connection()).typed.columns]).toEqual([score, []]);
    }
  });

  describe("after a restore", () => {
    /** The LMS has Bo's 6, which the restored gradebook and its record of sent scores lack. */
    async function restoredTerm() {
      const school = await term("moodle");
      const { teacher, bo, assignmentId, send } = school;
      const override = (score: number) =>
        actions.override(teacher, { assignmentId, memberId: bo.memberId, score, reason: "Ok" });
      const where = { id: bo.memberId };
      const data = await teacher.db.classMember.findUniqueOrThrow({
        where,
        select: { ltiScores: true },
      });
      await override(6);
      await send();
      await override(0);
      await teacher.db.classMember.update({ where, data });
      // The next rounds are not the first of an hour, which reads every cell.
      vi.setSystemTime(Math.ceil(Date.now() / 3_600_000) * 3_600_000);
      await send();
      return { ...school, override };
    }

    it("follows the gradebook again as soon as the lost score is entered", async () => {
      const { column, override, waitForRound } = await restoredTerm();
      for (const score of [6, 8]) {
        await override(score);
        await waitForRound();
      }
      expect(column.scores.bo).toBe(8);
    });

    it("keeps a score that differs, and counts it until it is replaced", async () => {
      const { teacher, column, bo, override, replaceTyped, waitForRound } = await restoredTerm();
      await override(8);
      await waitForRound();
      await actions.archive(teacher, { archived: true });
      expect([column.scores.bo, await countTypedGrades(teacher)]).toEqual([6, 1]);
      await expect(countTypedGrades(bo)).rejects.toThrow();

      await replaceTyped();
      expect([column.scores.bo, await countTypedGrades(teacher)]).toEqual([8, 0]);
    });
  });

  it("counts a typed grade that stays beside the weighted total", async () => {
    const { teacher, column, send } = await term("canvas");
    column.type("bo", 6);
    await actions["set-categories"](teacher, weights);
    await send();
    expect(await countTypedGrades(teacher)).toBe(1);
  });

  it("knows a score as its own although the LMS's response was lost", async () => {
    const { teacher, course, column, bo, assignmentId, send } = await term("canvas");
    const override = (score: number) =>
      actions.override(teacher, { assignmentId, memberId: bo.memberId, score, reason: "Ok" });
    await override(6);
    course.failsAfterScore = course.scoreRequests + 1;
    await refused(send(), "lti-unreachable", /504/);
    await override(8);
    await send();
    expect(column.scores.bo).toBe(8);
  });

  it("lists Moodle's overrides until they are removed there", async () => {
    const { column, connection, replaceTyped, send } = await term("moodle", { isLinked: true });
    column.type("ada", 6);
    await send();
    await replaceTyped();
    expect((await connection()).typed.columns).toMatchObject([{ grades: [{ grade: "6/10" }] }]);
    column.removeOverride("ada");
    await send();
    expect([column.scores.ada, (await connection()).typed.columns]).toEqual([10, []]);
  });

  it.each(["the link's points", "Moodle's maximum"])(
    "does not take a typed 6 for its own 3 after doubling %s",
    async (doubled) => {
      const isLinked = doubled === "the link's points";
      const { teacher, column, bo, assignmentId, connection, send } = await term("moodle", {
        isLinked,
      });
      const override = (score: number) =>
        actions.override(teacher, { assignmentId, memberId: bo.memberId, score, reason: "Ok" });
      await override(3);
      await send();
      column.type("bo", 6);
      if (isLinked) await actions["update-assignment"](teacher, { assignmentId, due, points: 20 });
      else column.typeMaximumWithoutRescaling(20);
      await override(4);
      await send();
      expect(column.scores.bo).toBe(6);
      expect((await connection()).typed.columns).toMatchObject([{ grades: [{ student: "bo" }] }]);
    },
  );

  it("keeps Moodle's feedback, and goes on after a locked grade", async () => {
    const { teacher, column, ada, bo, assignmentId, send } = await term("moodle");
    column.feedback.bo = "Come to office hours.";
    column.locked.add("ada");
    await actions.excuse(teacher, { assignmentId, memberId: ada.memberId, reason: "Ill" });
    await attempt(bo, "2019-01-01");
    await refused(send(), "lti-unreachable", /^Queue, ada: HTTP 500/);
    expect(column).toMatchObject({ scores: { bo: 10 }, feedback: { bo: "Come to office hours." } });
  });

  it("knows its scores after the course is connected again", async () => {
    const { teacher, column, bo, connect, open, send } = await term("moodle");
    await actions["lms-disconnect"](teacher, {});
    await attempt(bo, "2019-01-01");
    column.type("cy", 4);
    await connect();
    // The LMS hides all names, so these get new entries, into which the launches merge the old ones.
    await actions["lms-roster"](teacher, {});
    for (const id of ["ada", "bo", "cy"]) await open(id);
    await send();
    expect(column.scores).toEqual({ ada: 10, bo: 10, cy: 4 });
  });

  it("changes only the cells whose score has changed if it may not read them, and says so", async () => {
    const { teacher, column, connection, scores, send } = await term("canvas", {
      sharesResults: false,
    });
    column.type("cy", 4);
    await actions["set-categories"](teacher, weights);
    await send();
    expect(scores()).toEqual([{ cy: 4 }, { ada: 100, bo: 0 }]);
    expect(await connection()).toMatchObject({ canReadGrades: false, error: null });
  });

  it("keeps the links' scores if it may not create a column for the total", async () => {
    const { teacher, lms, open, connection, scores, send } = await term("moodle", {
      isLinked: true,
    });
    lms.managesColumns = false;
    await open("teacher");
    await actions["set-categories"](teacher, weights);
    await send();
    expect(scores()).toEqual([{ ada: 10, bo: 0 }]);
    expect(await connection()).toMatchObject({ total: "missing", withoutColumn: [] });
  });

  it("does not assign a lab's stage a second time", async () => {
    const { teacher, course, open, pick } = await term("moodle");
    await pick(["stage:queue:one", "lab:other", "stage:other:two"]);
    for (const link of ["0", "1", "2"]) await open("ada", link);
    expect((await listAssignments(teacher)).map(({ item }) => item).toSorted()).toEqual([
      "lab:other",
      "lab:queue",
    ]);
    expect(course.columns.map(({ resourceId }) => resourceId)).toEqual(["lab:queue", "lab:other"]);
  });

  it("does not bring a deleted assignment back when its link is opened", async () => {
    const { teacher, assignmentId, open, pick } = await term("moodle", { isLinked: true });
    await actions.unassign(teacher, { assignmentId });
    expect((await open("ada", "0")).path).toBe("/labs/queue");
    expect(await listAssignments(teacher)).toEqual([]);
    await pick(["lab:queue"]);
    expect(await listAssignments(teacher)).toMatchObject([{ item: "lab:queue" }]);
  });
});
