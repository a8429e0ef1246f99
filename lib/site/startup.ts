import { hostname } from "node:os";
import path from "node:path";
import { isStaticSite } from "@/lib/browser/site-url";
import { processState } from "@/lib/config/process-state";
import { scheduleBackups } from "@/lib/admin/backup-schedule";
import { removeCopy, replaceCopyWithBackup } from "@/lib/admin/backups";
import { migrateIfIntact } from "@/lib/admin/damaged-database";
import { nameForeignBackups } from "@/lib/admin/foreign-backups";
import { ProcessMetrics } from "@/lib/admin/metrics";
import { checkCanJoinSite, joinSite } from "@/lib/admin/processes";
import { ensureAdminToken } from "@/lib/auth/admin-token";
import { findSenderWarning } from "@/lib/auth/sender";
import { environment, secrets } from "@/lib/config";
import { processCounts } from "@/lib/config/machine";
import { closeDatabase, database, openDatabase } from "@/lib/db";
import { ignoreFullDisk } from "@/lib/db/outage";
import { logAsideWarning, logMissingWarning } from "@/lib/db/wal";
import { fill } from "@/lib/i18n/fill";
import { en as adminWords } from "@/lib/i18n/messages/admin";
import { cannotStart, isSuccessor, isWorker, tellHost } from "@/lib/server/process";
import { checkGradeKey } from "./grade-key";
import { type Grading, startGrading, tryGrading } from "./grading/grading";
import { announceStop, serverStopping } from "./grading/events";
import { startHeartbeat } from "./heartbeat";
import { isOneOfMany } from "./one-of-many";
import { policyWarnings } from "./reference-policy";

export interface RunningServer {
  readonly grading: Grading;
  /** Waits for the first trial grade, and stores its result for the web processes. */
  readonly publishGraderHealth: () => Promise<void>;
  readonly close: () => Promise<void>;
}

/**
 * Starts the site once: secrets, database, queue and graders. Rejects with a message that tells the
 * host what to fix.
 */
export function startServer(): Promise<RunningServer> {
  return (processState.server ??= start());
}

/**
 * Shuts down what {@link startServer} started, after `requests` have finished. A running migration
 * completes first, because an interrupted one would need a restore.
 */
export async function stopServer(requests: Promise<unknown>): Promise<void> {
  announceStop();
  const server = await processState.server?.catch(() => undefined);
  await server?.close();
  await requests;
  await closeDatabase();
}

/** Like {@link startServer}, but prints the reason and exits if the start fails. */
export async function startOrExit(): Promise<void> {
  try {
    await startServer();
  } catch (error) {
    // A shutdown interrupted the start, and will end the process.
    if (serverStopping().aborted) return;
    cannotStart(error);
  }
}

async function start(): Promise<RunningServer> {
  processState.stopServer = stopServer;
  const env = environment();
  await prepareDatabase();
  const db = database();

  const role = isWorker() ? "web" : env.ROLE;
  const graders = isWorker() ? 0 : processCounts(env).graders;
  // Read the secrets after preparing the database: finishing an interrupted restore replaces both.
  const keyWarning = await checkGradeKey(db, secrets().grade, env.dataDir);
  const membership = await joinSite(db, secrets(), { role, graders });

  const inCharge = !isWorker() && role !== "grader";
  const token = inCharge && (await ensureAdminToken(db).catch(ignoreFullDisk));
  if (token) {
    tellHost(
      `There is no admin yet. To become the admin, open "I run this server" as you sign up,\n  or open Settings if you have an account, and enter this one-time token:\n\n      ${token}`,
    );
  }

  const foreign = inCharge ? await nameForeignBackups(db, env.backupDir) : [];
  if (foreign.length > 0) {
    const names = foreign
      .map((name) => `\n    ${path.join(/* turbopackIgnore: true */ env.backupDir, name)}`)
      .join("");
    tellHost(`! ${fill(adminWords.backups.foreign, { names })}`);
  }
  if (inCharge && keyWarning) tellHost(`! ${keyWarning}`);
  if (inCharge) for (const warning of await policyWarnings("server")) tellHost(`! ${warning}`);
  const senderWarning = findSenderWarning(env.MAIL_FROM);
  if (inCharge && senderWarning) tellHost(`! ${senderWarning}`);

  const metrics = env.METRICS_TOKEN
    ? new ProcessMetrics(`${hostname()}/${process.pid}`)
    : undefined;
  processState.countRequest = (labels, seconds) => metrics?.requests.observe(labels, seconds);
  const grading = await startGrading(db, graders, metrics);
  const stopBackups = inCharge ? scheduleBackups(db, env) : undefined;
  const readStatus = async () => ({
    problem: grading.stall.problem() ?? grading.watch?.problem() ?? null,
    metrics: (await metrics?.snapshot()) ?? "[]",
  });
  const signOff = startHeartbeat(db, membership, readStatus);

  const publishGraderHealth = async () => {
    const problem = await grading.watch?.verified();
    // Until now, the heartbeat has reported no problem.
    if (problem && !serverStopping().aborted)
      await membership.beat(await readStatus()).catch(ignoreFullDisk);
  };

  const close = async () => {
    await stopBackups?.();
    await grading.close();
    await signOff();
  };

  // An update must not replace the running version with one that cannot grade.
  const gradingProblem = isSuccessor() ? await grading.watch?.verified() : undefined;
  if (gradingProblem) {
    await close();
    throw failedTrial(gradingProblem);
  }
  // `next dev` does not use lib/server, so it needs its own shutdown hook.
  if (process.env.NODE_ENV !== "production") {
    for (const signal of ["SIGTERM", "SIGINT"])
      process.once(signal, () => void stopServer(Promise.resolve()));
  }
  return { grading, publishGraderHealth, close };
}

