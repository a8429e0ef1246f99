import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { getPriority } from "node:os";
import { expect, onTestFinished, test } from "vitest";
import { lowerPriority } from "./priority";

test.runIf(process.platform === "linux")(
  "every thread of a process gets the lower priority, and none is raised again",
  async () => {
    const child = spawn(process.execPath, ["-e", "console.log('ready'); process.stdin.resume();"]);
    onTestFinished(() => void child.kill());
    await once(child.stdout, "data");
    const pid = Number(child.pid);
    lowerPriority(pid, 19);
    lowerPriority(pid, 5);
    const threads = readdirSync(`/proc/${pid}/task`).map(Number);
    expect(threads.length).toBeGreaterThan(1);
    expect(threads.map((thread) => getPriority(thread))).toEqual(threads.map(() => 19));
  },
);
