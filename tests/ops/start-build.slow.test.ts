/** The real start scripts, around a build and a server that only play their parts. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readText, writeFileAtomic } from "@/lib/files";
import { freePort } from "@/scripts/shared/free-port";
import { fakeSteps } from "@/tests/helpers/launcher";
import { ReusedCheckout } from "./reused-checkout";

const steps = fakeSteps(`[{
  name: "labs", title: "labs", after: [], reads: ["app"], makes: ["build/labs"],
  run: createScriptRunner("labs-step.ts"),
}, {
  name: "lessons", title: "lessons", after: [], reads: ["content"], makes: ["build/content"],
  run: createScriptRunner("content.ts"), canWait: true,
}]`);

const labsStep = `
import { readText, writeFileAtomic } from "@/lib/files";
for (const file of ["build/labs/test", "public/_reconcile/test"]) writeFileAtomic(file, readText("app/test"));`;

/** It runs until the file `exit-code` appears in the checkout, and reads the lesson only then. */
const lessonsStep = `
import { setTimeout } from "node:timers/promises";
import { readText, writeFileAtomic } from "@/lib/files";
const exitCode = () => readText(process.env.CHECKOUT + "/exit-code");
writeFileAtomic(process.env.CHECKOUT + "/step.pid", String(process.pid));
while (!exitCode()) await setTimeout(10);
writeFileAtomic("build/content/lesson", readText("content/lesson"));
process.exit(Number(exitCode()));`;

/** Once asked to stop, it still has work to finish, until a request says that the work is done. */
const server = `
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
process.on("SIGTERM", () => console.error("stopping"));
let isBroken = Boolean(process.env.GRADERS_BROKEN);
createServer(({ url }, response) => {
  if (url === "/repair") isBroken = false;
  if (url === "/api/readyz" && isBroken) response.statusCode = 503;
  if (url.startsWith("/build/")) return response.end(readFileSync(process.env.RECONCILE_ROOT + url));
  response.end("served", () => url === "/done" && process.exit(0));
}).listen(process.env.PORT, "127.0.0.1");`;

/** Like `check`, this does not wait for the site's build. */
const checkLabs = `
import { buildOrExit } from "./build-tools/build-or-exit";
import { stepsFor } from "./build-tools/steps";
await buildOrExit(process.cwd(), stepsFor(["labs"]));`;

const reused = new ReusedCheckout({
  "scripts/build-tools/steps.ts": steps,
  "scripts/build-tools/labs-step.ts": labsStep,
  "scripts/build-tools/content.ts": lessonsStep,
  "scripts/check-labs.ts": checkLabs,
  "app/test": "published test",
  "content/lesson": "published text",
  ".next/standalone/settings.mjs": "export const allSettings = {}, checkSettings = () => {};",
  ".next/standalone/serve.mjs": server,
});

async function startedSite(env: Record<string, string> = {}) {
  const checkout = reused.reset();
  const write = (file: string, text: string) => writeFileAtomic(path.join(checkout, file), text);
  const read = (file: string) => readText(path.join(checkout, file));

  const PORT = String(await freePort());
  const run = (...args: string[]) => {
    const child = spawn(process.execPath, args, {
      cwd: checkout,
      env: { ...process.env, ...env, HOST: "127.0.0.1", PORT, CHECKOUT: checkout },
    });
    let output = "";
    child.stderr.on("data", (chunk: Buffer) => (output += chunk.toString()));
    const says = (text: string) => expect.poll(() => output).toContain(text);
    return { child, says, output: () => output, exited: once(child, "exit") };
  };
  const get = async (url = "/") => (await fetch(`http://127.0.0.1:${PORT}${url}`)).text();
  const site = run("scripts/reconcile.mjs");
  onTestFinished(async () => {
    write("exit-code", "0");
    await get("/done").catch(() => undefined);
    await site.exited;
  });
  await expect.poll(() => read("step.pid")).toBeDefined();
  return {
    site,
    run,
    get,
    read,
    write,
    endBuild: (code: number) => write("exit-code", String(code)),
  };
}

test("the later steps begin once the site answers, and another build waits for them", async () => {
  const { site, run, endBuild } = await startedSite();
  expect(site.output()).toMatch(/Reconcile is ready[^]*Building the rest/);
  const other = run("scripts/reconcile.mjs", "build");
  await other.says("Waiting for the running site to finish its build");

  endBuild(0);
  await site.says("The build is complete.");
  expect(await other.exited).toEqual([0, null]);
  // The checkout has got the results, so that build had nothing left to do.
  expect(other.output()).not.toContain("Building:");
});

test("the site gets the later steps' results, and no edit that was made while they ran", async () => {
  const { site, run, get, read, write, endBuild } = await startedSite();
  write("content/lesson", "draft text");
  write("app/test", "draft test");
  await run("scripts/build-tools/run-bundled.mjs", "scripts/check-labs.ts").exited;

  endBuild(0);
  await site.says("The build is complete.");
  expect(await get("/build/content/lesson")).toBe("published text");
  expect(await get("/build/labs/test")).toBe("published test");
  expect(read("build/labs/test")).toBe("draft test");
});

test.skipIf(process.platform === "win32")(
  "a stop ends the later steps quietly, and a restart continues them on the published sources, which it then removes",
  async () => {
    const { site, run, get, read, write, endBuild } = await startedSite();
    write("content/lesson", "draft text");
    const buildPid = Number(read("step.pid"));
    site.child.kill();
    await site.says("stopping");
    await expect.poll(() => isAlive(buildPid)).toBe(false);
    // The launcher waits for the server.
    await get("/done");
    expect(await site.exited).toEqual([0, null]);
    expect(site.output()).not.toContain("✗");

    const again = run("scripts/reconcile.mjs");
    await again.says("Building the rest");
    endBuild(0);
    await again.says("The build is complete.");
    expect(await get("/build/content/lesson")).toBe("published text");
    expect(read(`.releases/${read(".releases/published")}/content/lesson`)).toBeUndefined();
    await get("/done");
    await again.exited;
  },
);

test("a site is announced as ready only once its graders start, and keeps serving if the later steps fail", async () => {
  const { site, get, endBuild } = await startedSite({ GRADERS_BROKEN: "1" });
  expect(site.output()).toContain("failed its readiness check");
  expect(site.output()).not.toContain("is ready");
  await get("/repair");
  await site.says("Reconcile is ready");

  endBuild(1);
  await site.says("✗ The rest of the build failed");
  expect(await get()).toBe("served");
});

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
