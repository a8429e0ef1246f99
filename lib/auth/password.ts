import {
  randomBytes,
  scrypt as scryptCallback,
  type ScryptOptions,
  timingSafeEqual,
} from "node:crypto";
import { availableParallelism } from "node:os";
import { promisify } from "node:util";
import { Problem } from "@/lib/i18n/problem";
import { isCommonPassword } from "./common-passwords";

const scrypt = promisify(scryptCallback) as (
  password: string,
  salt: Buffer,
  length: number,
  options: ScryptOptions,
) => Promise<Buffer>;

/**
 * OWASP lists several parameters for scrypt as equal. These need 16 MiB and less than half the processor time of those with 64 MiB:
 * a class signs up within a minute or two, all at once.
 */
const cost = { N: 2 ** 14, r: 8, p: 5 };
const keyLength = 32;
/**
 * scrypt's memory limit, 68 MiB. It is enough for the hashes of earlier releases, with N = 2^16.
 */
const maxmem = 68 << 20;

export const passwordLength = { min: 10, max: 128 } as const;

/** Throws a Problem that names the rule a new password breaks. No rule about kinds of characters: length and rarity are what counts (NIST SP 800-63B). */
export function checkNewPassword(password: string, email: string): void {
  const length = [...password].length;
  if (length < passwordLength.min) throw new Problem("password-short");
  if (length > passwordLength.max) throw new Problem("password-long");
  if (isCommonPassword(password, email)) throw new Problem("password-common");
}

/** `scrypt$N$r$p$salt$key`, with the parameters inside so that they can be raised later. */
export async function hashPassword(password: string): Promise<string> {
  const salt = randomBytes(16);
  const key = await derive(password, salt, cost);
  return [
    "scrypt",
    cost.N,
    cost.r,
    cost.p,
    salt.toString("base64url"),
    key.toString("base64url"),
  ].join("$");
}

/**
 * Whether the hash was made with other parameters than today's. Checking such a hash takes a
 * different time, which would reveal that the account exists.
 */
export function isOutdated(hash: string | null): boolean {
  return hash !== null && !hash.startsWith(`scrypt$${cost.N}$${cost.r}$${cost.p}$`);
}

/**
 * Whether the password is the one that was hashed. Without a hash (no such account, or one without a password) the same
 * work is done, so that the time of the answer does not tell which addresses have accounts.
 */
export async function verifyPassword(
  password: string,
  hash: string | null | undefined,
): Promise<boolean> {
  const [scheme, N, r, p, salt, key] = (hash ?? (await dummyHash())).split("$");
  if (scheme !== "scrypt" || !salt || !key) return false;
  const expected = Buffer.from(key, "base64url");
  const actual = await derive(password, Buffer.from(salt, "base64url"), {
    N: Number(N),
    r: Number(r),
    p: Number(p),
  });
  return timingSafeEqual(actual, expected) && hash !== null && hash !== undefined;
}

let dummy: Promise<string> | undefined;
function dummyHash(): Promise<string> {
  return (dummy ??= hashPassword(randomBytes(16).toString("hex")).catch((error: unknown) => {
    dummy = undefined;
    throw error;
  }));
}

/**
 * Hashes are computed in at most two queues ("lanes"), so that a class that signs up leaves CPU
 * time for other requests. A hash that has waited for `longestWaitMs` is refused, because the user
 * or a proxy (nginx: 60 s) is about to give up.
 */
const lanes: Promise<unknown>[] = Array.from({ length: Math.min(2, availableParallelism()) }, () =>
  Promise.resolve(),
);
let laneIndex = 0;
const longestWaitMs = 50_000;
async function derive(
  password: string,
  salt: Buffer,
  options: { N: number; r: number; p: number },
): Promise<Buffer> {
  const queuedAt = Date.now();
  laneIndex = (laneIndex + 1) % lanes.length;
  // The same character can be typed as different code points on different keyboards.
  const next = lanes[laneIndex]!.then(() => {
    if (Date.now() - queuedAt > longestWaitMs) throw new Problem("busy", { retryAfter: 10 });
    return scrypt(password.normalize("NFKC"), salt, keyLength, { ...options, maxmem });
  });
  lanes[laneIndex] = next.catch(() => undefined);
  return next;
}