/**
 * An update migrates under the server that it replaces, and so does a rolling update of many. A
 * preview, or a second site on the same SQLite file, must leave the running site's schema alone.
 */
function mayMigrateBesideOthers(): boolean {
  const isPreview = process.env.NODE_ENV !== "production" || processState.preview !== undefined;
  return isSuccessor() || (isOneOfMany() && !isPreview);
}

const failedTrial = (problem: string): Error =>
  new Error(`The new version failed its trial grade: ${problem}`);

/** A migration cannot be undone under a running site, so an update first tries what could stop it afterward. */
async function checkBeforeMigrating(): Promise<void> {
  const env = environment();
  const { isBehind } = await migrateIfIntact(env, { signal: serverStopping(), upgrade: "never" });
  if (!isBehind) return;

  const db = openDatabase(env.database);
  try {
    await checkCanJoinSite(db, secrets());
    await checkGradeKey(db, secrets().grade, env.dataDir);
  } finally {
    await db.$disconnect();
  }
  const problem = processCounts(env).graders > 0 ? await tryGrading() : undefined;
  if (problem) throw failedTrial(problem);
}

async function prepareDatabase(): Promise<void> {
  if (isSuccessor()) await checkBeforeMigrating();
  const { applied, backup, logAside, logMissing } = await migrateIfIntact(environment(), {
    signal: serverStopping(),
    upgrade: mayMigrateBesideOthers() ? "always" : "unless-in-use",
  });
  if (logMissing) tellHost(logMissingWarning);
  if (logAside) tellHost(logAsideWarning(logAside));
  if (backup) {
    const wayBack = await describeWayBack(backup);
    tellHost(
      `The database has been migrated (${applied.join(", ")}).\n  To go back: stop the server, ${wayBack}, and go back to the earlier version (docs/operations.md#rolling-back).`,
    );
  }
}

/**
 * The copy would keep people who are erased later, so it gives way to a backup, which rotates. If
 * the site makes backups, `update` has just made one for a successor.
 */
async function describeWayBack(copy: string): Promise<string> {
  const env = environment();
  try {
    if (!env.backupSchedule || !isSuccessor())
      return `restore ${await replaceCopyWithBackup(env, copy)}`;
    await removeCopy(copy);
    return "restore the backup that the update has made";
  } catch (error) {
    console.error("The database's copy from before the migration did not become a backup.", error);
  }
  return `copy ${copy}\n  over the database`;
}

/** Resolves when requests can be answered. In `next dev` the first request may come before instrumentation has run. */
export async function serverReady(): Promise<void> {
  if (!isStaticSite()) await startServer();
}

/** Tells the graders that a submission waits. */
export async function wakeQueue(submissionId?: string): Promise<void> {
  (await startServer()).grading.queue.wake(submissionId);
}
