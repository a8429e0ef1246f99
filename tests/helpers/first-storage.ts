/** Writes a browser's databases with the stores that they had at first. */
import { openDB } from "idb";
import * as names from "@/lib/progress/client/database-name";
import type { StoreName } from "@/lib/progress/client/storage";

const databases = [
  [names.databaseName, ["drafts", "kept", "lessons", "answers", "passes"]],
  [names.runsDatabaseName, ["stages", "runs"]],
  [names.attemptsDatabaseName, ["attempts"]],
  [names.dailyReviewDatabaseName, ["reviews", "reviewNotes"]],
  [names.itemsDatabaseName, ["items", "guestDrafts"]],
] as const;

/**
 * @param records each store's records by key
 * @param version releases up to 1.6 used 1, and 2.0 used 2
 */
export async function writeFirstStorage(
  owner: string | null,
  records: Partial<Record<StoreName, Readonly<Record<string, unknown>>>>,
  version = 1,
): Promise<void> {
  for (const [nameOf, stores] of databases) {
    if (!stores.some((store) => store in records)) continue;
    const db = await openDB(nameOf(owner), version, {
      upgrade: (fresh) => stores.forEach((store) => fresh.createObjectStore(store)),
    });
    for (const store of stores) {
      for (const [key, record] of Object.entries(records[store] ?? {}))
        await db.put(store, record, key);
    }
    db.close();
  }
}
