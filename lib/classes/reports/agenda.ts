/**
 * A person's own work across their active classes, for the home page and the lab page.
 */
import type { Viewer } from "@/lib/auth/viewer";
import { listMemberships } from "../members/classes";
import { type ClassSite, isStaff, type Membership } from "../model/access";
import { assignmentsOfLab } from "../model/catalog";
import { entriesThatAre } from "../model/entry-status";
import { labIdOf } from "../model/kinds";
import { loadWorkOfEntry } from "../scoring/own-work";
import { isOpen } from "../scoring/result";
import { listUnread } from "./unread";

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
  const unread = await listUnread(site, viewer, entries);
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
