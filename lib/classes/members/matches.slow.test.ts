import { expect, it } from "vitest";
import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { person } from "@/lib/progress/testing";
import { onEachDatabase } from "@/tests/helpers/databases";
import { campus, refused } from "@/tests/helpers/lms/campus";
import { createClass, readRecord } from "@/tests/helpers/score-history";
import { wait } from "@/tests/helpers/wait";
import { actions } from "../actions";
import { listStudentsToMatch, listUndoableMatches } from "../actions/matches";
import { listScoreChanges } from "../history/list";
import { requireMember, type Scope } from "../model/access";
import { csvWriters } from "../reports/csv";
import { examCsv, writeCsvByQuestion } from "../reports/exam-csv";
import { getExamOverview } from "../reports/exam-overview";
import { getStudentRecord } from "../reports/student-record";
import { getGradebook } from "../scoring/gradebook";
import { attempt } from "../testing";
import { answer, examOf, inMinutes, sit } from "../testing/exams";
import { joinClass, listSectionChoices } from "./join";

const file = (...lines: string[]) => ({ file: Buffer.from(lines.join("\n")).toString("base64") });
const noor = { name: "Noor Haddad", studentNumber: "7", section: "A" };

/** Everything on the viewer's own page that has a score, an excuse or an extension. */
async function readScores(student: Scope, memberId?: string): Promise<string[]> {
  const { work } = await getStudentRecord(student, memberId ?? (await requireMember(student)).id);
  return work
    .filter(({ result }) => result.score > 0 || result.extended || result.basis === "excused")
    .map(({ assignment, result }) => {
      const score = result.basis === "excused" ? "excused" : result.score;
      return `${assignment.title.en} ${score}${result.extended ? " extended" : ""}`;
    })
    .sort();
}

/** A class whose roster has Noor, with a score of 37, and Omar. Neither has joined. */
async function setUp(database: Database) {
  const { db, teacher } = await createClass(database);
  const roster = file("Name,ID,Email,Section", "Noor Haddad,7,noor@example.edu,A", "Omar,8,,B");
  await actions["import-roster"](teacher, roster);
  const entry = await db.classMember.findFirstOrThrow({ where: { studentNumber: "7" } });
  const rubric = [{ name: "Score", points: 100 }];
  const column = await actions["add-column"](teacher, { name: "Oral", rubric });

  async function importScores(...rows: string[]) {
    const input = { assignmentId: column.id, ...file("ID,Score", ...rows) };
    const preview = await actions["preview-marks"](teacher, input);
    if (preview.rows.some(({ change }) => change !== "skip"))
      await actions["import-marks"](teacher, { ...input, digest: preview.digest });
    return preview.rows.map(({ problem }) => problem);
  }
  await importScores("7,37");

  async function join(details: object = noor, account: { email?: string } = {}) {
    wait(1);
    const { id } = await person(db);
    const { email } = await db.user.update({ where: { id }, data: account });
    const viewer: Viewer = { ...teacher.viewer, id, email, role: "student" };
    await joinClass(teacher, viewer, { code: teacher.code, ...details });
    const member = await db.classMember.findFirstOrThrow({ where: { userId: id } });
    return { ...teacher, viewer, memberId: member.id };
  }
  function confirm({ memberId }: { memberId: string }, entryId: string | null = entry.id) {
    wait(1);
    return actions["confirm-students"](teacher, { decisions: [{ memberId, entryId }] });
  }
  const admitOnlyRoster = () =>
    actions.update(teacher, { name: "A", timeZone: "Asia/Shanghai", admission: "roster" });
  return { db, teacher, roster, entry, importScores, join, confirm, admitOnlyRoster };
}

