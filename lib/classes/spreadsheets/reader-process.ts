/**
 * Reads spreadsheets in child processes, so that no file can stall the web process or use up its
 * memory.
 */
import { fork } from "node:child_process";
import path from "node:path";
import pLimit, { type LimitFunction } from "p-limit";
import { projectRoot } from "@/lib/config/root";
import { Problem } from "@/lib/i18n/problem";
import type { ScoreChoices, ScoreFile } from "./scores";
import type { Roster, RosterChoices } from "./roster";
import type { ReaderJob, ReaderRequest, ReaderResponse } from "./reader";

/** The largest rosters take a few seconds on an idle machine. */
const defaultLimits = { timeoutMs: 60_000, heapMb: 400 };
const maxWaitingPerUser = 4;

const processes = pLimit(2);
/** Each user's files are read one at a time, so that nobody takes both processes. */
const queues = new Map<string, LimitFunction>();

export function readRoster(
  userId: string,
  bytes: Uint8Array,
  choices: RosterChoices,
  limits = defaultLimits,
): Promise<Roster> {
  return queueJob(userId, { kind: "roster", bytes, choices }, limits) as Promise<Roster>;
}

export function readScores(
  userId: string,
  bytes: Uint8Array,
  choices: ScoreChoices,
): Promise<ScoreFile> {
  return queueJob(userId, { kind: "scores", bytes, choices }) as Promise<ScoreFile>;
}

async function queueJob(
  userId: string,
  job: ReaderJob,
  { timeoutMs, heapMb } = defaultLimits,
): Promise<Roster | ScoreFile> {
  const queue = queues.get(userId) ?? pLimit(1);
  if (queue.pendingCount >= maxWaitingPerUser)
    throw new Problem("too-many-requests", { retryAfter: 5 });
  queues.set(userId, queue);
  const response = await queue(() =>
    processes(() => runReader({ ...job, timeoutMs }, heapMb)).finally(() => {
      if (queue.pendingCount === 0) queues.delete(userId);
    }),
  );
  if ("content" in response) return response.content;
  throw new Problem(response.code, response.details);
}

function runReader(request: ReaderRequest, heapMb: number): Promise<ReaderResponse> {
  const program = path.join(/* turbopackIgnore: true */ projectRoot(), "build/roster/reader.mjs");
  const child = fork(/* turbopackIgnore: true */ program, {
    env: {} as NodeJS.ProcessEnv,
    execArgv: [`--max-old-space-size=${heapMb}`],
    stdio: ["ignore", "ignore", "pipe", "ipc"],
    serialization: "advanced",
  });
  return new Promise((resolve, reject) => {
    let stderr = "";
    child.on("error", reject).once("message", resolve);
    child.stderr?.setEncoding("utf8").on("data", (text: string) => (stderr += text));
    child.once("close", (code, signal) => {
      // The kernel sends SIGKILL when a container runs out of memory.
      if (signal === "SIGKILL" || /out of memory|invalid (array|table) (length|size)/i.test(stderr))
        resolve({ code: "roster-too-complex" });
      else reject(new Error(`${program} ended with ${signal ?? code}: ${stderr.slice(0, 2_000)}`));
    });
    // If the process has died before it reads this, "close" reports why.
    child.send(request, () => undefined);
  });
}
