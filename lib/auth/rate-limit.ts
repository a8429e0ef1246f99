import { hash } from "node:crypto";
import { type Database, isUniqueViolation } from "@/lib/db";
import { ignoreFullDisk } from "@/lib/db/outage";
import { sql } from "@/lib/db/sql";
import { Problem } from "@/lib/i18n/problem";

export interface Limit {
  /** What is limited; part of the key. */
  readonly name: string;
  readonly attempts: number;
  readonly windowMs: number;
  /** How many attempts this one counts as in {@link countAttempt}. The default is 1. */
  readonly cost?: number;
}

export const limits = {
  // Against guessing from many addresses, or with a made-up X-Forwarded-For.
  signInTarget: { name: "sign-in-target", attempts: 100, windowMs: 60 * 60_000 },
  // A whole school may sit behind one address: these are against programs, not people.
  signInAddress: { name: "sign-in-address", attempts: 1000, windowMs: 15 * 60_000 },
  signUpAddress: { name: "sign-up-address", attempts: 2000, windowMs: 60 * 60_000 },
  passwordCheck: { name: "password-check", attempts: 10, windowMs: 15 * 60_000 },
  resetTarget: { name: "reset-target", attempts: 3, windowMs: 60 * 60_000 },
  resetAddress: { name: "reset-address", attempts: 300, windowMs: 60 * 60_000 },
  deletedAccounts: { name: "deleted-accounts", attempts: 600, windowMs: 60_000 },
  adminToken: { name: "admin-token", attempts: 10, windowMs: 60 * 60_000 },
  submission: { name: "submission", attempts: 30, windowMs: 60_000 },
  // Each is kept, with a report of up to two megabytes.
  submissionDay: { name: "submission-day", attempts: 500, windowMs: 24 * 60 * 60_000 },
  /** A mission of the capstone can be five times as large as a lab, and a long one takes minutes to grade. */
  missionDay: { name: "mission-day", attempts: 60, windowMs: 24 * 60 * 60_000 },
  draft: { name: "draft", attempts: 240, windowMs: 60_000 },
  items: { name: "items", attempts: 240, windowMs: 60_000 },
  merge: { name: "merge", attempts: 120, windowMs: 60_000 },
  export: { name: "export", attempts: 60, windowMs: 60 * 60_000 },
} as const satisfies Record<string, Limit>;

/** How often windows that have ended are deleted. */
const sweepEveryMs = 60_000;
let lastRowSweep = 0;

/**
 * Counts an attempt; throws `too-many-requests` with `retryAfter` (seconds) when the window's attempts are used up.
 * Windows are fixed and kept in the database, so that a restart or a second server does not give attempts back.
 * While its disk is full they are kept in memory, so that people can still sign in and download their work.
 */
export async function countAttempt(
  db: Database,
  limit: Limit,
  who: string,
  now = new Date(),
): Promise<void> {
  await storeAttempt(db, limit, who, now).catch(countHereIfFull(limit, who, now));
}

function countHereIfFull(limit: Limit, who: string, now: Date): (error: unknown) => void {
  return (error) => {
    ignoreFullDisk(error);
    countInMemory(keyOf(limit, who), limit, now.getTime());
  };
}

async function storeAttempt(db: Database, limit: Limit, who: string, now: Date): Promise<void> {
  const key = keyOf(limit, who);
  const { cost = 1 } = limit;
  const resetAt = new Date(now.getTime() + limit.windowMs);
  if (Math.abs(now.getTime() - lastRowSweep) > sweepEveryMs) {
    lastRowSweep = now.getTime();
    await db.rateLimit.deleteMany({ where: { resetAt: { lte: now } } });
  }
  // One statement opens a window or counts in it, so attempts at the same moment cannot slip through.
  const counted = await db.$sql.run(sql`
    INSERT INTO "RateLimit" AS old ("key", "count", "resetAt") VALUES (${key}, ${cost}, ${resetAt})
    ON CONFLICT ("key") DO UPDATE SET
      "count" = excluded."count" + CASE WHEN old."resetAt" > ${now} THEN old."count" ELSE 0 END,
      "resetAt" = CASE WHEN old."resetAt" > ${now} THEN old."resetAt" ELSE excluded."resetAt" END
    WHERE old."resetAt" <= ${now} OR old."count" < ${limit.attempts}`);
  if (counted === 1) return;
  const full = await db.rateLimit.findUnique({ where: { key } });
  const waitMs = (full?.resetAt ?? now).getTime() - now.getTime();
  throw new Problem("too-many-requests", { retryAfter: Math.max(1, Math.ceil(waitMs / 1000)) });
}

