/** The class in which the benchmark's students are, in the middle of its term. */
import { dayMs, toLocalTime } from "@/lib/classes/basics/time";
import type { Report } from "@/lib/contract/report";
import type { Database } from "@/lib/db/client";
import { recordGrade } from "@/lib/progress/record";
import type { OwnServer } from "@/tests/e2e/helpers/own-server";
import { defaultGraders, lab as currentLab, type Site } from "../hosting/site";
import { send } from "./http";
import { type LabCode, labCode } from "./labs";
import { type ClassSite, readPages } from "./pages";
import { type Person, secret } from "./people";

const pastLabs = [
  "reconcile-loop",
  "runtime-adapter",
  "mvcc-store",
  "leader-lease",
  "handler-chain",
  "rbac",
  "admission-chain",
  "informer",
];
const comingLabs = ["rolling-update", "scheduler", "kubelet"];

/** A started site with a class. */
export interface Term extends ClassSite {
  readonly server: OwnServer;
  readonly instructor: Person;
  readonly students: readonly Person[];
}

/** Starts the site of `checkout`. Its first person teaches the others, who work on `labs`. */
export async function startTerm(
  { db, people, start }: Site,
  env: Readonly<Record<string, string>>,
  checkout: string,
  labs: readonly LabCode[],
): Promise<Term> {
  const server = await start({ ...defaultGraders, ...env }, undefined, checkout);
  const { url } = server;
  await fetch(`${url}/api/readyz`);

  const instructor = people[0]!;
  const students = people.slice(1);
  const classPage = await createClass(db, url, instructor, students);
  const labIds = labs.map(({ id }) => id);
  const site = await readPages({ url, classPage }, checkout, students[0]!, labIds);
  return { ...site, server, instructor, students };
}

/**
 * Creates a class with one lab a week, whose solutions are withheld. Every student has passed the
 * labs that are past due. Returns the path of the class's page.
 */
async function createClass(
  db: Database,
  url: string,
  instructor: Person,
  students: readonly Person[],
): Promise<string> {
  const ask = askerFor(url, instructor);
  await db.user.update({ where: { id: instructor.id }, data: { role: "instructor" } });
  const created = await ask("/api/classes", { name: "Fall", timeZone: "UTC" });
  const { id: classId } = JSON.parse(created) as { id: string };

  const joinedAt = new Date(dueTime(-1));
  await db.classMember.createMany({
    data: students.map(({ id }) => ({ classId, userId: id, name: id, joinedAt })),
  });
  const assignments = [...pastLabs, currentLab, ...comingLabs].map((lab, week) => ({
    item: `lab:${lab}`,
    due: toLocalTime(dueTime(week), "UTC"),
    points: 10,
    partialCredit: true,
    withholdReference: true,
  }));
  await ask(`/api/classes/${classId}/assign-many`, { assignments });

  for (const [week, lab] of pastLabs.entries()) {
    const { solution } = await labCode(lab);
    const reply = await ask("/api/submissions", { lab, files: solution });
    const { id } = (JSON.parse(reply) as { submission: { id: string } }).submission;
    await ask(`/api/submissions/${id}/events`);
    await copyPass(db, id, students, new Date(dueTime(week) - dayMs));
  }

  // The gradebook summarizes the new grades, as a student's earlier visits would have done.
  const classPage = `/en/classes/${classId}`;
  await ask(classPage);
  return classPage;
}

/** The current lab is due in half a week. */
function dueTime(week: number): number {
  return Date.now() + (week - pastLabs.length + 0.5) * 7 * dayMs;
}

/** Returns a function that gets a path, or sends a body to it, and throws if the site refuses. */
export function askerFor(url: string, { cookie }: Person) {
  return async (path: string, body?: object, method = body ? "POST" : "GET"): Promise<string> => {
    const json = body && Buffer.from(JSON.stringify(body));
    const { status, text } = await send(new URL(url), path, method, { cookie }, json);
    if (status >= 300) throw new Error(`${path} was answered with ${status}: ${text}`);
    return text;
  };
}

/** Gives each student a copy of a submission and its grade, because grading them all takes minutes. */
async function copyPass(
  db: Database,
  submissionId: string,
  students: readonly Person[],
  createdAt: Date,
): Promise<void> {
  const grade = await db.grade.findUniqueOrThrow({ where: { submissionId } });
  const report = JSON.parse(grade.report) as Report;
  const { lab, labVersion, files, filesHash, seed } = await db.submission.findUniqueOrThrow({
    where: { id: submissionId },
  });
  if (report.verdict !== "passed") throw new Error(`The reference of ${lab} did not pass.`);

  // A lease keeps the site's own graders away from the copies.
  const lease = {
    status: "running",
    leaseOwner: "bench",
    leaseUntil: new Date(Date.now() + dayMs),
  };
  const copies = students.map(({ id: userId }) => {
    const id = `${userId}-${lab}`;
    return { id, userId, lab, labVersion, files, filesHash, seed, createdAt, ...lease };
  });
  await db.submission.createMany({ data: copies });
  await Promise.all(
    copies.map((copy) => {
      const job = {
        ...copy,
        submissionId: copy.id,
        files: {},
        attempts: 1,
        browserTraceHash: null,
      };
      return recordGrade(db, secret, job, report);
    }),
  );
}
