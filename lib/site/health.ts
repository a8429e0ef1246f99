import { hostname } from "node:os";
import { liveProcesses } from "@/lib/admin/processes";
import { environment } from "@/lib/config";
import { productVersion } from "@/lib/config/version";
import { checkThisDatabase, database } from "@/lib/db";
import { outageOf } from "@/lib/db/outage";
import { freeBytes, minFreeBytes } from "@/lib/db/storage";
import { Problem } from "@/lib/i18n/problem";
import { startServer } from "./startup";

/** The endpoint is public, so its result is cached for this long. */
const rememberedMs = 2_000;
let lastCheck: { readonly at: number; readonly problem: Promise<Problem | undefined> } | undefined;

/**
 * 200 once the process has started, unless it only grades and is stuck. A restart does not fix a
 * database, and a process that serves pages is still of use without its graders.
 */
export async function liveness(): Promise<Response> {
  const { grading } = await startServer();
  const isStuck = environment().ROLE === "grader" && grading.stall.isStuck();
  return toResponse(isStuck ? new Problem("grading-broken") : undefined);
}

/** 200 when there is disk space, the database takes a write, and a real grade has run. Otherwise a 503 that says why. */
export async function readiness(): Promise<Response> {
  if (!lastCheck || performance.now() - lastCheck.at > rememberedMs)
    lastCheck = { at: performance.now(), problem: findProblem() };
  return toResponse(await lastCheck.problem);
}

function toResponse(problem: Problem | undefined): Response {
  return Response.json(
    {
      ok: !problem,
      version: productVersion(),
      ...(problem && { code: problem.code, message: problem.text }),
    },
    { status: problem ? 503 : 200, headers: { "cache-control": "no-store" } },
  );
}

/** The details may name hosts and paths, so they go only to the log. */
async function findProblem(): Promise<Problem | undefined> {
  try {
    await startServer();
    const free = freeBytes(environment().database);
    if (free !== null && free < minFreeBytes) {
      console.error(
        `Not ready: only ${Math.floor(free / 1e6)} MB are free on the database's disk. Free some space.`,
      );
      return new Problem("disk-full");
    }
    await checkThisDatabase();
    const reason = await gradingProblem();
    if (!reason) return undefined;
    console.error("Not ready: grading does not work:", reason);
    return new Problem("grading-broken");
  } catch (error) {
    console.error("Not ready: the database does not work:", error);
    return new Problem(outageOf(error) ?? "database-broken");
  }
}

async function gradingProblem(): Promise<string | null | undefined> {
  // Lessons must stay up while the graders on other machines are down.
  if (environment().ROLE === "web") return undefined;
  const { grading } = await startServer();
  if (grading.watch) return grading.stall.problem() ?? grading.watch.verified();
  const supervisor = (await liveProcesses(database())).find(
    ({ host, pid }) => host === hostname() && pid === process.ppid,
  );
  return supervisor ? supervisor.problem : "The supervisor has stopped reporting.";
}
