import { createHmac, randomBytes } from "node:crypto";
import { hostname } from "node:os";
import type { Secrets } from "@/lib/config/secrets";
import { productVersion } from "@/lib/config/version";
import type { Database } from "@/lib/db";
import { silenceMs } from "@/lib/db/lock";
import { ignoreFullDisk } from "@/lib/db/outage";
import { isAlive } from "@/lib/progress/claim";

export const heartbeatMs = 5_000;

const secretNames = ["NEXTAUTH_SECRET", "GRADE_SECRET"];

export interface Membership {
  beat(news: { problem: string | null; metrics: string }): Promise<void>;
  leave(): Promise<void>;
}

/** The running web and grader processes of all machines, oldest first. */
export function liveProcesses(db: Database) {
  return db.siteProcess.findMany({
    where: { seenAt: { gt: new Date(Date.now() - silenceMs) } },
    orderBy: [{ startedAt: "asc" }, { id: "asc" }],
  });
}

type KnownProcess = Pick<
  Awaited<ReturnType<typeof liveProcesses>>[number],
  "host" | "pid" | "keys"
>;

const fingerprintsOf = (secrets: Secrets): string[] =>
  [secrets.session, secrets.grade].map((key) =>
    createHmac("sha256", key).update("fingerprint").digest("hex").slice(0, 16),
  );

/** Whether it ran on this machine, and has ended without leaving. */
const hasEnded = ({ host, pid }: KnownProcess, ownHost = hostname()): boolean =>
  host === ownHost && (pid === process.pid || !isAlive(pid));

function refuseOtherSecrets(others: readonly KnownProcess[], secrets: Secrets): void {
  const keys = fingerprintsOf(secrets);

  for (const other of others) {
    const differing = secretNames.filter(
      (_, index) => other.keys.split(" ")[index] !== keys[index],
    );
    if (differing.length === 0) continue;
    throw new Error(
      `Process ${other.pid} on ${other.host} uses this database with a different ${differing.join(" and ")}.\n` +
        `Set ${secretNames.join(" and ")} to the same values everywhere. Generated ones are "session" and "grade" in secrets.json, in that process's data folder.\n` +
        "To change a secret, stop all processes first.",
    );
  }
}

/** Throws if {@link joinSite} would. It writes nothing, and also works before a migration. */
export async function checkCanJoinSite(db: Database, secrets: Secrets): Promise<void> {
  const others = await db.siteProcess.findMany({
    where: { seenAt: { gt: new Date(Date.now() - silenceMs) } },
    select: { host: true, pid: true, keys: true },
  });
  refuseOtherSecrets(
    others.filter((other) => !hasEnded(other)),
    secrets,
  );
}

/**
 * Registers this process. Throws if a running process has other secrets: the two would sign each
 * other's users out and reject each other's grades.
 */
export async function joinSite(
  db: Database,
  secrets: Secrets,
  about: { role: string; graders: number; host?: string },
): Promise<Membership> {
  const self = {
    id: randomBytes(6).toString("hex"),
    host: hostname(),
    pid: process.pid,
    version: productVersion(),
    keys: fingerprintsOf(secrets).join(" "),
    startedAt: new Date(),
    ...about,
  };
  // A site starts on a full disk too, since it can still be read. A later heartbeat registers it.
  const remove = async (id: string) =>
    void (await db.siteProcess.deleteMany({ where: { id } }).catch(ignoreFullDisk));
  const beat: Membership["beat"] = async (news) => {
    const update = { ...news, seenAt: new Date() };
    await db.siteProcess.upsert({ where: { id: self.id }, create: { ...self, ...update }, update });
  };
  await db.siteProcess
    .deleteMany({ where: { seenAt: { lt: new Date(Date.now() - silenceMs) } } })
    .catch(ignoreFullDisk);
  // Register first, then look: of two processes that start together, at least one sees the other.
  await beat({ problem: null, metrics: "[]" }).catch(ignoreFullDisk);
  const others = (await liveProcesses(db)).filter(({ id }) => id !== self.id);
  const ended = others.filter((other) => hasEnded(other, self.host));
  for (const { id } of ended) await remove(id);

  try {
    refuseOtherSecrets(
      others.filter((other) => !ended.includes(other)),
      secrets,
    );
  } catch (error) {
    await remove(self.id);
    throw error;
  }
  return { beat, leave: () => remove(self.id) };
}
