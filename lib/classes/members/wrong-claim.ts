/** Handles a seat, or roster entry, that the wrong person has claimed. */
import type { Queryable } from "@/lib/db";
import type { Member } from "../model/access";

const extensionKinds = ["extend", "extend-many", "extra-time"];

/**
 * A removed student who returns under another name may have claimed somebody else's seat. The
 * records from before that claim move to a hidden seat, so only the class's history shows them.
 */
export async function detachEarlierRecords(tx: Queryable, seat: Member): Promise<void> {
  const { id: memberId, classId, name, section, joinedAt, leftAt, removedAt } = seat;
  if (!joinedAt) return;
  const beforeClaim = { createdAt: { lt: joinedAt } };
  const where = { memberId, ...beforeClaim };
  const adjustments = await tx.adjustment.findMany({ where, include: { assignment: true } });
  const kinds = (await tx.classChange.findMany({ where })).map(({ kind }) => kind);
  if (adjustments.length === 0 && kinds.length === 0) return;

  const hidden = await tx.classMember.create({
    data: { classId, name, section, leftAt, removedAt },
  });
  const data = { memberId: hidden.id };
  await tx.adjustment.updateMany({ where, data });
  await tx.classChange.updateMany({ where, data });
  // Later entries, such as the removal, repeat the adjusted scores.
  const adjustedItems = ["total", ...adjustments.map(({ assignment }) => assignment.item)];
  await tx.scoreChange.updateMany({
    where: { memberId, OR: [{ change: beforeClaim }, { item: { in: adjustedItems } }] },
    data,
  });

  // Extensions have no date, so they move only if all of their entries are older than the claim.
  if (!kinds.some((kind) => extensionKinds.includes(kind))) return;
  const later = await tx.classChange.count({ where: { memberId, kind: { in: extensionKinds } } });
  if (later > 0) return;
  // A started exam keeps its clock.
  const assignment = { sittings: { none: { memberId, startedAt: { not: null } } } };
  await tx.extension.updateMany({ where: { memberId, assignment }, data });
}
