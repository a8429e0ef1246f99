import { expect, it } from "vitest";
import { onEachDatabase } from "@/tests/helpers/databases";
import { toLocalTime } from "../basics/time";
import { listChanges } from "../history/list";
import { requireMember, type Scope } from "../model/access";
import { getStudentRecord } from "../reports/student-record";
import { attempt, enroll, newClass } from "../testing";
import { examOf, sit } from "../testing/exams";
import { actions } from ".";

type Teacher = Awaited<ReturnType<typeof newClass>>;

async function enrollIn(teacher: Teacher, name: string, section: string) {
  const student = await enroll(teacher);
  const where = { id: student.memberId };
  await teacher.db.classMember.update({ where, data: { name, section } });
  return student;
}

/** A student's due dates on the class's clock. */
async function listDueDates(teacher: Scope, memberId: string): Promise<string[]> {
  const { timeZone } = (await requireMember(teacher)).class;
  const { work } = await getStudentRecord(teacher, memberId);
  return work.map(({ result }) => toLocalTime(Number(result.dueAt), timeZone));
}

async function listKinds(teacher: Scope, memberId: string): Promise<string[]> {
  return (await listChanges(teacher, { memberId })).map(({ kind }) => kind);
}

onEachDatabase("an action on many students", (databases) => {
  it("extends each ticked student's own assignment, or names them as skipped", async () => {
    const teacher = await newClass(await databases.fresh());
    const ada = await enrollIn(teacher, "Ada", "Mon");
    const dee = await enrollIn(teacher, "Dee", "Wed");
    const eve = await enrollIn(teacher, "Eve", "Wed");
    const bySection = [
      { section: "Mon", due: "2099-01-14T23:59" },
      { section: "Wed", due: "2099-01-12T23:59" },
    ];
    const { id } = await actions.assign(teacher, { item: "lab:queue", bySection });
    await attempt(dee, "2020-01-01", { "two.a": "" });
    await actions["update-member"](teacher, { ...dee, name: "Dee", section: "Mon" });
    const memberIds = [ada, dee, eve].map(({ memberId }) => memberId);
    async function listSkipped(change: object): Promise<string[]> {
      const request = { assignmentIds: [id], memberIds, ...change };
      return (await actions["extend-many"](teacher, request)).skipped.map(({ en }) => en);
    }

    const notEve = expect.stringMatching(/Mon.*not assigned to: Eve$/);
    expect(await listSkipped({ mode: "days", days: 2 })).toEqual([notEve]);
    const dates = await Promise.all(memberIds.map((each) => listDueDates(teacher, each)));
    expect(dates.flat()).toEqual(["2099-01-16T23:59", "2099-01-14T23:59", "2099-01-12T23:59"]);

    const until = { mode: "until", due: "2099-01-15T12:00" };
    expect(await listSkipped(until)).toEqual([expect.stringMatching(/time: Ada$/), notEve]);
    expect(await listSkipped({ mode: "remove" })).toEqual([notEve]);
    expect(await listSkipped({ mode: "remove" })).toContainEqual(
      expect.stringMatching(/no extension to remove: Ada and Dee$/),
    );
    await actions.extend(teacher, { ...ada, assignmentId: id, due: "" });
    const ofOtherSection = { ...eve, assignmentId: id, due: "2099-02-01T12:00" };
    await expect(actions.extend(teacher, ofOtherSection)).rejects.toThrow();

    expect(await listKinds(teacher, ada.memberId)).toEqual(["unextend", "extend-many"]);
    expect(await listKinds(teacher, eve.memberId)).toEqual([]);
  });

  it("records no accepted late work for a student who has none", async () => {
    const teacher = await newClass(await databases.fresh());
    const ada = await enrollIn(teacher, "Ada", "");
    const { examId } = await examOf(teacher);
    await sit(ada, examId);
    const request = { examId, memberIds: [ada.memberId] };
    expect(await actions["accept-all-late-work"](teacher, request)).toMatchObject({
      skipped: [{ en: "No late work is waiting from Ada." }],
    });
    expect(await listKinds(teacher, ada.memberId)).toEqual([]);
  });

  it("moves every date with the time zone if it is asked to, except an exam that has begun", async () => {
    const teacher = await newClass(await databases.fresh());
    const ada = await enrollIn(teacher, "Ada", "");
    const { id } = await actions.assign(teacher, { item: "lab:queue", due: "2099-01-13T23:59" });
    await actions.extend(teacher, { ...ada, assignmentId: id, due: "2099-01-15T23:59" });
    const final = await examOf(teacher, { title: "Final", times: [{ opens: "2099-01-20T10:00" }] });
    await actions["extra-time"](teacher, { ...ada, ...final, minutes: 15 });
    const begun = await examOf(teacher);
    await sit(ada, begun.examId);
    await actions["make-up"](teacher, { ...ada, ...begun, opens: "2099-01-25T09:00" });
    const where = { id: begun.assignmentId };
    const before = await teacher.db.assignment.findUnique({ where });
    const update = (timeZone: string, datesKeep: string) =>
      actions.update(teacher, { name: "Fall", timeZone, datesKeep });

    const { skipped } = await update("America/New_York", "time-of-day");
    expect(skipped).toMatchObject([{ en: expect.stringContaining("Midterm") }]);
    expect(await teacher.db.assignment.findUnique({ where })).toEqual(before);
    expect(await teacher.db.examSitting.findFirst({ where: { round: 1 } })).toMatchObject({
      opensAt: new Date("2099-01-25T09:00-05:00"),
      closesAt: new Date("2099-01-25T10:00-05:00"),
    });
    const listLater = async () => (await listDueDates(teacher, ada.memberId)).slice(1);
    expect(await listLater()).toEqual(["2099-01-15T23:59", "2099-01-20T11:15"]);
    expect(await listChanges(teacher, { kind: "move-dates" })).toHaveLength(1);

    await update("UTC", "moment");
    expect(await listLater()).toEqual(["2099-01-16T04:59", "2099-01-20T16:15"]);
  });
});
