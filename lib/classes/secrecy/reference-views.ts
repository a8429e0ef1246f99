import type { Database } from "@/lib/db";
import { storeEventually } from "@/lib/db/store-eventually";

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
