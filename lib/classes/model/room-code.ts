/**
 * An exam can require a room code to start, which the supervisor gives out in the exam room. Each
 * section and each make-up exam has its own code.
 */
import { createHmac, randomBytes } from "node:crypto";
import { countAttempt } from "@/lib/auth/rate-limit";
import type { Database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { minuteMs } from "../basics/time";
import { codeFrom, normalizeCode } from "../basics/codes";

const codeLength = 6;
const guesses = { name: "room-code", attempts: 10, windowMs: 10 * minuteMs };

export const newRoomSecret = (): string => randomBytes(16).toString("hex");

/** @param room the id of the assignment, or of a make-up sitting */
export function roomCodeOf(
  { roomSecret }: { readonly roomSecret: string | null },
  room: string,
): string | undefined {
  if (roomSecret === null) return undefined;
  const digest = createHmac("sha256", roomSecret).update(room).digest();
  return codeFrom(digest.subarray(0, codeLength));
}

/**
 * Throws `room-code-wrong`, or `too-many-requests` even for the right code once the tries
 * are used up.
 */
export async function checkRoomCode(
  db: Database,
  userId: string,
  expected: string,
  typed: string,
  now: number,
): Promise<void> {
  const code = normalizeCode(typed);
  if (code !== "") await countAttempt(db, guesses, userId, new Date(now));
  if (code !== expected) throw new Problem("room-code-wrong");
}
