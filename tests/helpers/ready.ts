import type { ChildProcess } from "node:child_process";

/** Resolves when a server has printed `words` on standard error. Rejects with its output if it ends first. */
export function ready(server: ChildProcess, words: string): Promise<void> {
  return new Promise((resolve, reject) => {
    let output = "";
    server.stderr?.on("data", (chunk: Buffer) => {
      output += chunk.toString();
      if (output.includes(words)) resolve();
    });
    server.once("exit", (code) =>
      reject(new Error(`${server.spawnfile} ended with code ${code}:\n${output}`)),
    );
  });
}
