/** The real `npm start` and `npm run update` in a checkout, around a build of two small steps. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readText, writeFileAtomic } from "@/lib/files";
import { root } from "@/scripts/launcher/root.mjs";
import { freePort } from "@/scripts/shared/free-port";
import { otherReleases } from "@/scripts/shared/site/releases";
import { fakeCheckout, fakeSteps } from "@/tests/helpers/launcher";

const steps = `import { cpSync } from "node:fs";${fakeSteps(`[{
  name: "site", title: "site", after: [], reads: ["app"], makes: [".next/standalone/serve.mjs"],
  run: async () => cpSync("app", ".next/standalone", { recursive: true }),
}, {
  name: "lessons", title: "lessons", after: [], reads: ["content"], makes: ["build/content"],
  run: createScriptRunner("content.ts"),
}]`)}`;

/** It writes the lesson first, and then fails or hangs if the lesson says so. */
const lessonsStep = `
import { readText, writeFileAtomic } from "@/lib/files";
const [target = "."] = process.argv.slice(2);
const text = readText("content/lesson");
for (const file of ["build/content/lesson", "build/content-check.json", "public/_reconcile/search/" + text + "/index"])
  writeFileAtomic(target + "/" + file, text);
// This stands for another command that builds a lab in the checkout meanwhile.
if (text === "third text") writeFileAtomic("public/_reconcile/labs/new.js", "");
if (text === "faulty") throw new Error("the lesson is faulty");
if (text === "endless") {
  writeFileAtomic("is-building", "");
  setInterval(() => {}, 1000);
}`;

/** It answers with its version and the lesson of the folder that it serves. */
const server = (version: string) => `
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
const lesson = () => readFileSync(process.env.RECONCILE_ROOT + "/build/content/lesson", "utf8");
const server = createServer((_, response) => response.end("${version}, " + lesson()));
const listen = () => server.listen(process.env.PORT, "127.0.0.1");
server.on("error", () => setTimeout(listen, 10));
process.send("ready", listen);`;

test("a checkout publishes one edit after another, and builds its code only if that changed", async () => {
  const checkout = mkdtempSync(path.join(tmpdir(), "reconcile update "));
  const write = (file: string, text: string) => writeFileAtomic(path.join(checkout, file), text);
  fakeCheckout(checkout, {
    "scripts/build-tools/steps.ts": steps,
    "scripts/build-tools/content.ts": lessonsStep,
    "app/serve.mjs": server("old code"),
    "app/settings.mjs": "export const allSettings = {}, checkSettings = () => {};",
    "app/affected.mjs": "",
    "content/lesson": "first text",
    LICENSE: "first license",
  });
  // An update replaces lib/db/generated, so lib/db must not lead into this repository.
  unlinkSync(path.join(checkout, "lib"));
  mkdirSync(path.join(checkout, "lib"));
  for (const name of readdirSync(path.join(root, "lib")).filter((each) => each !== "db"))
    symlinkSync(path.join(root, "lib", name), path.join(checkout, "lib", name), "junction");

  const PORT = String(await freePort());
  const options = { cwd: checkout, env: { ...process.env, HOST: "127.0.0.1", PORT } };
  const site = spawn(process.execPath, ["scripts/reconcile.mjs"], { ...options, stdio: "ignore" });
  const exited = once(site, "exit");
  onTestFinished(async () => {
    site.kill();
    await exited;
    rmSync(checkout, { recursive: true });
  });
  const serves = (answer: string) =>
    expect.poll(async () => (await fetch(`http://127.0.0.1:${PORT}`)).text()).toBe(answer);
  const update = (...args: string[]) => {
    const { status, stderr } = spawnSync(
      process.execPath,
      ["scripts/reconcile.mjs", "update", ...args],
      options,
    );
    expect(status, String(stderr)).toBe(0);
    return String(stderr);
  };
  const inRelease = (file: string) => path.join(otherReleases(checkout, "")[0]!, file);
  await serves("old code, first text");

  write("content/lesson", "faulty");
  const refused = spawnSync(process.execPath, ["scripts/reconcile.mjs", "update"], options);
  expect(String(refused.stderr)).toMatch(/the lesson is faulty[^]*The site was not switched/);
  await serves("old code, first text");

  write("content/lesson", "endless");
  const killed = spawn(process.execPath, ["scripts/reconcile.mjs", "update"], {
    ...options,
    stdio: "ignore",
  });
  await expect.poll(() => existsSync(path.join(checkout, "is-building"))).toBe(true);
  killed.kill("SIGKILL");
  await once(killed, "exit");
  await serves("old code, first text");

  write("content/lesson", "second text");
  expect(update("--dry-run")).toContain("The site was not switched.");
  await serves("old code, first text");
  expect(update()).not.toContain("Building: site");
  await serves("old code, second text");
  // The checkout has the new build too, so the next start has nothing to do.
  expect(readText(path.join(checkout, "build/content/lesson"))).toBe("second text");
  const build = spawnSync(process.execPath, ["scripts/reconcile.mjs", "build"], options);
  expect([build.status, String(build.stderr)]).toEqual([0, ""]);

  const inodes = () =>
    [".next/standalone/serve.mjs", "package.json"].map((file) => statSync(inRelease(file)).ino);
  const before = inodes();
  // An editor may write in place, which must not reach the running release.
  writeFileSync(path.join(checkout, "LICENSE"), "second license");
  expect(readText(inRelease("LICENSE"))).toBe("first license");
  write("content/lesson", "third text");
  update();
  await serves("old code, third text");
  expect(inodes()).toEqual(before);
  expect(readdirSync(path.join(checkout, "public/_reconcile/search"))).toContain("third text");
  expect(existsSync(path.join(checkout, "public/_reconcile/labs/new.js"))).toBe(true);
  expect(readText(inRelease("LICENSE"))).toBe("second license");

  write("app/serve.mjs", server("new code"));
  expect(update()).toContain("Building: site");
  await serves("new code, third text");
  expect(otherReleases(checkout, "")).toHaveLength(1);
});
