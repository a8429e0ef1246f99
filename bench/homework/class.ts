/** A class with problem sets from the built course. */
import { viewerOf } from "@/lib/auth/viewer";
import { createClass } from "@/lib/classes/members/classes";
import type { Scope } from "@/lib/classes/model/access";
import { newClass } from "@/lib/classes/testing";
import { problemSetOf } from "@/lib/classes/testing/problem-sets";
import { examContent } from "@/lib/site/exam-content";
import type { Site } from "../hosting/site";

export const questions = 20;

// The sets must be made from the built course, which the server has too.
Object.assign(process.env, { NODE_ENV: "production" });

/** The first person is the instructor, and the others are students. Entries have their users' ids. */
export async function createHomeworkClass({
  db,
  people,
}: Pick<Site, "db" | "people">): Promise<Scope> {
  const user = await db.user.update({ where: { id: people[0]!.id }, data: { role: "instructor" } });
  const viewer = viewerOf(user);
  const { id: classId } = await createClass(db, viewer, { name: "Fall", timeZone: "UTC" });
  const data = people.slice(1).map(({ id }) => ({ id, classId, userId: id, name: id }));
  await db.classMember.createMany({ data });
  return { ...(await newClass(db)), viewer, classId, examContent };
}

/** Returns the id of the new set. */
export async function assignSet(teacher: Scope, title = "Week 1"): Promise<string> {
  const written = (await examContent.generators()).filter(({ prompt }) => prompt);
  const pool = written.slice(0, questions).map(({ id }) => id);
  const tasks = [{ kind: "question", count: questions, points: 1, pool }];
  return (await problemSetOf(teacher, { title, tasks })).examId;
}
