/** Students who use both the class's code and the LMS's links, with two e-mail addresses. */
import { expect, it } from "vitest";
import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { person } from "@/lib/progress/testing";
import { onOneDatabase } from "@/tests/helpers/databases";
import { campus, refused } from "@/tests/helpers/lms/campus";
import { actions } from "../actions";
import { deleteAccount } from "../members/delete-account";
import { joinClass } from "../members/join";
import { getGradebook } from "../scoring/gradebook";
import { attempt } from "../testing";
import { accountFor } from "./accounts";
import { enterCourse } from "./courses";

const inLms = { name: "Dan Wu", email: "dan@uni.example", studentNumber: "42" };

/** Somebody has joined with the code as `typed`, and has passed the class's only lab. */
async function setUp(db: Database, typed: { name: string; studentNumber?: string }) {
  const site = await campus(db, "moodle");
  const { teacher, lms, launch } = site;
  const { classId } = teacher;
  lms.sharesNames = true;
  lms.course.members.push({ id: "dan", role: "student", ...inLms });
  await actions.assign(teacher, { item: "lab:queue", due: "2020-02-01T00:00" });
  await site.connect();
  const home = await person(db);
  await joinClass(teacher, home, { code: teacher.code, ...typed });
  await attempt({ db, viewer: home }, "2020-01-01");

  const listRosterEntries = () => db.classMember.findMany({ where: { classId, role: "student" } });
  const memberId = (await listRosterEntries())[0]!.id;

  async function enter(signedIn: Viewer | null, answer?: Parameters<typeof accountFor>[3]) {
    const launched = await launch("dan");
    const viewer = await accountFor(db, launched, signedIn, answer);
    await enterCourse(teacher, viewer, launched);
    return viewer;
  }

  async function match() {
    const entry = await db.classMember.findFirstOrThrow({ where: { classId, ltiUserId: "dan" } });
    const decisions = [{ memberId, entryId: entry.id }];
    await actions["confirm-students"](teacher, { decisions });
  }

  async function importAndConfirm() {
    await actions["lms-roster"](teacher, {});
    await match();
  }

  async function sendScores() {
    await site.send();
    return lms.course.columns.map(({ scores }) => scores.dan);
  }

  return {
    db,
    teacher,
    launch,
    home,
    listRosterEntries,
    enter,
    match,
    importAndConfirm,
    sendScores,
  };
}

onOneDatabase("a launch by a student who has joined with the code", (databases) => {
  it("asks a confirmed student to sign in, and then links their account", async () => {
    const { db, home, listRosterEntries, enter, importAndConfirm, sendScores } = await setUp(
      await databases.fresh(),
      { name: "D." },
    );
    await importAndConfirm();

    await refused(enter(null), "lti-sign-in");
    await refused(enter(await person(db)), "lti-sign-in");
    await enter(home);
    expect((await enter(null)).id).toBe(home.id);
    expect(await listRosterEntries()).toMatchObject([{ userId: home.id, ltiUserId: "dan" }]);
    expect(await sendScores()).toEqual([10]);
  });

  it.each([{ name: "wu, dan" }, { name: "D.", studentNumber: "042" }])(
    "asks an unconfirmed student to sign in, who typed %j",
    async (typed) => {
      const { enter } = await setUp(await databases.fresh(), typed);
      await refused(enter(null), "lti-sign-in");
    },
  );

  it("asks a stranger once whether they have joined, while somebody is unmatched", async () => {
    const { home, enter } = await setUp(await databases.fresh(), { name: "D." });

    await refused(enter(null), "lti-joined-before");
    const dan = await enter(null, { isNewToClass: true });
    expect(dan.id).not.toBe(home.id);
    expect((await enter(null)).id).toBe(dan.id);
  });

  it("also asks somebody whose account is from an earlier link, which gave them no entry", async () => {
    const { db, launch, enter } = await setUp(await databases.fresh(), { name: "D." });
    await accountFor(db, await launch("dan"), null, { isNewToClass: true });

    await refused(enter(null), "lti-joined-before");
  });

  it("links the signed-in account of an unmatched student only if they say that it is theirs", async () => {
    const { home, listRosterEntries, enter, sendScores } = await setUp(await databases.fresh(), {
      name: "D.",
    });

    await refused(enter(home), "lti-whose-account");
    await refused(enter(home, { ownAccountId: "another" }), "lti-whose-account");
    await enter(home, { ownAccountId: home.id });
    expect((await enter(null)).id).toBe(home.id);
    expect(await listRosterEntries()).toMatchObject([{ userId: home.id, ltiUserId: "dan" }]);
    expect(await sendScores()).toEqual([10]);
  });

  it("admits a student whose entry a classmate has, and corrects the LMS's score", async () => {
    const { db, home, enter, importAndConfirm, sendScores } = await setUp(
      await databases.fresh(),
      inLms,
    );
    await importAndConfirm();
    expect(await sendScores()).toEqual([10]);

    const dan = await enter(null, { isDisowned: true });
    expect(dan.email).toBe(inLms.email);
    expect((await enter(null)).id).toBe(dan.id);
    await refused(enter(home), "lti-other-account");
    expect((await enter(await person(db))).id).toBe(dan.id);
    expect(await sendScores()).toEqual([0]);
    const where = { kind: "lms-unmatch", member: { userId: home.id } };
    expect(await db.classChange.count({ where })).toBe(1);
  });

  it("joins a student's two entries once they have deleted their second account", async () => {
    const { db, teacher, home, listRosterEntries, enter, match, sendScores } = await setUp(
      await databases.fresh(),
      { name: "D." },
    );
    await actions.assign(teacher, { item: "lab:other", due: "2020-02-01T00:00" });
    const second = await enter(null, { isNewToClass: true });
    await attempt({ db, viewer: second }, "2020-01-01", {}, { labId: "other" });
    await sendScores();

    await refused(match(), "match-taken");
    await deleteAccount(teacher, second, {});
    await match();
    expect((await getGradebook(teacher)).rows.map((row) => row.percent)).toEqual([100]);
    await refused(enter(null), "lti-sign-in");
    await enter(home);
    expect((await enter(null)).id).toBe(home.id);
    expect(await listRosterEntries()).toMatchObject([{ userId: home.id, ltiUserId: "dan" }]);
    expect(await sendScores()).toEqual([10, 10]);
  });
});
