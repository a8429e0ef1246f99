/** A cap on the memory of a site's processes, which the kernel enforces by killing one of them. Linux only. */
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";

export interface MemoryCap {
  /** Runs the command that is appended to it under the cap. */
  readonly launcher: readonly string[];
  /** Call it when the processes have been stopped. */
  remove(): Promise<void>;
}

const isVersion1 = existsSync("/sys/fs/cgroup/memory/memory.limit_in_bytes");

/** The folder of a process's cgroup for memory. */
function findCgroup(pid: number): string {
  const line = isVersion1 ? /^\d+:memory:(.*)$/m : /^0::(.*)$/m;
  const [, group = ""] = line.exec(readFileSync(`/proc/${pid}/cgroup`, "utf8")) ?? [];
  return path.join("/sys/fs/cgroup", isVersion1 ? "memory" : "", group);
}

/** With cgroup v1, it makes a child of this process's cgroup, which needs root. With v2, it asks systemd. */
export function capMemory(megabytes: number): MemoryCap {
  const bytes = String(megabytes * 2 ** 20);
  if (!isVersion1) {
    const limits = [`--property=MemoryMax=${bytes}`, "--property=MemorySwapMax=0"];
    const manager = process.getuid?.() === 0 ? "--system" : "--user";
    const launcher = ["systemd-run", manager, "--scope", "--quiet", ...limits];
    return { launcher, remove: async () => undefined };
  }

  const folder = path.join(findCgroup(process.pid), `reconcile-bench-${process.pid}`);
  const procs = path.join(folder, "cgroup.procs");
  mkdirSync(folder);
  writeFileSync(path.join(folder, "memory.limit_in_bytes"), bytes);
  writeFileSync(path.join(folder, "memory.swappiness"), "0");
  return {
    launcher: ["sh", "-c", 'echo $$ > "$0" && exec "$@"', procs],
    async remove() {
      // A grader outlives a killed server for a moment.
      while (readFileSync(procs, "utf8") !== "") await setTimeout(100);
      rmdirSync(folder);
    },
  };
}

/** The cap on a process's cgroup, and how many of its processes the kernel has killed. */
export function readCap(pid: number): { megabytes: number; kills: number } {
  const read = (file: string): string => readFileSync(path.join(findCgroup(pid), file), "utf8");
  const events = read(isVersion1 ? "memory.oom_control" : "memory.events");
  return {
    megabytes: Number(read(isVersion1 ? "memory.limit_in_bytes" : "memory.max")) / 2 ** 20,
    kills: Number(/^oom_kill (\d+)/m.exec(events)?.[1]),
  };
}
