import * as z from "zod";
import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { newId, nothing, sql, type Statements } from "@/lib/db/sql";
import type { SourceFiles } from "@/lib/contract/report";
import type { DraftText, KeptWhy } from "@/lib/contract/work";
import { Problem } from "@/lib/i18n/problem";
import { checkFiles, hashPacked, packFiles, unpackFiles } from "./files";
import { buildsOn, joinLineages, type Lineage, maxWriters } from "./lineage";
import { ownSubmissionsFilter } from "./own-submissions";
import { surplusCopies } from "./thinning";

export const lineageSchema = z
  .record(z.string().max(64), z.int().nonnegative().max(1e14))
  .refine((lineage) => Object.keys(lineage).length <= maxWriters);

export interface DraftView extends DraftText {
  /** Counts from 1. A save names the revision that it builds on; 0 means "there is none yet". */
  readonly revision: number;
  readonly lineage: Lineage;
  readonly device: string;
  readonly browser: string;
  /** Ms since the epoch. */
  readonly savedAt: number;
}

export interface KeptView {
  readonly id: string;
  readonly files: SourceFiles;
  readonly why: KeptWhy;
  readonly device: string;
  readonly browser: string;
  readonly savedAt: number;
}

export type SaveResult =
  | ({ readonly result: "saved" } & Pick<DraftView, "revision" | "savedAt"> &
      Pick<DraftSave, "lineage">)
  /** Somebody else saved in between. Both texts are kept; `current` is the account's. */
  | { readonly result: "conflict"; readonly current: DraftView };

/** Where a text was written. */
export interface Writer {
  /** An id that the browser made up for itself. */
  readonly device: string;
  /** The browser in words. */
  readonly browser?: string | undefined;
}

/** Without a `starter`, the draft keeps the one that it has. */
export interface DraftSave extends Writer, DraftText {
  readonly lab: string;
  /** The saves that the text builds on. Clients before 1.1 send none, and get none back. */
  readonly lineage?: Lineage | undefined;
  /** The revision that the text builds on. */
  readonly base: number;
  /** Why the text that is replaced should be kept, when it is more than the next keystroke. */
  readonly why?: KeptWhy;
}

/** One copy of a text in every so much typing on the same device. */
const COPY_EVERY_MS = 2 * 60_000;
/** The newest copies of a lab that all stay; older ones are thinned out. */
const denseCopies = 50;
/** Bytes of all copies of an account, far more than anybody types: beyond it the oldest go, this many at a time. */
export const copyRoom = { bytes: 50_000_000, dropped: 50 } as const;

/** A text of a lab, as it is stored. */
export interface StoredText {
  readonly userId: string;
  readonly lab: string;
  /** Packed. */
  readonly files: string;
  readonly filesHash: string;
  readonly device: string;
  readonly browser: string;
  readonly savedAt: Date;
  /** Both are JSON. */
  readonly lineage: string | null;
  readonly starter: string | null;
}

const draftRow = z.object({
  userId: z.string(),
  lab: z.string(),
  revision: z.number(),
  files: z.string(),
  filesHash: z.string(),
  device: z.string(),
  browser: z.string(),
  savedAt: z.date(),
  copiedAt: z.date().nullable(),
  lineage: z.string().nullable(),
  starter: z.string().nullable(),
});
const listedRow = draftRow.pick({ lab: true, device: true, savedAt: true, lineage: true });
type DraftRow = z.infer<typeof draftRow>;
const copyRow = z.object({ id: z.string(), why: z.string(), savedAt: z.date() });
const sizeRow = z.object({ bytes: z.number().nullable() });

export function storedText(
  viewer: Viewer,
  { lab, files, device, browser = "", lineage, starter }: Omit<DraftSave, "base">,
  savedAt: Date,
): StoredText {
  if (starter) checkFiles(starter);
  const packed = packFiles(files);
  const filesHash = hashPacked(packed);
  return {
    userId: viewer.id,
    lab,
    files: packed,
    filesHash,
    device,
    browser,
    savedAt,
    lineage: lineage ? JSON.stringify(lineage) : null,
    starter: starter ? packFiles(starter) : null,
  };
}

/** The saves that a stored text builds on, and its own. */
function lineageOf({ lineage, device, savedAt }: z.infer<typeof listedRow>): Lineage {
  return joinLineages(JSON.parse(lineage ?? "{}") as Lineage, { [device]: savedAt.getTime() });
}

/** The text with the lineage that it has once it replaces `draft`. */
export function successorOf(draft: StoredText, text: StoredText): StoredText {
  return { ...text, lineage: JSON.stringify(joinLineages(lineageOf(draft), lineageOf(text))) };
}

