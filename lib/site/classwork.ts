import { group } from "d3-array";
import type { Viewer } from "@/lib/auth";
import { listMemberships } from "@/lib/classes/members/classes";
import { type ClassSite, isStaff } from "@/lib/classes/model/access";
import { listAssignableItems } from "@/lib/classes/model/catalog";
import { parseItem } from "@/lib/classes/model/item";
import { loadOwnWork, type OwnWork } from "@/lib/classes/reports/agenda";
import { listOpenWork, loadDueCode } from "@/lib/classes/reports/open-work";
import { decideAll, solutionOf } from "@/lib/classes/secrecy/access";
import type { Classwork } from "@/lib/contract/classwork";
import { stepKey } from "@/lib/contract/track";
import { database } from "@/lib/db";
import { findBreakIt } from "./break-it";
import { listClosedBreakIts } from "./break-it-access";
import { classSite } from "./classes";

/** Returns null, after a single query, for a viewer who is not a student of an active class. */
export async function getClasswork(viewer: Viewer): Promise<Classwork | null> {
  const memberships = await listMemberships(database(), viewer);
  const entries = memberships.filter((entry) => !isStaff(entry) && !entry.class.archivedAt);
  if (entries.length === 0) return null;

  const site = await classSite();
  const ownWork = await loadOwnWork(site, entries);
  const work = await listOpenWork(site, entries, ownWork);
  const labs = await loadDueCode(site, viewer, work);
  return { work, labs, locked: await listLocked(site, viewer, ownWork) };
}

/** Lists the missions and exercises that need a solution which the viewer may not open now. */
async function listLocked(site: ClassSite, viewer: Viewer, ownWork: OwnWork): Promise<string[]> {
  const items = listAssignableItems(site.catalog);
  const needed = [...new Set(items.flatMap(({ sourceLabs = [] }) => sourceLabs))];
  const subjects = needed.map((lab) => solutionOf(site, lab));
  const work = group(ownWork, (each) => each.class.id);
  const inOrder = await decideAll(site, viewer, subjects, { work });
  const decisions = new Map(needed.map((lab, index) => [lab, inOrder[index]!]));
  const refused = items
    .filter(({ sourceLabs }) => sourceLabs?.some((lab) => decisions.get(lab) !== "open"))
    .map(({ id }) => parseItem(id));

  const labs = refused.flatMap((target) => (target.kind === "break-it" ? target.breakIt : []));
  const exercises = (await Promise.all(labs.map(findBreakIt))).flatMap((each) => each ?? []);
  const closed = await listClosedBreakIts(viewer, exercises, decisions);

  return refused.flatMap((target) => {
    if (target.kind === "mission") return stepKey("mission", target.mission);
    const isClosed = target.kind === "break-it" && closed.some(({ lab }) => lab === target.breakIt);
    return isClosed ? stepKey("break-it", target.breakIt) : [];
  });
}
