import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { linkSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { buildSync, type OutputFile } from "esbuild";
import { expect, onTestFinished, test } from "vitest";
import {
  isRunning,
  keepOldAssets,
  markServed,
  offerRelease,
  otherReleases,
  releasesOf,
  removeOtherReleases,
} from "@/scripts/shared/site/releases";
import { freePort } from "@/scripts/shared/free-port";
import { copyLauncher, fakeCheckout, fakeSteps } from "@/tests/helpers/launcher";

function write(file: string, text: string): void {
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, text);
}

const [{ text: settings }] = buildSync({
  entryPoints: ["scripts/shared/settings/load.ts"],
  bundle: true,
  platform: "node",
  format: "esm",
  write: false,
}).outputFiles as [OutputFile];

/** The real start scripts, around a server that answers with its name and one setting. */
function release(folder: string, name: string, prelude = ""): string {
  copyLauncher(folder);
  write(path.join(folder, ".next/standalone/settings.mjs"), settings);
  write(
    path.join(folder, ".next/standalone/serve.mjs"),
    `import { createServer } from "node:http"; ${prelude}
    const server = createServer((_, response) => response.end("${name} " + process.env.OIDC_NAME));
    const listen = () => server.listen(process.env.PORT, "127.0.0.1");
    server.on("error", () => setTimeout(listen, 10));
    process.send("ready", listen);`,
  );
  return folder;
}

test("a running site switches to a release that starts, with new settings, and outlives one that does not", async () => {
  const root = release(mkdtempSync(path.join(tmpdir(), "reconcile update ")), "old");
  fakeCheckout(root, { "scripts/build-tools/steps.ts": fakeSteps("[]") });
  write(path.join(root, ".env"), "\ufeffOIDC_NAME=Campus\r\n");
  const PORT = String(await freePort());
  const site = spawn(process.execPath, [path.join(root, "scripts/reconcile.mjs")], {
    env: { ...process.env, PORT },
    stdio: "ignore",
  });
  const exited = once(site, "exit");
  onTestFinished(async () => {
    site.kill();
    await exited;
    rmSync(root, { recursive: true });
  });
  const serves = (answer: string) =>
    expect.poll(async () => (await fetch(`http://127.0.0.1:${PORT}`)).text()).toBe(answer);
  await serves("old Campus");
  await expect.poll(() => isRunning(root, "site")).toBe(true);

  expect(
    await offerRelease(root, release(path.join(root, "broken"), "broken", "process.exit(1);")),
  ).toBe(false);
  await serves("old Campus");
  write(path.join(root, ".env"), "OIDC_NAME=College\n");
  expect(await offerRelease(root, release(path.join(root, "new"), "new"))).toBe(true);
  await serves("new College");
});

test("a course's new release keeps the old one's files, although the two share hard links", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile assets "));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const assets = (name: string, file = "") =>
    path.join(folder, name, ".next/standalone/.next/static", file);
  for (const file of ["old.js", "shared.js"]) write(assets("old", file), "");
  write(assets("new", "new.js"), "");
  linkSync(assets("old", "shared.js"), assets("new", "shared.js"));

  keepOldAssets(path.join(folder, "old"), path.join(folder, "new"), { isCourse: true });
  expect(readdirSync(assets("new")).sort()).toEqual(["new.js", "old.js", "shared.js"]);
});

test("a release stays while a site serves it, and those of killed commands are removed", () => {
  const root = mkdtempSync(path.join(tmpdir(), "reconcile releases "));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const inReleases = (name: string) => path.join(releasesOf(root), name);
  for (const name of ["release-1", "release-2", "release-3.new", "release-4"])
    write(inReleases(`${name}/package.json`), "");
  const { pid: endedPid } = spawnSync(process.execPath, ["--version"]);
  write(inReleases(`served-by-${endedPid}`), "release-1");
  markServed(root, inReleases("release-2"));

  removeOtherReleases(root, inReleases("release-4"));
  expect(otherReleases(root, "")).toEqual(["release-2", "release-4"].map(inReleases));
  expect(readdirSync(releasesOf(root))).not.toContain(`served-by-${endedPid}`);
});
