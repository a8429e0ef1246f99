import type { LiveCluster } from "@/cluster/live/live-cluster";
import type { Origin } from "@/cluster/live/causes/facts";
import type { Call } from "@/cluster/shell/process";
import type * as Sh from "@/cluster/shell";

/** The machine that a command runs on. */
export interface Remote {
  readonly live: LiveCluster;
  readonly machine: string;
  /** The command that `why` names as the cause of a fault. */
  readonly origin: Origin;
  /** Hears what the machine's own commands print. */
  readonly onOutput: (text: string) => void;
  /** The shell only recognizes errors of its own copy of their classes. */
  readonly sh: typeof Sh;
}

export type MachineCommand = (call: Call, remote: Remote) => number | void | Promise<number | void>;

export const printLines = ({ stdout }: Call, lines: readonly string[]): void =>
  stdout(lines.map((line) => `${line}\n`).join(""));

/** How long ago a virtual time was, such as `5 minutes ago`. */
export function formatTimeAgo({ live }: Remote, time: number): string {
  const seconds = Math.floor((live.sim.now - time) / 1_000);
  const [count, unit] = seconds < 120 ? [seconds, "second"] : [Math.floor(seconds / 60), "minute"];
  return `${count} ${unit}${count === 1 ? "" : "s"} ago`;
}
