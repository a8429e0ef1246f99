import { storageName } from "@/lib/browser/site-url";
import { runOutsideCache } from "./outside-cache";
import { limitStall } from "./stall-limit";

const guestDatabase = storageName("reconcile-guest");
const accountPrefix = storageName("reconcile-account-");

/**
 * The name of an owner's main IndexedDB database. An owner is an account's id, or null for a guest.
 */
export function databaseName(owner: string | null): string {
  return owner === null ? guestDatabase : `${accountPrefix}${owner}`;
}

/** The name of the database with an owner's stages and last runs. */
export function runsDatabaseName(owner: string | null): string {
  return storageName(owner === null ? "reconcile-runs-guest" : `reconcile-runs-account-${owner}`);
}

/** The name of the database with an owner's attempts at missions. */
export function attemptsDatabaseName(owner: string | null): string {
  return storageName(`reconcile-attempts-${owner === null ? "guest" : `account-${owner}`}`);
}

/** The name of the database with an owner's review log. */
export function dailyReviewDatabaseName(owner: string | null): string {
  return storageName(`reconcile-reviews-${owner === null ? "guest" : `account-${owner}`}`);
}

/** The name of the database with an owner's items (lib/contract/work-items.ts), and with guests' drafts that await a choice. */
export function itemsDatabaseName(owner: string | null): string {
  return storageName(`reconcile-items-${owner === null ? "guest" : `account-${owner}`}`);
}

function listDatabases(factory: Pick<IDBFactory, "databases">): Promise<IDBDatabaseInfo[]> {
  return limitStall(runOutsideCache(() => ({ result: factory.databases() })));
}

/** The accounts that have records in this browser. Empty if the browser cannot list databases. */
export async function ownersHere(
  databases?: Pick<IDBFactory, "databases">,
): Promise<readonly string[]> {
  try {
    const all = await listDatabases(databases ?? indexedDB);
    return all.flatMap(({ name }) =>
      name?.startsWith(accountPrefix) ? [name.slice(accountPrefix.length)] : [],
    );
  } catch {
    return [];
  }
}

/**
 * Whether this browser may hold anybody's records. It opens no database, and returns true if the
 * browser cannot list them.
 */
export async function mayHoldRecords(
  databases: Pick<IDBFactory, "databases"> = indexedDB,
): Promise<boolean> {
  try {
    const all = await listDatabases(databases);
    return all.some(({ name }) => name === guestDatabase || name?.startsWith(accountPrefix));
  } catch {
    return true;
  }
}
