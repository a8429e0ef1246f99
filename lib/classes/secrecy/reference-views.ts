/** Records when a student first saw a solution, which the gradebook may flag. */
import type { Viewer } from "@/lib/auth/viewer";
import { missionLab } from "@/lib/contract/mission";
import type { Database } from "@/lib/db";
import { storeEventually } from "@/lib/db/store-eventually";
import type { ClassSite } from "../model/access";
import { loadAssignmentRows } from "../model/assignment-rows";
import { notYetDue } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { entriesThatAre } from "../model/entry-status";
import { withPoolsExpanded } from "../model/exam";
import { missionItem, parseItem } from "../model/item";
import { selectEntriesOf } from "../model/own-entries";
import { activeClass, unreleasedWork } from "./holds";

function storeView(db: Database, userId: string, lab: string, openedAt: Date): Promise<void> {
  const key = { userId, lab };
  return storeEventually(`the view of ${lab} by ${userId}`, () =>
    db.referenceView.upsert({
      where: { userId_lab: key },
      create: { ...key, openedAt },
      update: key,
    }),
  );
}

/**
 * Records the view of a lab's solution, unless the viewer's class has given them work that needs it.
 * @param kind the kind of work that would explain this view
 */
export async function recordReferenceView(
  { db, catalog }: Pick<ClassSite, "db" | "catalog">,
  viewer: Viewer,
  lab: string,
  kind: "mission" | "break-it",
  now = new Date(),
): Promise<void> {
  const entries = await db.classMember.findMany({
    where: {
      ...selectEntriesOf(viewer),
      role: "student",
      ...entriesThatAre.listed,
      class: activeClass,
    },
  });
  if (viewer.role !== "student" && entries.length === 0) return;

  const needsSolution = ({ item }: { item: string }): boolean =>
    parseItem(item).kind === kind && catalog.items.get(item)?.sourceLabs?.includes(lab) === true;
  for (const entry of entries) {
    const rows = await loadAssignmentRows(db, entry.classId);
    const own = rows.filter((row) => appliesTo(row, entry) && (row.opensAt ?? now) <= now);
    if ((await withPoolsExpanded(db, entry.classId, own)).some(needsSolution)) return;
  }
  await storeView(db, viewer.id, lab, now);
}

/** Records the view of a mission's debrief if a class withholds it that the viewer may join later. */
export async function recordDebriefView(
  db: Database,
  viewer: Viewer,
  mission: string,
  now = new Date(),
): Promise<void> {
  const withholding = await db.assignment.count({
    where: {
      item: missionItem(mission),
      OR: [unreleasedWork, { kind: "mission-exam", ...notYetDue(now) }],
      class: { ...activeClass, members: { none: { userId: viewer.id, ...entriesThatAre.listed } } },
    },
  });
  if (withholding > 0) await storeView(db, viewer.id, missionLab(mission), now);
}
