/** The real start scripts, around a build and a server that only play their parts. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { freePort } from "@/scripts/shared/free-port";
import { fakeCheckout } from "@/tests/helpers/launcher";

/** Its later steps run until the file `exit-code` appears. */
const build = `
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
process.send("servable");
await once(process, "message");
console.error("later steps, pid", process.pid);
while (!existsSync("exit-code")) await setTimeout(10);
process.exit(Number(readFileSync("exit-code", "utf8")));`;

/** Once asked to stop, it still has work to finish, until a request says that the work is done. */
const server = `
import { createServer } from "node:http";
process.on("SIGTERM", () => console.error("stopping"));
let isBroken = Boolean(process.env.GRADERS_BROKEN);
createServer(({ url }, response) => {
  if (url === "/repair") isBroken = false;
  if (url === "/api/readyz" && isBroken) response.statusCode = 503;
  response.end("served", () => url === "/done" && process.exit(0));
}).listen(process.env.PORT, "127.0.0.1");`;

async function startedSite(env: Record<string, string> = {}) {
  const checkout = mkdtempSync(path.join(tmpdir(), "reconcile start "));
  fakeCheckout(checkout, {
    "scripts/build-tools/build-for-start.ts": build,
    "scripts/build-tools/build-or-exit.ts": "export function buildOrExit() {}",
    ".next/standalone/serve.mjs": server,
  });
  const write = (file: string, text: string) => writeFileAtomic(path.join(checkout, file), text);

  const PORT = String(await freePort());
  const run = (...args: string[]) => {
    const child = spawn(process.execPath, args, {
      cwd: checkout,
      env: { ...process.env, ...env, HOST: "127.0.0.1", PORT },
    });
    let output = "";
    child.stderr.on("data", (chunk: Buffer) => (output += chunk.toString()));
    const says = (text: string) => expect.poll(() => output).toContain(text);
    return { child, says, output: () => output, exited: once(child, "exit") };
  };
  const get = async (url = "/") => (await fetch(`http://127.0.0.1:${PORT}${url}`)).text();
  const site = run("scripts/start.mjs");
  onTestFinished(async () => {
    write("exit-code", "0");
    await get("/done").catch(() => undefined);
    await site.exited;
    rmSync(checkout, { recursive: true });
  });
  await site.says("later steps");
  return { site, run, get, endBuild: (code: number) => write("exit-code", String(code)) };
}

test("the later steps begin once the site answers, and another build waits for them", async () => {
  const { site, run, endBuild } = await startedSite();
  expect(site.output()).toMatch(/Reconcile is ready[^]*later steps/);
  const other = run("scripts/reconcile.mjs", "build");
  await other.says("Waiting for the running site to finish its build");

  endBuild(0);
  await site.says("The build is complete.");
  expect(await other.exited).toEqual([0, null]);
});

test("a site whose graders cannot start is not announced as ready until they can", async () => {
  const { site, get } = await startedSite({ GRADERS_BROKEN: "1" });
  expect(site.output()).toContain("failed its readiness check");
  expect(site.output()).not.toContain("is ready");
  await get("/repair");
  await site.says("Reconcile is ready");
});

test("a failure of the later steps is reported, and the site keeps serving", async () => {
  const { site, get, endBuild } = await startedSite();
  endBuild(1);
  await site.says("✗ The rest of the build failed");
  expect(await get()).toBe("served");
});

test.skipIf(process.platform === "win32")(
  "a stop ends the later steps without a complaint, and waits for the server",
  async () => {
    const { site, get } = await startedSite();
    const buildPid = Number(/later steps, pid (\d+)/.exec(site.output())?.[1]);
    site.child.kill();
    await site.says("stopping");
    await expect.poll(() => isAlive(buildPid)).toBe(false);

    await get("/done");
    expect(await site.exited).toEqual([0, null]);
    expect(site.output()).not.toContain("✗");
  },
);

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
