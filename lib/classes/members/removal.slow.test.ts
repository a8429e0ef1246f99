import { expect, it } from "vitest";
import { onOneDatabase } from "@/tests/helpers/databases";
import { refused } from "@/tests/helpers/lms/campus";
import { createClass } from "@/tests/helpers/score-history";
import { wait } from "@/tests/helpers/wait";
import { actions } from "../actions";
import { findChangedQuestions } from "../course/changed-questions";
import { listChanges } from "../history/list";
import { requireExam } from "../model/exam";
import type { ExamContent } from "../model/exam-content";
import { examContent, examOf, fourTasks, sit } from "../testing/exams";
import { askMission, askSolution } from "../testing/holds";
import { deleteAccount } from "./delete-account";
import { joinClass } from "./join";

onOneDatabase("a removed student", (databases) => {
  it("gets no more than a guest, and stays restricted by an exam that they started", async () => {
    const { teacher, ada, bob } = await createClass(await databases.fresh());
    for (const item of ["lab:other", "mission:outage"])
      await actions.assign(teacher, { item, withholdReference: true });
    const tasks = [{ kind: "mission", points: 5, pool: ["leak"] }, fourTasks[2]];
    const { examId } = await examOf(teacher, { tasks, solutions: "withheld" });
    await sit(bob, examId);
    for (const student of [ada, bob]) await actions["remove-member"](teacher, student);
    expect(await askSolution(teacher, ada.viewer, "other")).toBe("assigned");
    expect(await askMission(teacher, ada.viewer, "debrief", "outage")).toBe("exam-running");
    expect(await askMission(teacher, bob.viewer, "hints", "storm")).toBe("exam-running");
    wait(90);
    expect(await askMission(teacher, ada.viewer, "debrief", "leak")).toBe("open");
    expect(await askMission(teacher, bob.viewer, "debrief", "leak")).toBe("withheld");
  });

  it("causes no notice by deleting their account", async () => {
    const { teacher, ada } = await createClass(await databases.fresh());
    await actions["remove-member"](teacher, ada);
    await deleteAccount(teacher, ada.viewer, {});
    expect(await listChanges(teacher, { kind: "account-closed" })).toEqual([]);
  });

  it("keeps their score after an undo from an outdated page", async () => {
    const { teacher, ada, assignmentId } = await createClass(await databases.fresh());
    const { id } = await actions.excuse(teacher, { ...ada, assignmentId, reason: "Ill" });
    await actions["remove-member"](teacher, ada);
    await refused(actions["undo-adjustment"](teacher, { adjustmentId: id }), "not-found");
  });

  it("causes no notice about a changed question until they return", async () => {
    const { db, teacher, ada } = await createClass(await databases.fresh());
    const { examId } = await examOf(teacher, { tasks: [fourTasks[2]] });
    await sit(ada, examId);
    const changed: ExamContent = {
      ...examContent,
      version: async () => "v2",
      async generate(id, seed) {
        const { question, solution } = (await examContent.generate(id, seed))!;
        return { question, solution: { ...solution, answer: solution.answer === "a" ? "b" : "a" } };
      },
    };
    const exam = await requireExam(db, teacher.classId, examId);
    await actions["remove-member"](teacher, ada);
    expect(await findChangedQuestions({ db, examContent: changed }, exam)).toEqual([]);
    await joinClass(teacher, ada.viewer, { code: teacher.code });
    expect(await findChangedQuestions({ db, examContent: changed }, exam)).toHaveLength(1);
  });
});
