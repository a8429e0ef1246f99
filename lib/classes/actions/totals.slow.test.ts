/** Which work is in a total: during the term, at its end, and after a re-grade. */
import { expect, it, onTestFinished, vi } from "vitest";
import { listLostStages } from "@/lib/contract/goal";
import { getPasses } from "@/lib/progress";
import { getResult, listSubmissions, submit } from "@/lib/progress/submissions";
import { onOneDatabase } from "@/tests/helpers/databases";
import type { CodeMatcher } from "../basics/grams";
import { minuteMs } from "../basics/time";
import { listChanges, listScoreChanges } from "../history/list";
import type { Scope } from "../model/access";
import { loadOpenLabWork } from "../reports/agenda";
import { listAssignedGoals } from "../reports/assigned-goals";
import { getRegrades } from "../reports/regrades";
import { getGradebook } from "../scoring/gradebook";
import { attempt, enroll, newClass } from "../testing";
import { courseOf, gradeStages, labWith, publish } from "../testing/course";
import { answer, examOf, inMinutes, play, replayAll, sit } from "../testing/exams";
import { replayUnfinished } from "../testing/missions";
import { actions } from ".";

async function totalsOf(teacher: Scope): Promise<string[]> {
  const { rows } = await getGradebook(teacher);
  return rows.map(({ total, maximum }) => `${total}/${maximum}`);
}

function stopClock(): void {
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
}

const wait = (minutes: number) => vi.advanceTimersByTime(minutes * minuteMs);

