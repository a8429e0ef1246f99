/**
 * Describes who is asking about a class, and checks their role. Each `require` function throws a
 * Problem if the check fails.
 */
import type { Languages } from "@/lib/i18n/locales";
import type { Viewer } from "@/lib/auth/viewer";
import type { SitePolicy } from "@/lib/config/references";
import type { Database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import type { Roster, RosterChoices } from "../spreadsheets/roster";
import type { ScoreChoices, ScoreFile } from "../spreadsheets/scores";
import type { CodeMatcher } from "../basics/grams";
import type { Catalog } from "./catalog";
import { entriesThatAre } from "./entry-status";
import type { ExamContent } from "./exam-content";

/** The services and settings of the site that classes use. Without a policy, all solutions are open. */
export interface ClassSite extends Partial<SitePolicy> {
  readonly db: Database;
  /** The secret that signs grades. */
  readonly gradeKey: string;
  readonly catalog: Catalog;
  /** Reads the roster file that a user has uploaded. */
  readonly readRoster: (
    userId: string,
    bytes: Uint8Array,
    choices: RosterChoices,
  ) => Promise<Roster>;
  /** Reads an uploaded file of scores. */
  readonly readScores: (
    userId: string,
    bytes: Uint8Array,
    choices: ScoreChoices,
  ) => Promise<ScoreFile>;
  /** The course's languages; both by default. */
  readonly languages?: Languages;
  /** The course's missions and questions. Without them, no exam can start. */
  readonly examContent?: ExamContent;
  /** Returns the function that finds a student's own code in a lab's files, if that is possible now. */
  readonly loadCodeMatcher?: (lab: string) => Promise<CodeMatcher | undefined>;
  /** A digest of the source of each of a lab's tests that has its own, by the test's id. */
  readonly loadTestDigests?: (lab: string) => Promise<ReadonlyMap<string, string>>;
  /** Resolves when the requests that wait for the server have started, and can share a load. */
  readonly waitForQueuedReads?: (() => Promise<void>) | undefined;
  /**
   * The ids of submissions whose new grade is treated as if it had not arrived yet. The history
   * computes scores with and without a new grade, to find out which scores that grade changed.
   */
  readonly disregardedGrades?: ReadonlySet<string>;
}

/** Who is asking about which class. Nothing has been checked yet. */
export interface Scope extends ClassSite {
  readonly viewer: Viewer;
  readonly classId: string;
}

export type ClassRow = Awaited<ReturnType<Database["class"]["findFirstOrThrow"]>>;
export type Member = Omit<
  Awaited<ReturnType<Database["classMember"]["findFirstOrThrow"]>>,
  "ltiScores"
>;
export type Membership = Member & { readonly class: ClassRow };

export const roles = ["student", "assistant", "instructor"] as const;
export type Role = (typeof roles)[number];

/** The records of up to this many students are selected by their ids, and not by their class. */
export const fewStudents = 10;

/** A query filter for the entries that have a row in the gradebook. */
export const listedStudents = { role: "student", ...entriesThatAre.listed } as const;

/** A query filter for the students whose name, e-mail address and ID do not rest on their own word. */
export const confirmedStudents = { role: "student", ...entriesThatAre.confirmed } as const;

/** Whether a student has joined with this entry. Their account may have been deleted since. */
export const isOccupied = ({ userId, joinedAt }: Pick<Member, "userId" | "joinedAt">): boolean =>
  userId !== null || joinedAt !== null;

/** Whether this roster entry has been given to an account. */
export const isMatched = (entry: Member): boolean => isOccupied(entry) && !entry.isUnconfirmed;

export const roleIn = (entry: { role: string }): Role =>
  roles.find((role) => role === entry.role) ?? "student";

export const rankOf = (entry: { role: string }): number => roles.indexOf(roleIn(entry));

/** Instructors and teaching assistants: they see every student's work and can comment on it. */
export const isStaff = (entry: { role: string }): boolean => roleIn(entry) !== "student";

/**
 * Returns the viewer's roster entry. Anybody without one, even an admin, gets `not-found`, and
 * so does a student who has left. They cannot even tell that the class exists.
 */
export async function requireMember({ db, viewer, classId }: Scope): Promise<Membership> {
  const member = await db.classMember.findUnique({
    where: { classId_userId: { classId, userId: viewer.id } },
    include: { class: true },
  });
  if (!member || member.leftAt) throw new Problem("not-found");
  return member;
}

export async function requireStaff(scope: Scope): Promise<ClassRow> {
  const member = await requireMember(scope);
  if (!isStaff(member)) throw new Problem("forbidden");
  return member.class;
}

export async function requireInstructor(scope: Scope): Promise<ClassRow> {
  const member = await requireMember(scope);
  if (member.role !== "instructor") throw new Problem("forbidden");
  return member.class;
}

export function requireActive(classRow: ClassRow): ClassRow {
  if (classRow.archivedAt) throw new Problem("class-archived");
  return classRow;
}

/**
 * Call this after a student's work is written, and before it is confirmed. Archiving reads the work
 * only after it has marked the class, so work that passes this check is in the archived results.
 */
export async function requireStillActive({ db, classId }: Scope): Promise<void> {
  const where = { id: classId, archivedAt: null };
  if ((await db.class.count({ where })) === 0) throw new Problem("class-archived");
}

/** For changes: the viewer is an instructor of the class, and it is not archived. */
export async function requireEditable(scope: Scope): Promise<ClassRow> {
  return requireActive(await requireInstructor(scope));
}

/** A student whom the viewer may look at: any for the staff, otherwise only themselves. */
export async function requireStudent(
  scope: Scope,
  which: { id: string } | { userId: string },
): Promise<{ me: Membership; student: Member }> {
  const me = await requireMember(scope);
  const student = await scope.db.classMember.findFirst({
    where: { ...which, classId: scope.classId, ...listedStudents },
  });
  if (!student) throw new Problem("not-found");
  const mayLook = isStaff(me) || me.id === student.id;
  if (!mayLook) throw new Problem("not-found");
  return { me, student };
}
