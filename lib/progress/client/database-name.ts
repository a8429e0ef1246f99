import { storageName } from "@/lib/browser/site-url";
import { runOutsideCache } from "./outside-cache";
import { limitStall } from "./stall-limit";

const guest = storageName("reconcile-guest");
const account = storageName("reconcile-account-");

/** Of the database that keeps an owner's records in this browser; null is a guest. */
export function databaseName(owner: string | null): string {
  return owner === null ? guest : `${account}${owner}`;
}

/**
 * Of the database that keeps an owner's stages and last runs. The first one cannot get further stores: pages that are open during an update could no longer
 * write there.
 */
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

/** The accounts that have records in this browser; none where it does not tell. */
export async function ownersHere(
  databases?: Pick<IDBFactory, "databases">,
): Promise<readonly string[]> {
  try {
    const all = await listDatabases(databases ?? indexedDB);
    return all.flatMap(({ name }) =>
      name?.startsWith(account) ? [name.slice(account.length)] : [],
    );
  } catch {
    return [];
  }
}

/** Whether this browser may hold records of anybody; true also where it does not tell. Says so without opening a database. */
export async function mayHoldRecords(
  databases: Pick<IDBFactory, "databases"> = indexedDB,
): Promise<boolean> {
  try {
    const all = await listDatabases(databases);
    return all.some(({ name }) => name === guest || name?.startsWith(account));
  } catch {
    return true;
  }
}
