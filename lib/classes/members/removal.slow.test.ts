import { expect, it } from "vitest";
import { onEachDatabase } from "@/tests/helpers/databases";
import { refused } from "@/tests/helpers/lms/campus";
import { createClass } from "@/tests/helpers/score-history";
import { wait } from "@/tests/helpers/wait";
import { actions } from "../actions";
import { findChangedQuestions } from "../course/changed-questions";
import { listChanges } from "../history/list";
import { requireExam } from "../model/exam";
import type { ExamContent } from "../model/exam-content";
import { requireMissionPartAllowed } from "../secrecy/mission-answers";
import { loadReferenceAccess } from "../secrecy/references";
import { examContent, examOf, fourTasks, sit } from "../testing/exams";
import { deleteAccount } from "./delete-account";
import { joinClass } from "./join";

onEachDatabase("a removed student", (databases) => {
  it("gets no more than a guest, and stays restricted by an exam that they started", async () => {
    const { db, teacher, ada, bob } = await createClass(await databases.fresh());
    for (const item of ["lab:other", "mission:outage"])
      await actions.assign(teacher, { item, withholdReference: true });
    const tasks = [{ kind: "mission", points: 5, pool: ["leak"] }, fourTasks[2]];
    const { examId } = await examOf(teacher, { tasks, solutions: "withheld" });
    await sit(bob, examId);
    for (const student of [ada, bob]) await actions["remove-member"](teacher, student);
    const accessTo = await loadReferenceAccess(db, ada.viewer, "always");
    expect(accessTo("other")).toBe("reference-withheld");
    await refused(requireMissionPartAllowed(db, ada.viewer, "outage", "answer"), "exam-running");
    await refused(requireMissionPartAllowed(db, bob.viewer, "storm", "hints"), "exam-running");
    wait(90);
    await requireMissionPartAllowed(db, ada.viewer, "leak", "answer");
    await refused(
      requireMissionPartAllowed(db, bob.viewer, "leak", "answer"),
      "exam-solutions-withheld",
    );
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