export async function readDraft(
  db: Statements,
  userId: string,
  lab: string,
): Promise<DraftRow | undefined> {
  const [row] = await db.rows(
    draftRow,
    sql`
    SELECT "userId", "lab", "revision", "files", "filesHash", "device", "browser", "updatedAt" AS "savedAt", "copiedAt", "lineage", "starter"
    FROM "Draft" WHERE "userId" = ${userId} AND "lab" = ${lab}`,
  );
  return row;
}

/** False if there is a draft already. */
export async function createDraft(db: Statements, text: StoredText): Promise<boolean> {
  const count = await db.run(sql`
    INSERT INTO "Draft" ("userId", "lab", "revision", "files", "filesHash", "device", "browser", "updatedAt", "lineage", "starter")
    VALUES (${text.userId}, ${text.lab}, 1, ${text.files}, ${text.filesHash}, ${text.device}, ${text.browser}, ${text.savedAt}, ${text.lineage}, ${text.starter})
    ON CONFLICT DO NOTHING`);
  return count === 1;
}

/** False unless the draft is at revision `base` and meets the `condition`. */
export async function replaceDraft(
  db: Statements,
  text: StoredText,
  base: number,
  { copiedAt = null as Date | null, condition = nothing } = {},
): Promise<boolean> {
  const count = await db.run(sql`
    UPDATE "Draft" SET "revision" = "revision" + 1, "files" = ${text.files}, "filesHash" = ${text.filesHash},
      "device" = ${text.device}, "browser" = ${text.browser}, "updatedAt" = ${text.savedAt},
      "copiedAt" = COALESCE(${copiedAt}, "copiedAt"),
      "lineage" = COALESCE(${text.lineage}, "lineage"), "starter" = COALESCE(${text.starter}, "starter")
    WHERE "userId" = ${text.userId} AND "lab" = ${text.lab} AND "revision" = ${base} ${condition}`);
  return count === 1;
}

function viewOf(row: DraftRow): DraftView {
  return {
    revision: row.revision,
    lineage: lineageOf(row),
    files: unpackFiles(row.files),
    ...(row.starter !== null && { starter: unpackFiles(row.starter) }),
    device: row.device,
    browser: row.browser,
    savedAt: row.savedAt.getTime(),
  };
}

/** The viewer's draft of a lab, or null. */
export async function getDraft(
  db: Database,
  viewer: Viewer,
  lab: string,
): Promise<DraftView | null> {
  const row = await readDraft(db.$sql, viewer.id, lab);
  return row ? viewOf(row) : null;
}

/** The viewer's drafts without their text, including those of labs that the course no longer has. */
export async function listDrafts(
  db: Database,
  viewer: Viewer,
): Promise<{ lab: string; lineage: Lineage }[]> {
  const rows = await db.$sql.rows(
    listedRow,
    sql`SELECT "lab", "device", "updatedAt" AS "savedAt", "lineage" FROM "Draft" WHERE "userId" = ${viewer.id}`,
  );
  return rows.map((row) => ({ lab: row.lab, lineage: lineageOf(row) }));
}

/**
 * Saves a draft on top of the revision it builds on. A text is never lost: the one that is replaced is copied (but for
 * continued typing on one device, of which there is a copy every two minutes), and so is one that comes too late.
 */
export async function saveDraft(
  db: Database,
  viewer: Viewer,
  save: DraftSave,
  now = new Date(),
): Promise<SaveResult> {
  checkFiles(save.files);
  const { base, device, why, lineage } = save;
  const text = storedText(viewer, save, now);
  const recently = new Date(now.getTime() - COPY_EVERY_MS);
  const saved = (draft: StoredText, revision = base + 1): SaveResult => ({
    result: "saved",
    revision,
    savedAt: draft.savedAt.getTime(),
    ...(lineage && { lineage: lineageOf(draft) }),
  });
  // The first save is one statement. So is continued typing, which is nearly every save.
  if (base === 0) {
    if (await createDraft(db.$sql, text)) return saved(text);
  } else if (!why && base > 1) {
    // Revision 1 is left to the transaction below, since its text always needs a copy.
    const isKnown = lineage
      ? sql`AND "updatedAt" = ${new Date(Number(lineage[device]) || 0)}`
      : nothing;
    const condition = sql`${isKnown} AND "device" = ${device} AND "copiedAt" > ${recently} AND "filesHash" <> ${text.filesHash}`;
    if (await replaceDraft(db.$sql, text, base, { condition })) return saved(text);
  }
  const result = await db.$sql.transaction(async (tx): Promise<SaveResult | undefined> => {
    const row = await readDraft(tx, viewer.id, save.lab);
    if (!row) return undefined;
    // The same text again, such as after an answer that was lost on its way.
    if (row.filesHash === text.filesHash) {
      if (text.starter !== null)
        await tx.run(
          sql`UPDATE "Draft" SET "starter" = ${text.starter} WHERE "userId" = ${row.userId} AND "lab" = ${row.lab}`,
        );
      return saved(row, row.revision);
    }
    if (row.revision === base && (!lineage || buildsOn(lineage, lineageOf(row)))) {
      const copied =
        why !== undefined ||
        row.device !== device ||
        row.copiedAt === null ||
        row.copiedAt <= recently;
      if (copied) await keepCopy(tx, row, why ?? "edit", now);
      const next = successorOf(row, text);
      if (await replaceDraft(tx, next, base, { copiedAt: copied ? now : null })) return saved(next);
    }
    const current = (await readDraft(tx, viewer.id, save.lab)) ?? row;
    // A browser that did not hear the answer to its last save comes again with this text; it is no other version.
    await keepCopy(tx, text, current.device === device ? "edit" : "conflict", now);
    return { result: "conflict", current: viewOf(current) };
  });
  // There is no draft to build on, as after a backup was restored.
  return result ?? saveDraft(db, viewer, { ...save, base: 0 }, now);
}

