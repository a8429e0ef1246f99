import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { erasePerson } from "@/lib/admin/users";
import type { Database } from "@/lib/db";
import { sqliteFile } from "@/lib/db/adapter";
import { person } from "@/lib/progress/testing";
import { onEachDatabase } from "@/tests/helpers/databases";
import { campus, refused } from "@/tests/helpers/lms/campus";
import { actions } from "../actions";
import { issueTicket } from "../lti/tickets";
import { requireMember, type Scope } from "../model/access";
import { attempt, newClass } from "../testing";
import { deleteAccount } from "./delete-account";
import { joinClass } from "./join";

const listed = { name: "Yusuf Xylo", email: "xylo@example.edu", studentNumber: "XYLO1" };
const privateEmail = "xylo@example.org";

/** Two classes have Yusuf on their roster, with a score. */
async function setUp(db: Database) {
  async function addClass() {
    const teacher = await newClass(db);
    const { id: memberId } = await actions.invite(teacher, { ...listed, role: "student" });
    await actions.invite(teacher, { name: "Ada", email: "ada@example.edu", role: "student" });
    const rubric = [{ name: "All", points: 10 }];
    const { id: assignmentId } = await actions["add-column"](teacher, { name: "Oral", rubric });
    const marks = [{ name: "All", points: 10, score: 2 }];
    await actions.mark(teacher, { assignmentId, memberId, marks, comment: "Xylo was ill" });
    return { teacher, memberId };
  }
  const { teacher, memberId: entryId } = await addClass();
  await addClass();

  async function join(email: string): Promise<Scope> {
    const account = await person(db);
    await db.user.update({ where: { id: account.id }, data: { name: listed.name, email } });
    const student = { ...teacher, viewer: { ...account, name: listed.name, email } };
    await joinClass(teacher, student.viewer, { code: teacher.code });
    await attempt(student, "2020-01-01");
    return student;
  }
  async function joinAndMatch(): Promise<Scope> {
    const student = await join(privateEmail);
    const decisions = [{ memberId: (await requireMember(student)).id, entryId }];
    await actions["confirm-students"](teacher, { decisions });
    return student;
  }
  return { teacher, entryId, join, joinAndMatch, admin: await person(db, "admin") };
}

/** Each one returns what the admin names Yusuf by. */
const situations: Record<string, (site: Awaited<ReturnType<typeof setUp>>) => Promise<string>> = {
  "has no account": async () => listed.email.toUpperCase(),
  "is not confirmed": async ({ join }) => (await join(listed.email)).viewer.id,
  "is matched, with a private address": async ({ joinAndMatch }) =>
    (await joinAndMatch()).viewer.email,
  async "has deleted an account with a private address"({ teacher, joinAndMatch }) {
    await deleteAccount(teacher, (await joinAndMatch()).viewer, {});
    return privateEmail;
  },
  async "was removed, also as an assistant"({ teacher, entryId }) {
    await actions["remove-member"](teacher, { memberId: entryId });
    const { id } = await actions.invite(teacher, { ...listed, role: "assistant" });
    await actions["remove-member"](teacher, { memberId: id });
    return listed.email;
  },
};

onEachDatabase("erasing a person", (databases, provider) => {
  /** The names of the files of a SQLite database that have a trace of Yusuf. */
  function findTraces(): string[] {
    if (provider !== "sqlite") return [];
    const { dir, base } = path.parse(sqliteFile(databases.target()));
    return readdirSync(dir).filter(
      (name) => name.startsWith(base) && /xylo/i.test(readFileSync(path.join(dir, name), "latin1")),
    );
  }

  it.for(Object.entries(situations))("leaves nothing of one who %s", async ([, prepare]) => {
    const db = await databases.fresh();
    const site = await setUp(db);
    await erasePerson(db, site.admin, await prepare(site));

    const students = await db.classMember.findMany({ where: { role: { not: "instructor" } } });
    expect(students.map(({ name }) => name)).toEqual(["Ada", "Ada"]);
    expect(JSON.stringify(await db.classChange.findMany())).not.toMatch(/xylo/i);
    expect(findTraces()).toEqual([]);
    await refused(erasePerson(db, site.admin, listed.email), "nobody-to-erase");
  });

  it("deletes no copy of the database for a mistyped address", async () => {
    const db = await databases.fresh();
    const admin = await person(db, "admin");
    const target = databases.target();
    const copies = target.provider === "sqlite" ? [`${sqliteFile(target)}.before-restore-1`] : [];
    for (const copy of copies) writeFileSync(copy, "");
    await refused(erasePerson(db, admin, "typo@example.edu"), "nobody-to-erase");
    expect(copies.filter((copy) => existsSync(copy))).toEqual(copies);
  });

  it("names another account that had their entry, and keeps it", async () => {
    const db = await databases.fresh();
    const { admin, joinAndMatch } = await setUp(db);
    await joinAndMatch();
    expect(await erasePerson(db, admin, listed.email)).toEqual({ otherAccounts: [privateEmail] });
    expect(await db.classMember.count({ where: { email: listed.email } })).toBe(0);
    expect(await db.user.count({ where: { email: privateEmail } })).toBe(1);
  });

  it("leaves nothing that an LMS has sent", async () => {
    const { teacher, lms, connect, open, launch } = await campus(await databases.fresh(), "moodle");
    const { db } = teacher;
    lms.sharesNames = true;
    await connect();
    lms.course.members.push({ id: "y", role: "student", name: listed.name, email: listed.email });
    await open("y");
    await issueTicket(db, "new", { launch: await launch("y") });
    await db.ltiCourse.updateMany({ data: { error: `${listed.name}: refused` } });

    await erasePerson(db, await person(db, "admin"), listed.email);
    const rows = [await db.ltiTicket.findMany(), await db.ltiCourse.findMany()];
    expect(JSON.stringify(rows)).not.toMatch(/xylo/i);
    expect(findTraces()).toEqual([]);
  });

  if (provider !== "sqlite") return;

  it("deletes the copies beside the database", async () => {
    const db = await databases.fresh();
    const { admin } = await setUp(db);
    const endings = [".before-2027_roster", ".before-restore-2-wal", ".log-of-another-file-2027"];
    for (const ending of endings) writeFileSync(sqliteFile(db.$target) + ending, listed.name);
    await erasePerson(db, admin, listed.email);
    expect(findTraces()).toEqual([]);
  });
});