/** Open windows of this process, by key. */
const windows = new Map<string, { count: number; readonly resetAt: number }>();
let lastSweep = 0;

/**
 * Like {@link countAttempt}, but counts in this process's memory. Use it for frequent requests
 * whose limit only prevents flooding: counting each save of a draft in the database would cost as
 * much as the save.
 */
export function countHere(limit: Limit, who: string, now = Date.now()): void {
  countInMemory(`${limit.name}:${who}`, limit, now);
}

function countInMemory(key: string, limit: Limit, now: number): void {
  if (now - lastSweep > sweepEveryMs) {
    lastSweep = now;
    for (const [each, { resetAt }] of windows) if (resetAt <= now) windows.delete(each);
  }
  const current = windows.get(key);
  // A window that ends too far ahead was opened before the clock jumped back.
  if (!current || current.resetAt <= now || current.resetAt > now + limit.windowMs) {
    windows.set(key, { count: 1, resetAt: now + limit.windowMs });
  } else if (current.count >= limit.attempts) {
    throw new Problem("too-many-requests", {
      retryAfter: Math.ceil((current.resetAt - now) / 1000),
    });
  } else {
    current.count += 1;
  }
}

/** Forgets the attempts, after one that succeeded. */
export async function forgetAttempts(
  db: Database,
  limit: Pick<Limit, "name">,
  who: string,
): Promise<void> {
  const key = keyOf(limit, who);
  windows.delete(key);
  await db.rateLimit.deleteMany({ where: { key } }).catch(ignoreFullDisk);
}

/** Takes back only one attempt after a success, for a limit that several people may share. */
export async function forgetOneAttempt(db: Database, limit: Limit, who: string): Promise<void> {
  const key = keyOf(limit, who);
  const window = windows.get(key);
  if (window && window.count > 0) window.count -= 1;
  await db.rateLimit
    .updateMany({ where: { key, count: { gt: 0 } }, data: { count: { decrement: 1 } } })
    .catch(ignoreFullDisk);
}

/**
 * The limit on password guesses for one account from one IP address or device. The first five are
 * free, because they may be typing errors. After that, the wait doubles with each guess.
 */
const guesses = {
  name: "guesses",
  free: 5,
  firstWaitMs: 5_000,
  longestWaitMs: 15 * 60_000,
  rememberedMs: 24 * 60 * 60_000,
};

function waitAfter(count: number): number {
  return count < guesses.free
    ? 0
    : Math.min(guesses.longestWaitMs, guesses.firstWaitMs * 2 ** (count - guesses.free));
}

/**
 * Counts a guess before the password is checked, so that concurrent guesses cannot slip through.
 * During the wait after the previous guess, it throws `too-many-requests` and counts nothing. Call
 * {@link forgetGuesses} after a correct password.
 */
export async function countGuess(db: Database, who: string, now = new Date()): Promise<void> {
  const limit = { name: guesses.name, attempts: guesses.free, windowMs: guesses.longestWaitMs };
  await storeGuess(db, who, now).catch(countHereIfFull(limit, who, now));
}

async function storeGuess(db: Database, who: string, now: Date): Promise<void> {
  const key = keyOf(guesses, who);
  const resetAt = new Date(now.getTime() + guesses.rememberedMs);
  for (;;) {
    const row = await db.rateLimit.findUnique({ where: { key } });
    if (!row) {
      try {
        await db.rateLimit.create({ data: { key, count: 1, resetAt } });
        return;
      } catch (error) {
        if (!isUniqueViolation(error)) throw error;
        continue;
      }
    }
    const forgotten = row.resetAt <= now;
    // `resetAt` is `rememberedMs` after the last guess, so it also gives the time of that guess.
    const wait = forgotten
      ? 0
      : row.resetAt.getTime() - guesses.rememberedMs + waitAfter(row.count) - now.getTime();
    if (wait > 0) throw new Problem("too-many-requests", { retryAfter: Math.ceil(wait / 1000) });
    const counted = await db.rateLimit.updateMany({
      where: { key, count: row.count, resetAt: row.resetAt },
      data: { count: forgotten ? 1 : row.count + 1, resetAt },
    });
    if (counted.count === 1) return;
  }
}

export async function forgetGuesses(db: Database, who: string): Promise<void> {
  await forgetAttempts(db, guesses, who);
}

/** The key is a hash, so that the table has no IP address or e-mail address. */
function keyOf(limit: Pick<Limit, "name">, who: string): string {
  return `${limit.name}:${hash("sha256", who, "base64url")}`;
}
