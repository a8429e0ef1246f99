/** Fixtures for the tests of classes. Not part of the product. */
import type { Viewer } from "@/lib/auth/viewer";
import type { Report } from "@/lib/contract/report";
import type { Database } from "@/lib/db";
import { hashPacked, packFiles } from "@/lib/progress/files";
import { claimSubmission } from "@/lib/progress/claim";
import { recordGrade } from "@/lib/progress/record";
import { gradeKey, lab as submittable, person, reportOf } from "@/lib/progress/testing";
import { type ClassSite, requireMember, type Scope } from "../model/access";
import { type CatalogLab, createCatalog } from "../model/catalog";
import { createClass } from "../members/classes";
import { examContent } from "./exams";
import { joinClass, listSectionChoices } from "../members/join";
import { inviteMember } from "../actions/members";

/** They read in this process, which is faster, and load only in the tests that use them. */
export const readers: Pick<Scope, "readRoster" | "readScores"> = {
  readRoster: async (_userId, bytes, choices) =>
    (await import("../spreadsheets/roster")).parseRoster(bytes, choices),
  readScores: async (_userId, bytes, choices) =>
    (await import("../spreadsheets/scores")).parseScoreFile(bytes, choices),
};

const text = (en: string) => ({ en, zh: en });

export const lab: CatalogLab = {
  ...submittable,
  title: { en: "Queue", zh: "队列" },
  points: 10,
  groups: ["one", "two"].map((id) => ({ id, title: text(id) })),
  tests: ["one.a", "one.b", "two.a", "one.hidden"].map((id) => ({
    id,
    group: id.slice(0, 3),
    title: text(id),
    hidden: id.endsWith("hidden"),
  })),
};

export const catalogOf = (queue: CatalogLab) =>
  createCatalog([
    {
      id: "intro",
      title: text("Intro"),
      labs: [queue, { ...lab, id: "other" }],
      missions: [
        { id: "outage", title: text("Outage"), difficulty: "medium" },
        { id: "bug-hunt", title: text("Bug hunt"), difficulty: "easy", sourceLabs: [queue.id] },
      ],
    },
  ]);

/** The value that each failing test got, by test id. */
type Failing = Readonly<Record<string, string>>;

export function reportWith(
  failing: Failing,
  of = { lab: lab.id, labVersion: lab.version, seed: 1 },
  tests = lab.tests,
): Report {
  return reportOf(of, {
    verdict: Object.keys(failing).length > 0 ? "failed" : "passed",
    tests: tests.map(({ id, group, hidden }) => ({
      id,
      group,
      hidden,
      virtualMs: 0,
      realMs: 0,
      logs: [],
      status: id in failing ? "failed" : "passed",
      ...(id in failing && { failure: { code: "assertion", actual: failing[id] } }),
    })),
  });
}

export const siteOf = (db: Database): ClassSite => ({
  db,
  gradeKey,
  catalog: catalogOf(lab),
  ...readers,
});

/** A new class in Shanghai, as its instructor. */
export async function newClass(db: Database): Promise<Scope & { code: string }> {
  const viewer = await person(db, "instructor");
  const { id } = await createClass(db, viewer, { name: "云原生", timeZone: "Asia/Shanghai" });
  const scope = { ...siteOf(db), viewer, classId: id };
  return { ...scope, examContent, code: (await requireMember(scope)).class.code };
}

/** The same class, as a confirmed student without a section. */
export async function enroll(teacher: Scope & { code: string }, account?: Viewer) {
  const scope = { ...teacher, viewer: account ?? (await person(teacher.db)) };
  const [section] = await listSectionChoices(teacher.db, teacher.classId);
  await joinClass(teacher, scope.viewer, { code: teacher.code, section });
  const { id: memberId, isUnconfirmed } = await requireMember(scope);
  if (isUnconfirmed) {
    const data = { isUnconfirmed: false, section: "" };
    await teacher.db.classMember.update({ where: { id: memberId }, data });
  }
  return { ...scope, memberId };
}

/** The same class, as a teaching assistant who has just accepted an invitation. */
export async function hireAssistant(teacher: Scope): Promise<Scope> {
  const viewer = await person(teacher.db);
  const details = { name: "Tia", email: "", studentNumber: "", section: "" };
  const { inviteCode } = await inviteMember(teacher, { ...details, role: "assistant" });
  await joinClass(teacher, viewer, { code: inviteCode ?? "" });
  return { ...teacher, viewer };
}

let submissions = 0;

/** Submits and grades an attempt, and returns its id. */
export async function attempt(
  { db, viewer }: Pick<Scope, "db" | "viewer">,
  at: string,
  failing: Failing = {},
  { source = `// attempt ${++submissions}\nlet x;`, labId = lab.id } = {},
): Promise<string> {
  const files = packFiles({ ...lab.starter, "queue.ts": source });
  const { id } = await db.submission.create({
    data: {
      userId: viewer.id,
      lab: labId,
      labVersion: lab.version,
      files,
      filesHash: hashPacked(files),
      seed: 1,
      createdAt: new Date(at),
    },
  });
  await gradeWaiting(db, () => failing);
  return id;
}

export async function gradeWaiting(
  db: Database,
  failing: (userId: string) => Failing,
): Promise<void> {
  for (let job; (job = await claimSubmission(db, "test/1/a/0", 3_600_000));)
    await recordGrade(db, gradeKey, job, reportWith(failing(job.userId), job));
}

/** Gives every waiting submission a report without tests. By default it passes. */
export async function gradeWith(db: Database, report: Partial<Report> = {}): Promise<void> {
  for (let job; (job = await claimSubmission(db, "test/1/a/0", 3_600_000));)
    await recordGrade(db, gradeKey, job, reportOf(job, report));
}
