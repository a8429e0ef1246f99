/**
 * A person's own work across their active classes, for the home page and the lab page.
 */
import * as z from "zod";
import type { Viewer } from "@/lib/auth/viewer";
import { listOf, sql } from "@/lib/db/sql";
import { listMemberships } from "../members/classes";
import { type ClassSite, isStaff, type Membership } from "../model/access";
import { loadAssignments } from "../model/assignments";
import { assignmentsOfLab } from "../model/catalog";
import { entriesThatAre } from "../model/entry-status";
import { labIdOf } from "../model/kinds";
import { unreadBy } from "../model/unread-comments";
import { loadWorkOfEntry } from "../scoring/own-work";
import { isOpen } from "../scoring/result";
import { onAssignedWork } from "./threads";

/** The assignments of these entries with their results, by due date. */
export async function loadOwnWork(site: ClassSite, entries: readonly Membership[]) {
  const work = [];
  for (const entry of entries.filter((each) => !isStaff(each))) {
    const own = await loadWorkOfEntry(site, entry);
    work.push(...own.map((each) => ({ ...each, class: entry.class })));
  }
  const never = Number.MAX_SAFE_INTEGER;
  return work.sort((a, b) => (a.result.dueAt ?? never) - (b.result.dueAt ?? never));
}

export type OwnWork = Awaited<ReturnType<typeof loadOwnWork>>;

/**
 * The viewer's assignments and unread comments. It leaves out the assignments that a student cannot
 * open: those that the course no longer has, and the columns that are marked by hand. It lists the
 * latter as `marked`, for their dates.
 */
export async function getAgenda(site: ClassSite, viewer: Viewer) {
  const entries = (await listMemberships(site.db, viewer)).filter(
    (entry) => !entry.class.archivedAt,
  );
  const work = await loadOwnWork(site, entries);
  const unread = [];
  for (const entry of entries) {
    const { classId } = entry;
    const assignments = isStaff(entry)
      ? await loadAssignments(site, classId)
      : work.filter((each) => each.class.id === classId).map(({ assignment }) => assignment);
    const labs = assignments.flatMap((each) => labIdOf(each) ?? []);
    const comments = await site.db.lineComment.findMany({
      where: { ...unreadBy(entry), ...onAssignedWork(labs) },
      include: { author: { select: { name: true } } },
    });
    unread.push(...comments.map((comment) => ({ ...comment, classId, isReply: isStaff(entry) })));
  }
  const offered = work.filter(
    ({ assignment }) => !assignment.leftOut && assignment.kind !== "manual",
  );
  const marked = work.filter(({ assignment }) => assignment.kind === "manual");
  return { classes: entries.map((entry) => entry.class), work: offered, marked, unread };
}

export type Agenda = Awaited<ReturnType<typeof getAgenda>>;

/** The viewer's open assignments of these labs, with their results, by due date. */
export async function loadOpenLabWork(
  site: ClassSite,
  viewer: Viewer,
  labs: readonly string[],
): Promise<OwnWork> {
  // This function runs on every signed-in visit to a lab. The query selects only the classes that
  // have assigned one of the labs, so an unassigned lab needs no further query.
  const entries = await site.db.classMember.findMany({
    where: {
      userId: viewer.id,
      role: "student",
      ...entriesThatAre.present,
      class: { archivedAt: null, assignments: { some: { OR: labs.map(assignmentsOfLab) } } },
    },
    include: { class: true },
  });

  const work = await loadOwnWork(site, entries);
  return work.filter(
    ({ assignment }) =>
      labs.some((lab) => lab === labIdOf(assignment)) && isOpen(assignment, Date.now()),
  );
}

const commentRow = z.object({
  id: z.string(),
  submissionId: z.string(),
  readAt: z.date().nullable(),
  classId: z.string(),
});

/** The viewer's open assignments of one lab, and the comments on their attempts at it. */
export async function getLabAgenda(site: ClassSite, viewer: Viewer, lab: string) {
  const work = await loadOpenLabWork(site, viewer, [lab]);
  if (work.length === 0) return { work, comments: [] };
  const comments = await site.db.$sql.rows(
    commentRow,
    sql`
    SELECT c."id", c."submissionId", c."readAt", entry."classId"
    FROM "ClassMember" entry
    JOIN "LineComment" c ON c."memberId" = entry."id"
    JOIN "Submission" s ON s."id" = c."submissionId"
    WHERE entry."userId" = ${viewer.id} AND entry."classId" IN ${listOf(work.map((each) => each.class.id))}
      AND c."authorId" <> ${viewer.id} AND s."lab" = ${lab}
    ORDER BY c."createdAt" DESC`,
  );
  return { work, comments };
}

export type LabAgenda = Awaited<ReturnType<typeof getLabAgenda>>;
