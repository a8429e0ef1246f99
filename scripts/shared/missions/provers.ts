import type { ChildProcess } from "node:child_process";
import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";
import path from "node:path";
import pLimit from "p-limit";
import { toolFile } from "../../build-tools/project";
import { finished, startNode } from "../../launcher/children.mjs";
import { root } from "../built-labs";
import type { Finding } from "../checks/finding";
import { proveHere, reportUnplayable, type Job } from "./prove-here";

/** A process takes seconds to load and warm up the cluster, which pays off only for this many missions. */
const missionsPerProcess = 4;

export interface Provers {
  prove(job: Job): Promise<Finding[]>;
  close(): void;
}

/** Checks missions on all cores, or in this process if there are only a few. */
export function startProvers(missions: number): Provers {
  const size = Math.min(availableParallelism(), Math.floor(missions / missionsPerProcess));
  const args = proverArguments();
  if (size < 2 || !args) {
    const inTurn = pLimit(1);
    return { prove: (job) => inTurn(proveHere, job), close: () => {} };
  }
  const limit = pLimit(size);
  const idle: ChildProcess[] = [];
  return {
    prove: (job) =>
      limit(async () => {
        const child = idle.pop() ?? startProver(args);
        const findings = await sendJob(child, job);
        if (child.connected) idle.push(child);
        return findings;
      }),
    close: () => idle.forEach((child) => child.disconnect()),
  };
}

/** A checkout runs the prover's source. The site's container image has no prover. */
function proverArguments(): string[] | undefined {
  const source = path.join(root, "scripts", "shared", "missions", "prover.ts");
  if (existsSync(source)) return [path.join(root, "scripts/build-tools/run-bundled.mjs"), source];
  return existsSync(toolFile("prover.mjs")) ? [toolFile("prover.mjs")] : undefined;
}

function startProver(args: readonly string[]): ChildProcess {
  const child = startNode(["--min-semi-space-size=32", ...args], {
    stdio: ["ignore", "inherit", "inherit", "ipc"],
    serialization: "advanced",
  });
  // After Ctrl+C, its end also ends this process.
  void finished(child);
  return child;
}

function sendJob(child: ChildProcess, job: Job): Promise<Finding[]> {
  return new Promise((resolve) => {
    const onMessage = (findings: Finding[]) => {
      child.off("close", onClose);
      resolve(findings);
    };
    const onClose = (code: number | null, signal: string | null) =>
      resolve(
        reportUnplayable(`the process that played it ended (${signal ?? `exit code ${code}`})`),
      );
    child.once("message", onMessage).once("close", onClose);
    // If the message cannot be sent, the process has ended, and "close" reports that.
    child.send(job, () => {});
  });
}