/** Keeps a copy of a text; of equal texts one is kept. */
async function keepCopy(tx: Statements, text: StoredText, why: KeptWhy, now: Date): Promise<void> {
  await storeCopy(tx, text, why, now);
  await dropOldestCopies(tx, text.userId);
}

/** Stores a copy of a text, whatever room there is: call {@link dropOldestCopies} when the last of several is stored. */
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
    // It was kept as mere typing; now there is a reason to look for it, and a time.
    if (why !== "edit")
      await tx.run(sql`
        UPDATE "DraftRevision" SET "why" = ${why}, "savedAt" = ${savedAt}
        WHERE ${ofLab} AND "filesHash" = ${filesHash} AND "savedAt" < ${savedAt}`);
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

/** Makes the account's copies fit into their room. */
export async function dropOldestCopies(tx: Statements, userId: string): Promise<void> {
  for (;;) {
    // Bytes, which a database knows of a text without reading it: to count the characters of all copies takes a hundred times as long.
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

/** Keeps a text that is about to be replaced in the browser, such as by a reset. */
export async function keepDraft(
  db: Database,
  viewer: Viewer,
  kept: Writer & { readonly lab: string; readonly files: SourceFiles; readonly why: KeptWhy },
): Promise<void> {
  checkFiles(kept.files);
  const now = new Date();
  await keepCopy(db.$sql, storedText(viewer, kept, now), kept.why, now);
}

/** The viewer's texts of a lab as they once were, newest first: copies, and what was handed in. */
export async function listKept(
  db: Database,
  viewer: Viewer,
  lab: string,
): Promise<readonly KeptView[]> {
  const where = { userId: viewer.id, lab };
  const [copies, submissions] = await Promise.all([
    db.draftRevision.findMany({ where, orderBy: [{ savedAt: "desc" }, { id: "desc" }], take: 200 }),
    db.submission.findMany({
      where: { ...(await ownSubmissionsFilter(db, viewer.id)), lab },
      orderBy: { createdAt: "desc" },
      take: 50,
      select: { id: true, files: true, createdAt: true },
    }),
  ]);
  return [
    ...copies.map(({ id, files, why, device, browser, savedAt }) => ({
      id,
      files: unpackFiles(files),
      why: why as KeptWhy,
      device,
      browser,
      savedAt: savedAt.getTime(),
    })),
    ...submissions.map(({ id, files, createdAt }) => ({
      id,
      files: unpackFiles(files),
      why: "submitted" as const,
      device: "",
      browser: "",
      savedAt: createdAt.getTime(),
    })),
  ].sort((a, b) => b.savedAt - a.savedAt);
}

/** Makes the files of one of the viewer's submissions the draft; what was the draft is kept as a copy. */
export async function restoreSubmission(
  db: Database,
  viewer: Viewer,
  submissionId: string,
  { device, browser }: Writer,
): Promise<{ lab: string; draft: Omit<DraftView, "lineage"> }> {
  const submission = await db.submission.findFirst({
    where: { ...(await ownSubmissionsFilter(db, viewer.id)), id: submissionId },
  });
  if (!submission) throw new Problem("not-found");
  const { lab } = submission;
  for (;;) {
    const current = await getDraft(db, viewer, lab);
    const saved = await saveDraft(db, viewer, {
      lab,
      files: unpackFiles(submission.files),
      base: current?.revision ?? 0,
      device,
      browser,
      why: "restore",
    });
    // Somebody typed in between: their text is the one to keep a copy of now.
    if (saved.result === "saved")
      return {
        lab,
        draft: {
          revision: saved.revision,
          files: unpackFiles(submission.files),
          device,
          browser: browser ?? "",
          savedAt: saved.savedAt,
        },
      };
  }
}
