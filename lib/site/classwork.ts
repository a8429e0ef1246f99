import type { Viewer } from "@/lib/auth";
import { listMemberships } from "@/lib/classes/members/classes";
import { type ClassSite, isStaff } from "@/lib/classes/model/access";
import { listAssignableItems } from "@/lib/classes/model/catalog";
import { parseItem } from "@/lib/classes/model/item";
import { listOpenWork, loadDueCode } from "@/lib/classes/reports/open-work";
import type { Classwork } from "@/lib/contract/classwork";
import { stepKey } from "@/lib/contract/track";
import { database } from "@/lib/db";
import { findBreakIt } from "./break-it";
import { canOpenBreakIt } from "./break-it-access";
import { classSite } from "./classes";
import { withSubmissionTimes } from "./compat/submission-times";
import { sourceRefusals } from "./mission-sources";

/** Returns null, after a single query, for a viewer who is not a student of an active class. */
export async function getClasswork(viewer: Viewer): Promise<Classwork | null> {
  const memberships = await listMemberships(database(), viewer);
  const seats = memberships.filter((seat) => !isStaff(seat) && !seat.class.archivedAt);
  if (seats.length === 0) return null;

  const site = await classSite();
  const work = await withSubmissionTimes(viewer, await listOpenWork(site, seats));
  const labs = await loadDueCode(site, viewer, work);
  return { work, labs, locked: await listLocked(site, viewer) };
}

/** Lists the missions and exercises that need a solution which the viewer may not open now. */
async function listLocked({ catalog }: ClassSite, viewer: Viewer): Promise<string[]> {
  const items = listAssignableItems(catalog);
  const labs = new Set(items.flatMap(({ sourceLabs = [] }) => sourceLabs));
  const refusals = await sourceRefusals(viewer, [...labs], "en");

  const locked: string[] = [];
  for (const { id, sourceLabs = [] } of items) {
    if (!sourceLabs.some((lab) => Object.hasOwn(refusals, lab))) continue;

    const target = parseItem(id);
    if (target.kind === "mission") locked.push(stepKey("mission", target.mission));
    if (target.kind !== "break-it") continue;

    const exercise = await findBreakIt(target.breakIt);
    const canOpen = exercise && (await canOpenBreakIt(viewer, exercise));
    if (!canOpen) locked.push(stepKey("break-it", target.breakIt));
  }
  return locked;
}
