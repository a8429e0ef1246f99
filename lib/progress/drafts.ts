import type { Viewer } from "@/lib/auth/viewer";
import { type Database, isUniqueViolation, type Queryable } from "@/lib/db";
import type { SourceFiles } from "@/lib/contract/report";
import type { KeptWhy } from "@/lib/contract/work";
import { Problem } from "@/lib/i18n/problem";
import { checkFiles, hashPacked, packFiles, unpackFiles } from "./files";
import { surplusCopies } from "./thinning";

export interface DraftView {
  /** Counts from 1. A save names the revision that it builds on; 0 means "there is none yet". */
  readonly revision: number;
  readonly files: SourceFiles;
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
  | { readonly result: "saved"; readonly revision: number; readonly savedAt: number }
  /** Somebody else saved in between. Both texts are kept; `current` is the account's. */
  | { readonly result: "conflict"; readonly current: DraftView };

/** Where a text was written. */
export interface Writer {
  /** An id that the browser made up for itself. */
  readonly device: string;
  /** The browser in words. */
  readonly browser?: string | undefined;
}

export interface DraftSave extends Writer {
  readonly lab: string;
  readonly files: SourceFiles;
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

type DraftRow = NonNullable<Awaited<ReturnType<Database["draft"]["findUnique"]>>>;

function viewOf(row: DraftRow): DraftView {
  return {
    revision: row.revision,
    files: unpackFiles(row.files),
    device: row.device,
    browser: row.browser,
    savedAt: row.updatedAt.getTime(),
  };
}

/** The viewer's draft of a lab, or null. */
export async function getDraft(
  db: Database,
  viewer: Viewer,
  lab: string,
): Promise<DraftView | null> {
  const row = await db.draft.findUnique({ where: { userId_lab: { userId: viewer.id, lab } } });
  return row && viewOf(row);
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
  const files = packFiles(save.files);
  const next = {
    files,
    filesHash: hashPacked(files),
    device: save.device,
    browser: save.browser ?? "",
    updatedAt: now,
  };
  const where = { userId: viewer.id, lab: save.lab };
  const recently = new Date(now.getTime() - COPY_EVERY_MS);
  const saved = { result: "saved" as const, revision: save.base + 1, savedAt: now.getTime() };
  if (!save.why) {
    // Continued typing, which is nearly every save, is this one statement.
    const typed = await db.draft.updateMany({
      where: {
        ...where,
        revision: save.base,
        device: save.device,
        copiedAt: { gt: recently },
        filesHash: { not: next.filesHash },
      },
      data: { ...next, revision: save.base + 1 },
    });
    if (typed.count === 1) return saved;
  }
  try {
    return await db.$transaction(async (tx) => {
      const row = await tx.draft.findUnique({ where: { userId_lab: where } });
      if (!row) {
        await tx.draft.create({ data: { ...where, ...next, revision: 1 }, select: { lab: true } });
        return { ...saved, revision: 1 };
      }
      // The same text again, such as after an answer that was lost on its way.
      if (row.filesHash === next.filesHash)
        return {
          result: "saved" as const,
          revision: row.revision,
          savedAt: row.updatedAt.getTime(),
        };
      if (row.revision === save.base) {
        const copied =
          save.why !== undefined ||
          row.device !== save.device ||
          row.copiedAt === null ||
          row.copiedAt <= recently;
        if (copied)
          await keepCopy(
            tx,
            {
              ...where,
              files: row.files,
              device: row.device,
              browser: row.browser,
              savedAt: row.updatedAt,
              why: save.why ?? "edit",
            },
            now,
          );
        const { count } = await tx.draft.updateMany({
          where: { ...where, revision: save.base },
          data: { ...next, revision: save.base + 1, ...(copied && { copiedAt: now }) },
        });
        if (count === 1) return saved;
      }
      const current = await tx.draft.findUniqueOrThrow({ where: { userId_lab: where } });
      // A browser that did not hear the answer to its last save comes again with this text; it is no other version.
      await keepCopy(
        tx,
        {
          ...where,
          files,
          device: save.device,
          browser: next.browser,
          savedAt: now,
          why: current.device === save.device ? "edit" : "conflict",
        },
        now,
      );
      return { result: "conflict" as const, current: viewOf(current) };
    });
  } catch (error) {
    // Two first saves at once: the other one made the row.
    if (isUniqueViolation(error)) return saveDraft(db, viewer, save, now);
    throw error;
  }
}

export interface Copy {
  readonly userId: string;
  readonly lab: string;
  /** Packed. */
  readonly files: string;
  readonly device: string;
  readonly browser: string;
  readonly why: KeptWhy;
  readonly savedAt: Date;
}

/** Keeps a copy of a text; of equal texts one is kept. */
async function keepCopy(tx: Queryable, copy: Copy, now: Date): Promise<void> {
  await storeCopy(tx, copy, now);
  await dropOldestCopies(tx, copy.userId);
}

/** Stores a copy of a text, whatever room there is: call {@link dropOldestCopies} when the last of several is stored. */
export async function storeCopy(tx: Queryable, copy: Copy, now: Date): Promise<void> {
  const { userId, lab, why, savedAt } = copy;
  const filesHash = hashPacked(copy.files);
  const where = { userId_lab_filesHash: { userId, lab, filesHash } };
  const known = await tx.draftRevision.findUnique({ where, select: { savedAt: true } });
  if (known) {
    // It was kept as mere typing; now there is a reason to look for it, and a time.
    if (why !== "edit" && savedAt > known.savedAt)
      await tx.draftRevision.update({ where, data: { why, savedAt } });
    return;
  }
  // With an empty update, Prisma would read first, and two equal copies at once would collide.
  await tx.draftRevision.upsert({
    where,
    create: { ...copy, filesHash },
    update: { filesHash },
    select: { id: true },
  });
  const copies = await tx.draftRevision.findMany({
    where: { userId, lab },
    select: { id: true, why: true, savedAt: true },
  });
  const surplus = surplusCopies(
    copies.map((each) => ({ ...each, savedAt: each.savedAt.getTime() })),
    denseCopies,
    now.getTime(),
  );
  if (surplus.length > 0)
    await tx.draftRevision.deleteMany({ where: { id: { in: surplus.map(({ id }) => id) } } });
}

/** Makes the account's copies fit into their room. */
export async function dropOldestCopies(tx: Queryable, userId: string): Promise<void> {
  for (;;) {
    // Bytes, which a database knows of a text without reading it: to count the characters of all copies takes a hundred times as long.
    const [all] = await tx.$queryRaw<
      { bytes: bigint | number | null }[]
    >`SELECT SUM(OCTET_LENGTH("files")) AS "bytes" FROM "DraftRevision" WHERE "userId" = ${userId}`;
    if (Number(all?.bytes ?? 0) <= copyRoom.bytes) return;
    const oldest = await tx.draftRevision.findMany({
      where: { userId },
      orderBy: { savedAt: "asc" },
      take: copyRoom.dropped,
      select: { id: true },
    });
    await tx.draftRevision.deleteMany({ where: { id: { in: oldest.map(({ id }) => id) } } });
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
  await keepCopy(
    db,
    {
      userId: viewer.id,
      lab: kept.lab,
      files: packFiles(kept.files),
      device: kept.device,
      browser: kept.browser ?? "",
      why: kept.why,
      savedAt: now,
    },
    now,
  );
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
      where,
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
): Promise<{ lab: string; draft: DraftView }> {
  const submission = await db.submission.findFirst({
    where: { id: submissionId, userId: viewer.id },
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
