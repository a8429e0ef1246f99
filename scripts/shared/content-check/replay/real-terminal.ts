import { spawn } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import path from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";
import { kubectlProgram, type Connection } from "../../control-plane/api-server";
import type { Terminal } from "./replay";

/** In ms. Only a mistake takes this long, even on a busy machine. */
const patience = process.env.CI ? 180_000 : 30_000;

/** Bash and real kubectl in an empty folder. The author's own clusters and preferences are out of reach. */
export function realTerminal({ home }: Connection): Terminal {
  const cwd = mkdtempSync(path.join(home, "lesson-"));
  const env = {
    NODE_ENV: "test",
    PATH: `${path.dirname(kubectlProgram)}${path.delimiter}${process.env.PATH}`,
    HOME: home,
    KUBECONFIG: path.join(home, "kubeconfig"),
    TZ: "UTC",
    // Collecting garbage is a large part of a short run.
    GOGC: "off",
  } as const;
  return {
    name: "A real control plane",
    patience,
    sleep: (ms) => setTimeout(ms),
    run({ command, files }) {
      for (const [name, content] of Object.entries(files))
        writeFileSync(path.join(cwd, name), content);
      // A process group of its own, so that a pipeline that never ends can be stopped as a whole.
      const shell = spawn("bash", ["-c", `exec 2>&1\n${command}`], {
        cwd,
        env,
        detached: true,
        stdio: ["ignore", "pipe", "ignore"],
      });
      const timer = globalThis.setTimeout(() => process.kill(-shell.pid!, "SIGKILL"), 3 * patience);
      return text(shell.stdout).finally(() => clearTimeout(timer));
    },
  };
}
