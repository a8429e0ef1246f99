import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished, test } from "vitest";

const children = pathToFileURL(
  path.join(import.meta.dirname, "..", "..", "scripts", "launcher", "children.mjs"),
).href;

/** Says which process it is, and then neither listens nor ends by itself, as a build that waits for a step. */
const busy = `console.log(process.pid); require("node:child_process").spawnSync(process.execPath, ["-e", "console.log(process.pid); setInterval(() => undefined, 1000)"], { stdio: "inherit" })`;
const parent = `import { finished, startNode } from ${JSON.stringify(children)}; await finished(startNode(["-e", ${JSON.stringify(busy)}], { stdio: "inherit" }));`;

/** Starts a command whose descendants are two; resolves when both run. */
async function started(
  command: string,
  args: string[],
  env = {},
): Promise<{ process: ChildProcess; ended: Promise<void> }> {
  const process_ = spawn(command, args, {
    stdio: ["ignore", "pipe", "inherit"],
    detached: true,
    env: { ...process.env, PARENT: parent, ...env },
  });
  let output = "";
  // The pipe ends with the last process that could write to it.
  const ended = new Promise<void>((resolve) => process_.stdout.once("end", resolve));
  await new Promise<void>((resolve) =>
    process_.stdout.on("data", (chunk: Buffer) => {
      if ((output += chunk.toString()).split("\n").length > 2) resolve();
    }),
  );
  return { process: process_, ended };
}

const node = ["--input-type=module", "-e", parent];

test.each(["SIGTERM", "SIGINT", "SIGKILL"] as const)(
  "%s to a command ends all that it started",
  async (signal) => {
    const { process: command, ended } = await started(process.execPath, node);
    command.kill(signal);
    await expect(ended).resolves.toBeUndefined();
  },
);

test("so does the end of the shell that npm put between", async () => {
  const { process: shell, ended } = await started(
    "sh",
    ["-c", `"${process.execPath}" --input-type=module -e "$PARENT"; true`],
    { npm_lifecycle_event: "start" },
  );
  shell.kill("SIGTERM");
  await expect(ended).resolves.toBeUndefined();
});

// Only Linux tells who is behind the shell.
test.runIf(process.platform === "linux")("so does a killed npm, whose shell lives on", async () => {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile npm "));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  // With a second command, no shell replaces itself with the first.
  const start = `"${process.execPath}" --input-type=module -e "$PARENT"; true`;
  writeFileSync(path.join(folder, "package.json"), JSON.stringify({ scripts: { start } }));
  const { process: npm, ended } = await started("npm", ["start", "--silent", "--prefix", folder], {
    npm_config_update_notifier: "false",
  });
  onTestFinished(() => {
    // After a failure they would run for ever.
    if (npm.pid && !npm.stdout?.readableEnded) process.kill(-npm.pid, "SIGKILL");
  });
  npm.kill("SIGKILL");
  await expect(ended).resolves.toBeUndefined();
});

test("a hang-up asks the children to stop, and says so", async () => {
  const server = `process.on("SIGTERM", () => { console.log("stopped cleanly"); process.exit(); }); console.log("up\\n"); setInterval(() => undefined, 1000)`;
  const { process: command, ended } = await started(
    "sh",
    ["-c", `exec "${process.execPath}" --input-type=module -e "$PARENT" 2>&1`],
    { PARENT: parent.replace(JSON.stringify(busy), JSON.stringify(server)) },
  );
  let output = "";
  command.stdout?.on("data", (chunk: Buffer) => (output += chunk.toString()));

  command.kill("SIGHUP");
  await ended;

  expect(output).toMatch(/terminal was closed \(SIGHUP\)[^]*stopped cleanly/);
});

test("a command with children survives the loss of its output", async () => {
  const writer = `import { startNode } from ${JSON.stringify(children)};
  startNode(["-e", "setInterval(() => undefined, 1000)"], { stdio: "ignore" });
  process.stdin.on("data", () => process.stderr.write("lost\\n", () => setImmediate(() => process.exit(0))));`;
  const command = spawn(process.execPath, ["--input-type=module", "-e", writer]);
  const exited = once(command, "exit");

  command.stderr.destroy();
  await once(command.stderr, "close");
  command.stdin.write("go");

  expect(await exited).toEqual([0, null]);
});

// util-linux's `script` gives a command a terminal, which closes when `script` is killed.
test.runIf(process.platform === "linux")(
  "a child exits normally after its terminal has closed",
  async () => {
    const folder = mkdtempSync(path.join(tmpdir(), "reconcile terminal "));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const result = path.join(folder, "result");
    // Like the real server, it has a release's copy of the handler too, and survives exceptions.
    const copy = JSON.stringify(new URL("closed-terminal.mjs?release", children).href);
    const server = `process.on("SIGTERM", () => process.exit(0)); process.on("uncaughtException", () => undefined);
    import(${copy}).then(() => console.log("up\\n")); setInterval(() => undefined, 1000)`;
    const recorder = `import { writeFileSync } from "node:fs"; import { startNode } from ${JSON.stringify(children)};
    startNode(["-e", ${JSON.stringify(server)}], { stdio: "inherit" })
      .on("exit", (code, signal) => writeFileSync(${JSON.stringify(result)}, String(signal ?? code)));`;
    const { process: terminal } = await started(
      "script",
      ["-qc", `exec "${process.execPath}" --input-type=module -e "$PARENT"`, "/dev/null"],
      { PARENT: recorder },
    );

    terminal.kill("SIGKILL");

    await expect.poll(() => readFileSync(result, "utf8"), { timeout: 20_000 }).toBe("0");
  },
);
