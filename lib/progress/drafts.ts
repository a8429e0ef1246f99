import * as z from "zod";
import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { nothing, sql, type Statements } from "@/lib/db/sql";
import type { SourceFiles } from "@/lib/contract/report";
import type { DraftText, KeptWhy } from "@/lib/contract/work";
import { Problem } from "@/lib/i18n/problem";
import { keepCopy, type StoredText } from "./draft-copies";
import { checkFiles, hashPacked, packFiles, tryUnpackFiles, unpackFiles } from "./files";
import { buildsOn, joinLineages, type Lineage, maxWriters } from "./lineage";
import { ownSubmissionsFilter } from "./own-submissions";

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
  | ({ readonly result: "saved" } & Pick<DraftView, "revision" | "savedAt" | "lineage">)
  /** Somebody else saved in between. Both texts are kept; `current` is the account's. */
  | { readonly result: "conflict"; readonly current: DraftView };

/** Where a text was written. */
export interface Writer {
  /** An id that the browser made up for itself. */
  readonly device: string;
  /** The browser's name, such as "Firefox · Windows". */
  readonly browser?: string | undefined;
}

/** Without a `starter`, the draft keeps the one that it has. */
export interface DraftSave extends Writer, DraftText {
  readonly lab: string;
  /** The edits that the text builds on. Without them, only the revision is compared. */
  readonly lineage?: Lineage | undefined;
  /** The revision that the text builds on. */
  readonly base: number;
  /** Why the text that is replaced should be kept, when it is more than the next keystroke. */
  readonly why?: KeptWhy;
}

/** The interval between copies during continued typing on one device. */
const COPY_EVERY_MS = 2 * 60_000;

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

/** The lineage that was sent with a stored text, plus an entry for that save. */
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

/** The first and the latest starter of a draft, without its code. The caller has checked access. */
export async function readStarters(
  db: Statements,
  userId: string,
  lab: string,
): Promise<SourceFiles[]> {
  const [row] = await db.rows(
    z.object({ firstStarter: z.string().nullable(), starter: z.string().nullable() }),
    sql`SELECT "firstStarter", "starter" FROM "Draft" WHERE "userId" = ${userId} AND "lab" = ${lab}`,
  );
  const stored = [row?.firstStarter, row?.starter].filter((packed) => typeof packed === "string");
  const place = `a starter in the draft of ${lab} by user ${userId}`;
  const starters = stored.map((packed) => tryUnpackFiles(packed, place));
  return starters.filter((files) => files !== undefined);
}

/** False if there is a draft already. */
export async function createDraft(db: Statements, text: StoredText): Promise<boolean> {
  const count = await db.run(sql`
    INSERT INTO "Draft" ("userId", "lab", "revision", "files", "filesHash", "device", "browser", "updatedAt", "lineage", "starter")
    VALUES (${text.userId}, ${text.lab}, 1, ${text.files}, ${text.filesHash}, ${text.device}, ${text.browser}, ${text.savedAt}, ${text.lineage}, ${text.starter})
    ON CONFLICT DO NOTHING`);
  return count === 1;
}

/** The assignments of an UPDATE that sets a draft's starter, unless it is null, and keeps its first. */
function setStarter(starter: string | null) {
  const next = sql`COALESCE(${starter}, "starter")`;
  return sql`"starter" = ${next}, "firstStarter" = COALESCE("firstStarter", NULLIF("starter", ${next}))`;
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
      "lineage" = COALESCE(${text.lineage}, "lineage"), ${setStarter(text.starter)}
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
 * Handles a save of the text that the draft already has, as after a lost response or an undo.
 * The revision stays, and the lineage gains the save's edits.
 */
async function joinEqualText(
  tx: Statements,
  row: DraftRow,
  { starter }: StoredText,
  lineage: Lineage = {},
): Promise<StoredText> {
  const sameRow = sql`"userId" = ${row.userId} AND "lab" = ${row.lab} AND "revision" = ${row.revision}`;
  if (starter !== null)
    await tx.run(sql`UPDATE "Draft" SET ${setStarter(starter)} WHERE ${sameRow}`);
  if (buildsOn(lineageOf(row), lineage)) return row;
  const joined = JSON.stringify(joinLineages(lineageOf(row), lineage));
  // Without "copiedAt", the next save cannot take the shortcut that overwrites the lineage unread.
  await tx.run(sql`UPDATE "Draft" SET "lineage" = ${joined}, "copiedAt" = NULL WHERE ${sameRow}`);
  return { ...row, lineage: joined };
}

/**
 * Saves a draft on top of the revision that it builds on. The replaced text goes into the history,
 * and so does a text that conflicts. Continued typing on one device gets a copy every two minutes.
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
    lineage: lineageOf(draft),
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
    if (row.filesHash === text.filesHash)
      return saved(await joinEqualText(tx, row, text, lineage), row.revision);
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
    // A browser that missed the response to its last save is not in conflict with itself.
    await keepCopy(tx, text, current.device === device ? "edit" : "conflict", now);
    return { result: "conflict", current: viewOf(current) };
  });
  // There is no draft to build on, as after a backup was restored.
  return result ?? saveDraft(db, viewer, { ...save, base: 0 }, now);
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

/** Lists the viewer's copies and submissions of a lab, newest first. */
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

/** Makes one of the viewer's submissions the draft. The replaced text goes into the history. */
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
    if (saved.result === "saved") {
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
}
