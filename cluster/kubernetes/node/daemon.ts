import type { Reply, Target } from "@/cluster/basics/protocols/client";
import type { Host } from "@/cluster/shell/process";
import type { Cgroup } from "./kernel/cgroup";

/** A container's main program that the cluster implements itself, such as CoreDNS. */
export interface Daemon {
  listens(port: number): boolean;
  /** Handles a request to a port on which it listens. */
  serve(target: Target): Promise<Reply>;
  /** Handles SIGTERM. Without it, the image decides when the container ends. */
  terminate?(): void;
  /** Called once the container has ended. */
  stop(): void;
}

/** The container around a daemon. */
export interface DaemonContext {
  readonly host: Host;
  readonly cgroup: Cgroup | undefined;
  readonly log: (line: string) => void;
  readonly exit: (code: number) => void;
}

export type DaemonFactory = (context: DaemonContext) => Daemon;
