import { expect, it, onTestFinished, vi } from "vitest";
import type { Database } from "@/lib/db";
import { onOneDatabase } from "@/tests/helpers/databases";
import { refused } from "@/tests/helpers/lms/campus";
import { wait } from "@/tests/helpers/wait";
import { type ActionName, actions } from "../actions";
import { deleteAccount } from "../members/delete-account";
import { eraseRecords } from "../members/erase";
import { getGradebook } from "../scoring/gradebook";
import { enroll, lab, newClass } from "../testing";
import { answer, examOf, inMinutes, sit } from "../testing/exams";
import { mission, runOf, save } from "../testing/missions";
import { startMission } from "../work/missions";
import { saveAnswers } from "../work/sitting";
import { listChanges } from "./list";

async function classOfOne(db: Database) {
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  const teacher = await newClass(db);
  return { db, teacher, ada: await enroll(teacher) };
}

onOneDatabase("a class's record", (databases) => {
  it("has the author, time and reason of each change, and forgets a deleted student", async () => {
    const { db, teacher, ada } = await classOfOne(await databases.fresh());
    const { memberId } = ada;
    const due = "2020-03-01T23:59";
    const { id: assignmentId } = await actions.assign(teacher, { item: "lab:queue", due });
    wait(1);
    await actions["update-assignment"](teacher, { assignmentId, due, points: 12 });
    wait(1);
    const extension = { assignmentId, memberId, due: "2020-03-05T12:00", reason: "Was ill" };
    await refused(actions.extend(teacher, { ...extension, due }), "extension-early");
    await refused(
      actions.extend(teacher, { ...extension, reason: "x".repeat(501) }),
      "reason-invalid",
    );
    await actions.extend(teacher, extension);
    const common = { author: teacher.viewer.name, titles: [lab.title] };
    expect(await listChanges(teacher)).toMatchObject([
      { ...common, member: ada.viewer.name, reason: "Was ill", createdAt: new Date() },
      { ...common, values: [{ field: "points", before: "10", after: "12" }] },
      { ...common, kind: "assign" },
    ]);
    expect(await listChanges(ada, { memberId })).toMatchObject([
      { kind: "extend" },
      { kind: "update-assignment" },
      { kind: "assign" },
    ]);
    await refused(listChanges(await enroll(teacher), { memberId }), "not-found");

    await eraseRecords(db, teacher.viewer, ada.viewer.email, ada.viewer.id);
    expect(await listChanges(teacher)).toMatchObject([
      { kind: "account-deleted", member: undefined, author: undefined },
      { kind: "update-assignment" },
      { kind: "assign" },
    ]);
  });

  it("has the changes that move a score indirectly", async () => {
    const { db, teacher, ada } = await classOfOne(await databases.fresh());
    const { name, email } = ada.viewer;
    async function entryOf(action: ActionName, body: object) {
      wait(1);
      await actions[action](teacher, { ...body, reason: action });
      const { kind, reason, member, titles, values } = (await listChanges(teacher))[0]!;
      expect([kind, reason]).toEqual([action, action]);
      const changes = values.map(({ before = "", after }) => `${before}>${after}`);
      return [member, ...titles.map(({ en }) => en), ...changes].filter(Boolean).join(" ");
    }
    const assignments = [{ item: "lab:queue", section: "B" }, { item: "mission:outage" }];
    expect(await entryOf("assign-many", { assignments })).toBe("Queue (B) Outage");
    const rubric = [{ name: "Design", points: 5 }];
    expect(await entryOf("add-column", { name: "Talk", rubric })).toBe("Talk >5");
    expect(await entryOf("update", { name: "Cloud", timeZone: "UTC" })).toBe("Asia/Shanghai>UTC");
    const file = btoa(`Name,Email,Section\n${name},${email},B\nNoor,noor@example.org,B`);
    expect(await entryOf("import-roster", { file })).toBe(`${name} >B`);
    await save(ada, runOf((await startMission(ada, mission)).seed, ["look"]));
    const { id: runId } = await db.missionRun.findFirstOrThrow();
    expect(await entryOf("verify-again", { runId })).toBe(`${name} Outage`);
    const { id: memberId } = await db.classMember.findFirstOrThrow({ where: { name: "Noor" } });
    expect(await entryOf("remove-member", { memberId })).toBe("Noor");
  });

  it("keeps an account while an exam that it started is open for any section", async () => {
    const { db, teacher, ada } = await classOfOne(await databases.fresh());
    await actions["update-member"](teacher, { ...ada, name: "Ada", section: "A" });
    const times = [
      { section: "A", opens: inMinutes(0) },
      { section: "B", opens: inMinutes(120) },
    ];
    const { examId } = await examOf(teacher, { times });
    const { sittingId = "" } = (await sit(ada, examId)).standing;
    await saveAnswers(ada, examId, { sittingId, answers: [], handIn: true });
    for (const minutes of [90, 90]) {
      await refused(deleteAccount(teacher, ada.viewer, {}), "deletion-during-exam");
      wait(minutes);
    }
    await deleteAccount(teacher, ada.viewer, {});
    expect(await db.user.count()).toBe(1);
  });

  it("keeps an account until its extra time has ended", async () => {
    const { teacher, ada } = await classOfOne(await databases.fresh());
    const { examId, assignmentId } = await examOf(teacher);
    await sit(ada, examId);
    await actions["extra-time"](teacher, { ...ada, assignmentId, minutes: 30 });
    wait(80);
    await refused(deleteAccount(teacher, ada.viewer, {}), "deletion-during-exam");
    wait(10);
    await deleteAccount(teacher, ada.viewer, {});
  });

  it("asks before it is archived with an open make-up, and then keeps the earned score", async () => {
    const { teacher, ada } = await classOfOne(await databases.fresh());
    const { examId, assignmentId } = await examOf(teacher);
    await answer(ada, examId, await sit(ada, examId), 2, true);
    wait(90);
    await actions["make-up"](teacher, { ...ada, assignmentId, opens: inMinutes(60) });
    await expect(
      actions.archive(teacher, { archived: true, askFirst: true }),
    ).rejects.toMatchObject({
      code: "work-unfinished",
      details: { changes: [{ student: ada.viewer.name, after: "6/40" }] },
    });
    await actions.archive(teacher, { archived: true });
    expect((await getGradebook(teacher)).rows).toMatchObject([{ total: 6, maximum: 40 }]);
  });
});
