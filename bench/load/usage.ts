import { readdirSync, readFileSync } from "node:fs";

/** What a server takes of the machine, its web process alone: graders are processes of their own. Linux only. */
export function usage(pid: number): {
  megabytes: number;
  peakMegabytes: number;
  processorMs: number;
} {
  const [, fields = ""] = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ");
  const [user, system] = fields.split(" ").slice(11, 13).map(Number);
  const status = readFileSync(`/proc/${pid}/status`, "utf8");
  const megabytesOf = (field: string): number =>
    Math.round(Number(new RegExp(`${field}:\\s+(\\d+)`).exec(status)?.[1]) / 1024);
  return {
    megabytes: megabytesOf("VmRSS"),
    peakMegabytes: megabytesOf("VmHWM"),
    processorMs: ((user ?? 0) + (system ?? 0)) * 10,
  };
}

/** The ids of the running processes that a server has started, such as its graders. */
export function listChildren(pid: number): number[] {
  const ids = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8");
  return ids.split(" ").filter(Boolean).map(Number);
}

/** The processor time of a process and of all that it started, also those that have ended. */
export function processorMsOfTree(pid: number): number {
  const processes = readdirSync("/proc").flatMap((name) => {
    try {
      const stat = readFileSync(`/proc/${Number(name)}/stat`, "utf8");
      const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
      const ticks = fields.slice(11, 15).reduce((sum, each) => sum + Number(each), 0);
      return [{ id: Number(name), parent: Number(fields[1]), ms: ticks * 10 }];
    } catch {
      // The entry is not a process, or the process has just ended.
      return [];
    }
  });
  const total = (id: number): number =>
    processes.reduce(
      (sum, each) => sum + (each.id === id ? each.ms : each.parent === id ? total(each.id) : 0),
      0,
    );
  return total(pid);
}

/** The processor time of this process's children that have ended, with all that they started. */
export function processorMsOfEndedChildren(): number {
  const stat = readFileSync("/proc/self/stat", "utf8");
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  const [user = 0, system = 0] = fields.slice(13, 15).map(Number);
  return (user + system) * 10;
}
