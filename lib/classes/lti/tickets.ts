/**
 * A ticket is a short-lived secret that carries data from one request of a launch to the next. A
 * launch is the series of requests by which an LMS signs a person in to this site. The database has
 * only the secret's hash.
 */
import { hash, randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { createJsonReader } from "@/lib/db/json-column";
import { type Database, isUniqueViolation } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { minuteMs } from "../basics/time";
import type { Launch } from "./claims";

/**
 * The steps of a launch or a registration. `browser` is the cookie of the browser that started it.
 */
interface Tickets {
  login: { platformId: string; nonce: string; browser: string };
  enter: { launch: Launch; browser: string };
  /**
   * Like `enter`, but this ticket is given only to the browser that started the launch. So it needs
   * no `browser` value to check.
   */
  "enter-own": { launch: Launch };
  /** The person seems to have an account, and may say that it is not theirs. */
  disown: { launch: Launch };
  /** The person is asked whether the account that is signed in is theirs. */
  whose: { launch: Launch; userId: string };
  /** The person may continue without any account that has joined the class in another way. */
  new: { launch: Launch };
  pick: { launch: Launch };
  connect: { launch: Launch; userId: string };
  register: { adminId: string };
}

/**
 * A person needs time to pick a semester's links or to set up an LMS, so those tickets last longer.
 */
function lifetimeMs(step: keyof Tickets): number {
  const takesLong = step === "pick" || step === "register";
  return takesLong ? 60 * minuteMs : 15 * minuteMs;
}

export const randomSecret = () => randomBytes(32).toString("base64url");
const idOf = (step: string, secret: string) => hash("sha256", `${step} ${secret}`, "base64url");

export async function issueTicket<Step extends keyof Tickets>(
  db: Database,
  step: Step,
  data: Tickets[Step],
): Promise<string> {
  const secret = randomSecret();
  await db.ltiTicket.deleteMany({ where: { expiresAt: { lt: new Date() } } });
  await db.ltiTicket.create({
    data: {
      id: idOf(step, secret),
      data: JSON.stringify(data),
      expiresAt: new Date(Date.now() + lifetimeMs(step)),
    },
  });
  return secret;
}

export async function readTicket<Step extends keyof Tickets>(
  db: Database,
  step: Step,
  secret: string,
): Promise<Tickets[Step]> {
  const row = await db.ltiTicket.findFirst({
    where: { id: idOf(step, secret), expiresAt: { gt: new Date() } },
  });
  if (!row) throw new Problem("lti-expired");
  const readData = createJsonReader<Tickets[Step]>("LtiTicket.data");
  return readData(row.data);
}

/** Of several requests with the same ticket, exactly one succeeds. */
export async function redeemTicket<Step extends keyof Tickets>(
  db: Database,
  step: Step,
  secret: string,
): Promise<Tickets[Step]> {
  const data = await readTicket(db, step, secret);
  const { count } = await db.ltiTicket.deleteMany({ where: { id: idOf(step, secret) } });
  if (count === 0) throw new Problem("lti-expired");
  return data;
}

const lockMs = 3 * minuteMs;

/**
 * Runs `work` in one process at a time. The lock is a ticket with a fixed id, so it expires if its
 * holder dies.
 */
export async function withLock<T>(db: Database, name: string, work: () => Promise<T>): Promise<T> {
  const lock = { id: idOf("lock", name), data: randomSecret() };
  await waitForLock(db, lock);
  try {
    return await work();
  } finally {
    await db.ltiTicket.deleteMany({ where: lock });
  }
}

/** Creating the ticket takes the lock. That fails while another process holds it. */
async function waitForLock(db: Database, lock: { id: string; data: string }): Promise<void> {
  for (;;) {
    try {
      await db.ltiTicket.create({ data: { ...lock, expiresAt: new Date(Date.now() + lockMs) } });
      return;
    } catch (error) {
      if (!isUniqueViolation(error)) throw error;
      await db.ltiTicket.deleteMany({ where: { id: lock.id, expiresAt: { lt: new Date() } } });
      await sleep(200);
    }
  }
}
