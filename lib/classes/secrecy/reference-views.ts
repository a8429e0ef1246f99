import type { Database } from "@/lib/db";
import { storeEventually } from "@/lib/db/store-eventually";
import { assignmentsOfLab } from "../model/catalog";

/** Stores when a user first saw the solution of a lab or a mission. */
export function storeReferenceView(
  db: Database,
  key: { readonly userId: string; readonly lab: string },
  openedAt: Date,
): Promise<void> {
  return storeEventually(`the view of ${key.lab} by ${key.userId}`, () =>
    db.referenceView.upsert({
      where: { userId_lab: key },
      create: { ...key, openedAt },
      update: key,
    }),
  );
}

/** Marks a student's stored view as late, if their class has withheld the lab until a past date. */
export function storeLateView(db: Database, userId: string, lab: string, now: Date): Promise<void> {
  const due = { ...assignmentsOfLab(lab), withholdReference: true, dueAt: { lt: now } };
  const seat = { role: "student", class: { archivedAt: null, assignments: { some: due } } };
  return storeEventually(`the late view of ${lab} by ${userId}`, () =>
    db.referenceView.updateMany({
      where: { userId, lab, openedLateAt: null, user: { memberships: { some: seat } } },
      data: { openedLateAt: now },
    }),
  );
}
