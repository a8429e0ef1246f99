/** Handles a seat, or roster entry, that the wrong person has claimed. */
import type { Queryable } from "@/lib/db";
import type { Member } from "../model/access";

const extensionKinds = ["extend", "extend-many", "extra-time"];

/**
 * A removed student who returns under another name had probably claimed somebody else's seat. The
 * scores and extensions that the seat had before that claim were meant for the other person. They
 * move to a new, hidden seat, so only the class's history shows them.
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
  // Later history entries, such as the one for the removal, also quote the adjusted scores and the
  // total. So those scores move too, whenever they were recorded.
  const adjustedItems = ["total", ...adjustments.map(({ assignment }) => assignment.item)];
  await tx.scoreChange.updateMany({
    where: { memberId, OR: [{ change: beforeClaim }, { item: { in: adjustedItems } }] },
    data,
  });

  // An extension does not store when it was granted, but its history entry does. The older entries
  // have just moved, so any that remain are from after the claim. In that case no extension moves.
  if (!kinds.some((kind) => extensionKinds.includes(kind))) return;
  const later = await tx.classChange.count({ where: { memberId, kind: { in: extensionKinds } } });
  if (later > 0) return;
  // Extra time in an exam that the student has started stays, so that their deadline does not
  // change.
  const assignment = { sittings: { none: { memberId, startedAt: { not: null } } } };
  await tx.extension.updateMany({ where: { memberId, assignment }, data });
}