onEachDatabase("a student who joins with the class's code", (databases) => {
  it("gets nothing of an entry by its name, ID and address, even after later imports", async () => {
    const { db, teacher, roster, entry, importScores, join } = await setUp(await databases.fresh());
    const eve = await join(noor, { email: "noor@example.edu" });
    await actions["import-roster"](teacher, roster);
    await importScores("7,38");
    expect(await readScores(eve)).toEqual([]);
    await refused(getStudentRecord(eve, entry.id), "not-found");

    const viewer = await person(db);
    await joinClass(teacher, viewer, { code: entry.inviteCode! });
    expect(await readScores({ ...teacher, viewer })).toEqual(["Oral 38"]);
    expect(await readRecord({ ...teacher, viewer })).toContain("join-invited");
  });

  it("does not have a classmate's ID or address in any export", async () => {
    const { teacher, join } = await setUp(await databases.fresh());
    await join(noor, { email: "noor@example.edu" });
    await join({ name: "Pat", studentNumber: "999", section: "A" });
    const { examId } = await examOf(teacher, { title: "Midterm" });
    const book = await getGradebook(teacher);
    const exam = await getExamOverview(teacher, examId);
    const forPeople = [
      csvWriters.short(book, book.rows, "en"),
      csvWriters.full(book, book.rows, "en"),
      examCsv(exam, "en"),
      writeCsvByQuestion(exam, "en"),
    ];
    const forLms = [csvWriters.canvas, csvWriters.moodle].map((write) =>
      write(book, book.rows, "en"),
    );
    for (const text of [...forPeople, ...forLms]) {
      const cells = text.split(/,|\r\n/);
      for (const id of ["7", "noor@example.edu", "999"])
        expect.soft(cells.filter((cell) => cell === id)).toHaveLength(1);
    }
    for (const text of forPeople)
      expect(text).toContain("Noor Haddad,Unconfirmed: 7,Unconfirmed: noor@example.edu,A");
  });

  it("is found by imports only once confirmed, and keeps nobody off the roster", async () => {
    const { teacher, importScores, join, confirm } = await setUp(await databases.fresh());
    const pat = await join({ name: "Pat", studentNumber: "9", section: "b" });
    expect(await importScores("9,50")).toEqual(["unconfirmed"]);
    const preview = await actions["preview-roster"](teacher, file("Name,ID", "Pat,9"));
    expect(preview.rows).toMatchObject([{ change: "add" }]);
    const added = await actions.invite(teacher, { name: "P", studentNumber: "9", role: "student" });
    await refused(confirm(pat, pat.memberId), "member-exists");

    await actions["remove-member"](teacher, { memberId: added.id });
    await confirm(pat, pat.memberId);
    await importScores("9,50");
    expect(await readScores(pat)).toEqual(["Oral 50"]);
    expect(await requireMember(pat)).toMatchObject({ section: "B" });
  });

  it("gets the entry at once with a verified address", async () => {
    const { entry, join, admitOnlyRoster } = await setUp(await databases.fresh());
    await admitOnlyRoster();
    const verified = { email: "noor@example.edu", emailVerified: new Date() };
    const student = await join({}, verified);
    expect(student.memberId).toBe(entry.id);
    expect(await readRecord(student)).toContain("join-verified");
  });

  it("has to choose one of the class's sections", async () => {
    const { db, teacher, join } = await setUp(await databases.fresh());
    expect(await listSectionChoices(db, teacher.classId)).toEqual(["A", "B"]);
    for (const section of [undefined, "", "C"]) await refused(join({ section }), "section-unknown");
  });

  it("waits for the instructor if the class admits only its roster", async () => {
    const { teacher, join, confirm, admitOnlyRoster } = await setUp(await databases.fresh());
    await admitOnlyRoster();
    const eve = await join(noor, { email: "noor@example.edu" });
    const real = await join();
    const pat = await join({ name: "Pat", section: "A" });
    for (const each of [eve, real, pat]) await refused(requireMember(each), "not-found");

    await confirm(real);
    await confirm(pat, pat.memberId);
    await refused(confirm(eve), "match-taken");
    await confirm(eve, null);
    expect([await readScores(real), await readScores(pat)]).toEqual([["Oral 37"], []]);
    expect((await listStudentsToMatch(teacher)).filter((each) => each.isUnconfirmed)).toEqual([]);

    await actions["undo-match"](teacher, { memberId: (await requireMember(real)).id });
    await refused(requireMember(real), "not-found");
  });

  it("keeps both sides' work in a match, and takes back their own in its undo", async () => {
    const { db, teacher, entry, importScores, join, confirm } = await setUp(
      await databases.fresh(),
    );
    const student = await join();
    const ofEntry = { memberId: entry.id, reason: "Agreed" };
    const own = { memberId: student.memberId, reason: "Agreed" };
    const other = await actions.assign(teacher, { item: "lab:other", due: inMinutes(600) });
    const mission = await actions.assign(teacher, { item: "mission:outage", due: inMinutes(600) });
    await actions.extend(teacher, { ...own, assignmentId: other.id, due: inMinutes(900) });
    await actions.override(teacher, { ...own, assignmentId: other.id, score: 4 });
    await actions.excuse(teacher, { ...ofEntry, assignmentId: mission.id });
    const attemptId = await attempt(student, "2020-02-01");
    await actions.comment(teacher, { attemptId, file: "queue.ts", line: 1, text: "Neat" });
    const { examId } = await examOf(teacher, { title: "Midterm" });
    await answer(student, examId, await sit(student, examId), 2, true);
    wait(90);
    const ownScores = ["Midterm 6", "Queue 30", "Queue 4 extended"];
    expect(await readScores(student)).toEqual(ownScores);

    await confirm(student);
    const ofBoth = [...ownScores, "Oral 37", "Outage excused"].sort();
    expect(await readScores(student)).toEqual(ofBoth);
    expect((await getStudentRecord(student, entry.id)).comments).toHaveLength(1);
    expect((await listUndoableMatches(teacher)).size).toBe(1);
    wait(1);
    await importScores("7,40");
    const { examId: finalId } = await examOf(teacher, { title: "Final" });
    await answer(student, finalId, await sit(student, finalId), 2, true);
    wait(90);

    const { id } = await actions["undo-match"](teacher, ofEntry);
    expect(await readScores(student)).toEqual(["Final 6", ...ownScores]);
    expect(await readScores(teacher, entry.id)).toEqual(["Oral 40", "Outage excused"]);
    expect((await getStudentRecord(student, id)).comments).toHaveLength(1);
    expect((await readRecord(student)).join()).not.toMatch(/37\/|40\/100|excused/);
    const ofFreed = await listScoreChanges(teacher, ofEntry);
    expect(ofFreed.map(({ after }) => after)).toEqual(["(37/100)", "excused", "(40/100)"]);
    const freed = await db.classMember.findUniqueOrThrow({ where: { id: entry.id } });
    expect(freed).toEqual({ ...entry, inviteCode: freed.inviteCode });
    expect(freed.inviteCode).not.toBe(entry.inviteCode);
    await refused(actions["undo-match"](teacher, ofEntry), "match-outdated");
  });

  it("is not matched along with another claimant of the same entry", async () => {
    const { teacher, entry, join } = await setUp(await databases.fresh());
    const claimants = [await join(), await join()];
    const decisions = claimants.map(({ memberId }) => ({ memberId, entryId: entry.id }));
    await refused(actions["confirm-students"](teacher, { decisions }), "match-twice");

    const atOnce = decisions.map((each) =>
      actions["confirm-students"](teacher, { decisions: [each] }),
    );
    const outcomes = await Promise.allSettled(atOnce);
    expect(outcomes.map(({ status }) => status).sort()).toEqual(["fulfilled", "rejected"]);
  });

  it("is excused from past work only if they were never asked for their section", async () => {
    const { db, teacher, entry, join, confirm } = await setUp(await databases.fresh());
    const student = await join({ ...noor, section: "B" });
    wait(1);
    await actions.assign(teacher, { item: "lab:other", section: "A", due: "2020-01-01T10:00" });
    await confirm(student);
    expect(await readScores(student)).toEqual(["Oral 37"]);

    const { id } = await actions["undo-match"](teacher, { memberId: entry.id });
    await db.classMember.update({ where: { id }, data: { section: "" } });
    await confirm({ memberId: id });
    expect(await readScores(student)).toEqual(["Oral 37", "Queue excused"]);
    await actions["undo-match"](teacher, { memberId: entry.id });
    expect(await readScores(teacher, entry.id)).toEqual(["Oral 37"]);
  });

  it("sheds no work by choosing no section, or the wrong one", async () => {
    const { db, teacher, join, confirm } = await setUp(await databases.fresh());
    await actions.assign(teacher, { item: "lab:other", section: "A", due: "2020-01-01T10:00" });
    const pat = await join({ name: "Pat", section: "B" });
    await actions["update-member"](teacher, { memberId: pat.memberId, name: "Pat", section: "A" });
    expect.soft(await readScores(pat)).toEqual([]);

    await db.classMember.updateMany({ where: { section: "B" }, data: { section: "" } });
    const student = await join({ ...noor, section: "" });
    await confirm(student);
    expect(await readScores(student)).toEqual(["Oral 37"]);
  });

  it.each([
    ["earlier", "2020-02-10T10:00", "2020-01-10T10:00", ["Oral 37", "Queue 10"]],
    ["later", "2020-01-10T10:00", "2020-02-10T10:00", ["Oral 37"]],
  ])(
    "gets their entry's due date, if the section that they chose was %s",
    async (_, own, chosen, scores) => {
      const { teacher, entry, join, confirm } = await setUp(await databases.fresh());
      const terms = { item: "lab:other", latePenalty: 100 };
      await actions.assign(teacher, { ...terms, section: "A", due: own });
      await actions.assign(teacher, { ...terms, section: "B", due: chosen });
      const student = await join({ ...noor, section: "B" });
      await attempt(student, "2020-02-01", {}, { labId: "other" });
      const unconfirmed = await readScores(student);

      await confirm(student);
      expect(await readScores(student)).toEqual(scores);
      await actions["undo-match"](teacher, { memberId: entry.id });
      expect(await readScores(student)).toEqual(unconfirmed);
    },
  );

  it("keeps the score of a lab that only the section that they chose has", async () => {
    const { teacher, join, confirm } = await setUp(await databases.fresh());
    await actions.assign(teacher, { item: "lab:other", section: "B", due: "2020-02-10T10:00" });
    const student = await join({ ...noor, section: "B" });
    await attempt(student, "2020-02-01", {}, { labId: "other" });
    await confirm(student);
    expect(await readScores(student)).toEqual(["Oral 37", "Queue 10"]);
  });

  it("keeps their ID and section if they were removed and join again", async () => {
    const { teacher, entry, join, confirm } = await setUp(await databases.fresh());
    const student = await join();
    await confirm(student);
    await actions["remove-member"](teacher, { memberId: entry.id });
    await joinClass(teacher, student.viewer, { code: teacher.code, section: "B" });
    expect(await requireMember(student)).toMatchObject({ ...noor, isUnconfirmed: true });
  });

  it("does not get a classmate's identity in the LMS, but their own by a launch", async () => {
    const { teacher, lms, connect, open } = await campus(await databases.fresh(), "moodle");
    const { db, code } = teacher;
    lms.sharesNames = true;
    await connect();
    const viewer = await person(db);
    await joinClass(teacher, viewer, { code, name: "Noor" });
    lms.course.members.push({ id: "noor", role: "student", name: "Noor", email: viewer.email });
    await actions["lms-roster"](teacher, {});
    const member = await requireMember({ ...teacher, viewer });
    expect(member.ltiUserId).toBeNull();

    const entry = await db.classMember.findFirstOrThrow({ where: { ltiUserId: "noor" } });
    const decisions = [{ memberId: member.id, entryId: entry.id }];
    await actions["confirm-students"](teacher, { decisions });
    expect(await requireMember({ ...teacher, viewer })).toMatchObject({ ltiUserId: "noor" });
    await actions["undo-match"](teacher, { memberId: entry.id });
    expect(await requireMember({ ...teacher, viewer })).toMatchObject({ ltiUserId: null });

    lms.course.members.push({ id: "omar", role: "student", name: "Omar", email: "o@example.org" });
    const omar = await open("omar");
    await actions["undo-match"](teacher, omar);
    expect(await requireMember(omar)).toMatchObject({ ltiUserId: "omar", isUnconfirmed: true });
    expect(await requireMember(await open("omar"))).toMatchObject({ isUnconfirmed: false });
  });
});
