/** An account's items (lib/contract/work-items.ts). A browser merges them, and the server stores the newer version. */
import * as z from "zod";
import type { Viewer } from "@/lib/auth/viewer";
import { itemLimits } from "@/lib/contract/work-items";
import type { Database } from "@/lib/db";
import { listOf, sql, type Statements } from "@/lib/db/sql";
import { lineageSchema } from "./drafts";
import {
  bytesOfItem,
  checksumOf,
  compareItems,
  type ItemExchange,
  itemKeyPattern,
  type ItemListing,
  itemsPerRequest,
  type PackedItem,
} from "./item-versions";
import type { Lineage } from "./lineage";

/** Lists and objects are refused unparsed: the limits on a request's JSON do not reach into its strings. */
function isPackedText(json: string): boolean {
  if (!json.startsWith('"')) return json === "null";
  try {
    return typeof JSON.parse(json) === "string";
  } catch {
    return false;
  }
}

const keySchema = z.string().regex(itemKeyPattern);
const itemSchema = z
  .object({
    key: keySchema,
    text: z.string().refine(isPackedText),
    lineage: lineageSchema,
    savedAt: z.int().nonnegative(),
  })
  .transform((item) => ({ ...item, bytes: bytesOfItem(item) }))
  .refine(({ bytes }) => bytes <= itemLimits.itemBytes);
type SizedItem = z.infer<typeof itemSchema>;

export const itemExchangeSchema = z.object({
  save: z.array(itemSchema).max(itemsPerRequest).default([]),
  read: z.array(keySchema).max(itemsPerRequest).default([]),
});

const sumRow = z.object({ sum: z.number().nullable() });
const sizeRow = z.object({ key: z.string(), bytes: z.number() });
const versionRow = sizeRow.extend({ checksum: z.number(), lineage: z.string() });
const itemRow = z.object({
  key: z.string(),
  text: z.string(),
  lineage: z.string(),
  savedAt: z.date(),
});

/** Lists the checksums of the viewer's items, newest first, unless they add up to `knownSum`. */
export async function listItems(
  db: Database,
  viewer: Viewer,
  knownSum: number,
): Promise<ItemListing> {
  const [total] = await db.$sql.rows(
    sumRow,
    sql`SELECT SUM("checksum") AS "sum" FROM "WorkItem" WHERE "userId" = ${viewer.id}`,
  );
  if ((total?.sum ?? 0) === knownSum) return {};
  const rows = await db.$sql.rows(
    z.object({ key: z.string(), checksum: z.number() }),
    sql`SELECT "key", "checksum" FROM "WorkItem" WHERE "userId" = ${viewer.id} ORDER BY "savedAt" DESC`,
  );
  return { checksums: rows.map(({ key, checksum }) => [key, checksum]) };
}

/** Saves and reads items. It may be repeated. */
export async function exchangeItems(
  db: Database,
  viewer: Viewer,
  { save, read }: z.infer<typeof itemExchangeSchema>,
): Promise<ItemExchange> {
  const { saved, withoutRoom, behind } =
    save.length > 0 ? await db.$sql.transaction((tx) => saveItems(tx, viewer.id, save)) : noSaves();
  return { saved, withoutRoom, items: await readItems(db, viewer.id, [...behind, ...read]) };
}

/** The text of one of the viewer's items. Null if they have none, or have deleted it. */
export async function readItemText(
  db: Database,
  viewer: Viewer,
  key: string,
): Promise<string | null> {
  const item = await db.workItem.findFirst({
    where: { userId: viewer.id, key },
    select: { text: true },
  });
  return item && (JSON.parse(item.text) as string | null);
}

/** The keys of a request's saves, by outcome. */
type Saves = Record<"saved" | "withoutRoom" | "behind", string[]>;

const noSaves = (): Saves => ({ saved: [], withoutRoom: [], behind: [] });

async function saveItems(
  tx: Statements,
  userId: string,
  items: readonly SizedItem[],
): Promise<Saves> {
  const [used] = await tx.rows(
    sumRow,
    sql`SELECT SUM("bytes") AS "sum" FROM "WorkItem" WHERE "userId" = ${userId}`,
  );
  let room = itemLimits.accountBytes - (used?.sum ?? 0);
  const saves = noSaves();
  const rows = await tx.rows(
    versionRow,
    sql`
    SELECT "key", "checksum", "bytes", "lineage" FROM "WorkItem"
    WHERE "userId" = ${userId} AND "key" IN ${listOf(items.map(({ key }) => key))}`,
  );
  const rowsByKey = new Map(rows.map((row) => [row.key, row]));
  for (const item of items) {
    // A second version of a key in one request does not match the checksum, and counts as behind.
    const row = rowsByKey.get(item.key);
    // The lineages alone decide whether a version is newer.
    const stored = row && { ...item, lineage: JSON.parse(row.lineage) as Lineage };
    const growth = item.bytes - (row?.bytes ?? 0);
    if (compareItems(item, stored) !== "newer") saves.behind.push(item.key);
    else if (growth > Math.max(room, 0)) saves.withoutRoom.push(item.key);
    else if (await replaceItem(tx, userId, item, row?.checksum)) {
      room -= growth;
      saves.saved.push(item.key);
    } else saves.behind.push(item.key);
  }
  return saves;
}

/** False if another request has saved the item since it had the checksum `base`. */
async function replaceItem(
  tx: Statements,
  userId: string,
  item: SizedItem,
  base = -1,
): Promise<boolean> {
  // A clock that runs ahead must not win every later conflict.
  const savedAt = new Date(Math.min(item.savedAt, Date.now()));
  const count = await tx.run(sql`
    INSERT INTO "WorkItem" AS known ("userId", "key", "checksum", "bytes", "savedAt", "lineage", "text")
    VALUES (${userId}, ${item.key}, ${checksumOf(item)}, ${item.bytes}, ${savedAt}, ${JSON.stringify(item.lineage)}, ${item.text})
    ON CONFLICT ("userId", "key") DO UPDATE SET
      "checksum" = excluded."checksum", "bytes" = excluded."bytes", "savedAt" = excluded."savedAt",
      "lineage" = excluded."lineage", "text" = excluded."text"
    WHERE known."checksum" = ${base}`);
  return count === 1;
}

/** Reads as many of the items as fit into one response. */
async function readItems(
  db: Database,
  userId: string,
  keys: readonly string[],
): Promise<PackedItem[]> {
  if (keys.length === 0) return [];
  const ofUser = sql`FROM "WorkItem" WHERE "userId" = ${userId}`;
  const sizes = await db.$sql.rows(
    sizeRow,
    sql`SELECT "key", "bytes" ${ofUser} AND "key" IN ${listOf(keys)}`,
  );
  let room = itemLimits.itemBytes;
  const fitting = sizes.filter(({ bytes }) => (room -= bytes) >= 0).map(({ key }) => key);
  if (fitting.length === 0) return [];

  const rows = await db.$sql.rows(
    itemRow,
    sql`SELECT "key", "text", "lineage", "savedAt" ${ofUser} AND "key" IN ${listOf(fitting)}`,
  );
  return rows.map(({ key, text, lineage, savedAt }) => ({
    key,
    text,
    lineage: JSON.parse(lineage) as Lineage,
    savedAt: savedAt.getTime(),
  }));
}
