import { readFileSync } from "node:fs";
import { availableParallelism, totalmem } from "node:os";
import type { Environment } from "./environment";

/** What this process may use: the machine's resources, or its container's limits. */
export interface Machine {
  readonly cores: number;
  readonly megabytes: number;
  readonly threads: number;
}

/**
 * Budgets per process, for its peak. `npm run bench -- small-machine` measures them. A grader that
 * only grades labs needs less, but any grader may replay missions, up to its watchdog's limit.
 */
const web = { megabytes: 450, threads: 32 };
const grader = { megabytes: 512, threads: 16 };

/** Reads the limits of cgroup v2 or v1. `availableParallelism` can miss a CPU quota. */
export function thisMachine(read: (file: string) => string = readCgroup): Machine {
  const limit = (value: string | number) => (Number(value) > 0 ? Number(value) : Infinity);
  const [quota, period] = (
    read("cpu.max") || `${read("cpu/cpu.cfs_quota_us")} ${read("cpu/cpu.cfs_period_us")}`
  ).split(" ");
  const bytes = limit(read("memory.max") || read("memory/memory.limit_in_bytes"));
  // Outside a container, the files are those of the whole machine. A service can have its own limit.
  const ownBytes = limit(process.constrainedMemory());
  return {
    cores: Math.min(availableParallelism(), Math.ceil(limit(Number(quota) / Number(period)))),
    megabytes: Math.floor(Math.min(totalmem(), bytes, ownBytes) / 2 ** 20),
    threads: limit(read("pids.max") || read("pids/pids.max")),
  };
}

type Sizes = Pick<Environment, "ROLE" | "WEB_PROCESSES" | "GRADER_SIZE">;

/** How many processes with the budget `each` fit beside `others` with a web process's budget. */
function fitting(machine: Machine, each: typeof web, others: number): number {
  return Math.min(
    (machine.megabytes - others * web.megabytes) / each.megabytes,
    (machine.threads - others * web.threads) / each.threads,
  );
}

/** Several web processes have a supervisor. */
const fittingGraders = (machine: Machine, servers: number): number =>
  fitting(machine, grader, servers > 1 ? servers + 1 : 1);

/** How many web and grader processes to run: what the settings say, or else what fits. */
export function processCounts(
  env: Sizes,
  machine = thisMachine(),
): { readonly web: number; readonly graders: number } {
  const least = (...limits: number[]) => Math.max(1, Math.floor(Math.min(...limits)));
  // Grading takes most of the CPU on a machine that does both.
  const share = env.ROLE === "web" ? 1 : 1 / 4;
  const servers =
    env.ROLE === "grader"
      ? 0
      : (env.WEB_PROCESSES ?? least(machine.cores * share, fitting(machine, web, 1) * share, 4));
  return {
    web: servers,
    graders:
      env.ROLE === "web"
        ? 0
        : (env.GRADER_SIZE ?? least(machine.cores, fittingGraders(machine, servers), 64)),
  };
}

/** How many further processes may replay missions: one for each grader, as far as they fit. */
export function replayProcesses(env: Sizes, machine = thisMachine()): number {
  const { web: servers, graders } = processCounts(env, machine);
  return Math.max(0, Math.min(graders, Math.floor(fittingGraders(machine, servers)) - graders));
}

function readCgroup(file: string): string {
  try {
    return readFileSync(/* turbopackIgnore: true */ `/sys/fs/cgroup/${file}`, "utf8").trim();
  } catch {
    return "";
  }
}