onOneDatabase("a total", (databases) => {
  it("gets undated work when the class is archived, after a list of the zeros", async () => {
    const teacher = await newClass(await databases.fresh());
    const ed = await enroll(teacher);
    const flo = await enroll(teacher);
    for (const item of ["lab:queue", "lab:other"])
      await actions.assign(teacher, { item, points: 10, partialCredit: true });
    const rubric = [{ name: "Score", points: 20 }];
    const { id: assignmentId } = await actions["add-column"](teacher, { name: "Oral", rubric });
    for (const student of [ed, flo]) await attempt(student, "2020-01-01");
    await attempt(flo, "2020-01-02", { "two.a": "" }, { labId: "other" });
    const marks = [{ ...rubric[0], score: 15 }];
    await actions.mark(teacher, { assignmentId, memberId: flo.memberId, marks });
    expect(await totalsOf(teacher)).toEqual(["10/10", "10/10"]);

    const changes = ["0/10", "5/10", "0/20", "15/20"].map((after) => ({ after }));
    await expect(
      actions.archive(teacher, { archived: true, askFirst: true }),
    ).rejects.toMatchObject({
      code: "work-unfinished",
      details: { changes },
    });
    await actions.archive(teacher, { archived: true });
    expect(await totalsOf(teacher)).toEqual(["10/40", "30/40"]);
    await actions.archive(teacher, { archived: false });
    expect(await totalsOf(teacher)).toEqual(["10/10", "10/10"]);
  });

  it("is not said to lose a reading when the class is restored", async () => {
    const teacher = await newClass(await databases.fresh());
    await enroll(teacher);
    for (const item of ["lab:queue", "lesson:intro"]) await actions.assign(teacher, { item });
    await actions.archive(teacher, { archived: true });
    await expect(
      actions.archive(teacher, { archived: false, askFirst: true }),
    ).rejects.toMatchObject({ code: "scores-would-change", details: { count: 1 } });
  });

  it("gets a grade that arrives after the class was archived", async () => {
    const teacher = await newClass(await databases.fresh());
    const ada = await enroll(teacher);
    await actions.assign(teacher, { item: "lab:queue", points: 10 });
    const files = { "queue.ts": "// mine" };
    await submit(ada.db, ada.viewer, ada.catalog.labs.get("queue")!, { files });
    await actions.archive(teacher, { archived: true });
    expect(await totalsOf(teacher)).toEqual(["0/10"]);
    await gradeStages(teacher, () => []);
    expect(await totalsOf(teacher)).toEqual(["10/10"]);
  });

  it("keeps an exam's work that arrived in time, whatever the student sends later", async () => {
    stopClock();
    const teacher = await newClass(await databases.fresh());
    const ada = await enroll(teacher);
    const { examId, assignmentId } = await examOf(teacher);
    const paper = await sit(ada, examId);
    const playedAt = Date.now();
    const run = { isFinished: false, playedAt };
    await answer(ada, examId, paper, 2, true);
    await play(ada, examId, paper.tasks[0], ["half"], run);
    async function replay(): Promise<string[]> {
      await replayUnfinished(teacher);
      await replayAll(teacher.db);
      return totalsOf(teacher);
    }
    wait(62);
    const inTime = await replay();
    expect((await getGradebook(teacher)).rows[0]?.total).toBeGreaterThan(6);

    await answer(ada, examId, paper, 3, true, playedAt);
    await play(ada, examId, paper.tasks[0], ["half", "fix", "diagnose"], run);
    await play(ada, examId, paper.tasks[1], ["crash"], { playedAt });
    expect(await replay()).toEqual(inTime);
    expect((await getGradebook(teacher)).rows[0]?.results).toMatchObject([{ status: "review" }]);
    await actions["accept-late-work"](teacher, { assignmentId, memberId: ada.memberId });
    expect(await totalsOf(teacher)).toEqual(["30/40"]);
  });

  it("keeps an exam while the student sits it again", async () => {
    stopClock();
    const teacher = await newClass(await databases.fresh());
    const ada = await enroll(teacher);
    const { examId, assignmentId } = await examOf(teacher);
    await answer(ada, examId, await sit(ada, examId), 3, true);
    wait(62);
    await actions["make-up"](teacher, {
      assignmentId,
      memberId: ada.memberId,
      opens: inMinutes(0),
    });
    await answer(ada, examId, await sit(ada, examId), 2, true);
    expect(await totalsOf(teacher)).toEqual(["4/40"]);
    wait(62);
    expect(await totalsOf(teacher)).toEqual(["6/40"]);
  });

  it("falls by a re-grade only if the instructor chooses so, and only in that class", async () => {
    const teacher = await newClass(await databases.fresh());
    const colleague = await newClass(teacher.db);
    const ada = await enroll(teacher);
    await enroll(colleague, ada.viewer);
    const terms = { item: "lab:queue", points: 10, due: "2020-02-01T00:00", latePenalty: 100 };
    const { id: assignmentId } = await actions.assign(teacher, { ...terms, partialCredit: true });
    await actions.assign(colleague, terms);
    await attempt(ada, "2020-01-01");
    async function regradeWith(version: string, failing: string[]): Promise<void> {
      await publish([teacher, colleague], courseOf([labWith(["one", "two"], { version })]));
      await actions.regrade(teacher, { assignmentId });
      await gradeStages(teacher, () => failing);
    }
    const replace = (replaced: boolean, more = {}) =>
      actions["replace-grades"](teacher, { assignmentId, replaced, ...more });

    // The first re-grade passes too, and must not save the score later.
    await regradeWith("reworded", []);
    await regradeWith("repaired", ["two"]);
    await expect(replace(true, { askFirst: true })).rejects.toMatchObject({
      details: { changes: [{ before: "10/10", after: "5/10", direction: "fall" }] },
    });
    expect(await totalsOf(teacher)).toEqual(["10/10"]);

    await replace(true, { reason: "Weak test" });
    await replace(true);
    expect([await totalsOf(teacher), await totalsOf(colleague)]).toEqual([["5/10"], ["10/10"]]);
    expect(await getPasses(ada.db, ada.viewer)).toHaveLength(1);
    expect((await getRegrades(teacher, assignmentId)).rows).toMatchObject([{ change: "lowered" }]);
    const entries = await listChanges(teacher, { kind: "replace-grades" });
    expect(entries).toMatchObject([{ reason: "Weak test" }]);
    expect(await listScoreChanges(teacher, { changeIds: [entries[0]!.id] })).toMatchObject([
      { before: "10/10", after: "5/10" },
    ]);

    await replace(false);
    expect(await totalsOf(teacher)).toEqual(["10/10"]);
  });

  it("keeps the flags through a re-grade that lowers it, and names the stage to fix", async () => {
    const prints = Array.from({ length: 50 }, (_, hash) => ({ hash, from: 1, to: 1 }));
    const match: CodeMatcher = (files) => {
      const isInReference = files["queue.ts"]!.includes("copied");
      return prints.map((each) => ({ ...each, stages: ["one"], path: "queue.ts", isInReference }));
    };
    const teacher = {
      ...(await newClass(await databases.fresh())),
      loadCodeMatcher: async () => match,
    };
    const ada = await enroll(teacher);
    const bo = await enroll(teacher);
    const { id: assignmentId } = await actions.assign(teacher, { item: "lab:queue" });
    await attempt(ada, "2020-01-01", {}, { source: "// copied" });
    await attempt(bo, "2020-01-01");
    const view = { userId: bo.viewer.id, lab: "queue", openedAt: new Date("2020-01-02") };
    await teacher.db.referenceView.create({ data: view });

    const repaired = labWith(["one", "two"], { version: "repaired" });
    await publish([teacher], courseOf([repaired]));
    await actions.regrade(teacher, { assignmentId });
    await gradeStages(teacher, () => ["two"]);
    await actions["replace-grades"](teacher, { assignmentId, replaced: true });
    async function describe({ viewer }: Scope) {
      const work = await loadOpenLabWork(teacher, viewer, ["queue"]);
      const { score, mostlyReference, openedReference } = work[0]!.result;
      const lost = listLostStages(listAssignedGoals(teacher.catalog, work));
      return { hasPoints: score > 0, mostlyReference, openedReference, lost };
    }
    const lowered = { hasPoints: false, openedReference: false, lost: ["two"] };
    expect(await describe(ada)).toEqual({ ...lowered, mostlyReference: true });
    expect(await describe(bo)).toEqual({ ...lowered, mostlyReference: false });
    const [rerun] = await listSubmissions(ada.db, ada.viewer);
    const result = await getResult(ada.db, ada.viewer, teacher.gradeKey, rerun!.id);
    expect(result).not.toHaveProperty("passedEarlierVersion");

    await submit(bo.db, bo.viewer, repaired, { files: { "queue.ts": "// copied" } });
    await gradeStages(teacher, () => []);
    expect(await describe(bo)).toMatchObject({ hasPoints: true, mostlyReference: true, lost: [] });
  });
});
