import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, rmSync, utimesSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { keepOldAssets } from "@/scripts/commands/update/old-assets";
import { tryToLock, unregister } from "@/scripts/shared/site/activities";
import { publish, removeUnusedReleases } from "@/scripts/shared/site/releases";

function createFolder(files: Record<string, string>): string {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile releases "));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileAtomic(path.join(folder, name), text);
  return folder;
}

const { pid: endedPid } = spawnSync(process.execPath, ["--version"]);

test("a release keeps the previous one's files, but not those that that one had kept", () => {
  const assets = ".next/standalone/.next/static";
  const folder = createFolder({
    [`1/${assets}/first.js`]: "",
    [`2/${assets}/second.js`]: "",
    "2/public/_reconcile/same-name.js": "",
    [`3/${assets}/third.js`]: "",
    "3/.next/standalone/public/_reconcile/same-name.js": "",
  });
  keepOldAssets(path.join(folder, "1"), path.join(folder, "2"));
  keepOldAssets(path.join(folder, "2"), path.join(folder, "3"));

  expect(readdirSync(path.join(folder, "2", assets))).toEqual(["first.js", "second.js"]);
  expect(readdirSync(path.join(folder, "3", assets))).toEqual(["second.js", "third.js"]);
  expect(existsSync(path.join(folder, "3/public"))).toBe(false);
});

test("a release stays while it is published or served, and those of killed commands are removed", () => {
  const names = ["release-1", "release-2", "release-3.new", "release-4"];
  const releases = createFolder({
    ...Object.fromEntries(names.map((name) => [`${name}/package.json`, ""])),
    [`site-${endedPid}`]: "release-1",
    [`site-${process.ppid}`]: "release-2",
  });
  publish(path.join(releases, "release-4"));

  removeUnusedReleases(releases);
  const left = ["published", "release-2", "release-4", `site-${process.ppid}`];
  expect(readdirSync(releases)).toEqual(left);
});

test("a killed update holds no lock, even if another program has got its process id", () => {
  const ofOther = `update-${process.ppid}`;
  const releases = createFolder({ [`update-${endedPid}`]: "", [ofOther]: "" });
  expect(tryToLock(releases)).toBe(false);

  utimesSync(path.join(releases, ofOther), 1, 1);
  expect(tryToLock(releases)).toBe(true);
  unregister(releases, "update");
});
