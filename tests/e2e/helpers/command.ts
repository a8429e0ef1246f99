import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { expect } from "@playwright/test";

const started: ChildProcess[] = [];

/** Stops the commands that are still running, for `afterAll`. */
export function stopCommands(): void {
  for (const child of started.splice(0)) child.kill();
}

/** Runs a Node program as a user would in a terminal, and lets the test wait for its output. */
export function startCommand(program: string, args: string[], cwd: string, env = {}, input = "") {
  const child = spawn(process.execPath, [program, ...args], {
    cwd,
    env: { ...process.env, LC_ALL: "C", ...env },
  });
  started.push(child);
  child.stdin.end(input);
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (text: string) => {
      output += text;
      child.emit("output");
    });
  }
  const ended = once(child, "close");
  return {
    async prints(text: string) {
      for (let open = true; open && !output.includes(text);)
        await Promise.race([once(child, "output"), ended.then(() => (open = false))]);
      expect(output).toContain(text);
      return output;
    },
    async ends(code: number, text: string) {
      const [exitCode] = await ended;
      expect(exitCode, output).toBe(code);
      expect(output).toContain(text);
      return output;
    },
    async stop() {
      child.kill();
      await ended;
    },
  };
}
