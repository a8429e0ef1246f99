/** Stores the earlier texts of an account's drafts, and limits the space that they take. */
import * as z from "zod";
import type { KeptWhy } from "@/lib/contract/work";
import { newId, sql, type Statements } from "@/lib/db/sql";
import { surplusCopies } from "./thinning";

/** A text of a lab, as it is stored. */
export interface StoredText {
  readonly userId: string;
  readonly lab: string;
  /** The result of `packFiles`. */
  readonly files: string;
  readonly filesHash: string;
  readonly device: string;
  readonly browser: string;
  readonly savedAt: Date;
  /** Both are JSON. */
  readonly lineage: string | null;
  readonly starter: string | null;
}

/** The history keeps this many of a lab's newest copies, and thins out the older ones. */
const denseCopies = 50;
/** If an account's copies exceed `bytes`, the oldest are deleted, `dropped` at a time. */
export const copyRoom = { bytes: 50_000_000, dropped: 50 } as const;

const copyRow = z.object({ id: z.string(), why: z.string(), savedAt: z.date() });
const sizeRow = z.object({ bytes: z.number().nullable() });

/** Adds a text to the history, unless it is there already. */
export async function keepCopy(
  tx: Statements,
  text: StoredText,
  why: KeptWhy,
  now: Date,
): Promise<void> {
  await storeCopy(tx, text, why, now);
  await dropOldestCopies(tx, text.userId);
}

/** Stores a copy without checking the space. Call {@link dropOldestCopies} after the last one. */
export async function storeCopy(
  tx: Statements,
  { userId, lab, files, filesHash, device, browser, savedAt }: StoredText,
  why: KeptWhy,
  now: Date,
): Promise<void> {
  const ofLab = sql`"userId" = ${userId} AND "lab" = ${lab}`;
  const added = await tx.run(sql`
    INSERT INTO "DraftRevision" ("id", "userId", "lab", "files", "filesHash", "device", "browser", "why", "savedAt", "createdAt")
    VALUES (${newId()}, ${userId}, ${lab}, ${files}, ${filesHash}, ${device}, ${browser}, ${why}, ${savedAt}, ${now})
    ON CONFLICT ("userId", "lab", "filesHash") DO NOTHING`);
  if (added === 0) {
    // The history has this text already. It gets the newer reason and time.
    if (why !== "edit") {
      await tx.run(sql`
        UPDATE "DraftRevision" SET "why" = ${why}, "savedAt" = ${savedAt}
        WHERE ${ofLab} AND "filesHash" = ${filesHash} AND "savedAt" < ${savedAt}`);
    }
    return;
  }
  const copies = await tx.rows(
    copyRow,
    sql`SELECT "id", "why", "savedAt" FROM "DraftRevision" WHERE ${ofLab}`,
  );
  const surplus = surplusCopies(
    copies.map((each) => ({ ...each, savedAt: each.savedAt.getTime() })),
    denseCopies,
    now.getTime(),
  );
  for (const { id } of surplus) await tx.run(sql`DELETE FROM "DraftRevision" WHERE "id" = ${id}`);
}

/** Deletes the oldest copies that exceed the account's quota. */
export async function dropOldestCopies(tx: Statements, userId: string): Promise<void> {
  for (;;) {
    // A database knows a text's bytes without reading it. Counting characters is 100 times slower.
    const [all] = await tx.rows(
      sizeRow,
      sql`SELECT SUM(OCTET_LENGTH("files")) AS "bytes" FROM "DraftRevision" WHERE "userId" = ${userId}`,
    );
    if ((all?.bytes ?? 0) <= copyRoom.bytes) return;
    await tx.run(sql`
      DELETE FROM "DraftRevision" WHERE "id" IN (
        SELECT "id" FROM "DraftRevision" WHERE "userId" = ${userId} ORDER BY "savedAt" LIMIT ${copyRoom.dropped})`);
  }
}
