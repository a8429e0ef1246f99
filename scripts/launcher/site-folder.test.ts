import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { temporaryProject } from "@/lib/content/testing/temporary-project";
import { writeFileAtomic } from "@/lib/files";
import { findReleases, findSiteFolder } from "./site-folder.mjs";

const served = { "checkout/.env": "COURSE_DIR=../course\n" };

it.each([
  ["the checkout that serves the course", served, "checkout"],
  ["the checkout, after only a preview", { ...served, "course/data/preview/x": "" }, "checkout"],
  ["the checkout that names a link to it", { "checkout/.env": "COURSE_DIR=../link" }, "checkout"],
  ["a course with its own settings", { ...served, "course/.env": "" }, "course"],
  ["a course with its own database", { ...served, "course/data/reconcile.db": "" }, "course"],
  ["the course, if the checkout serves another", { "checkout/.env": "COURSE_DIR=../x" }, "course"],
  ["the course, if the checkout has no settings", {}, "course"],
])("takes the site of %s", (_, files, expected) => {
  const home = mkdtempSync(path.join(tmpdir(), "site-folder-"));
  onTestFinished(() => rmSync(home, { recursive: true }));
  mkdirSync(path.join(home, "course"));
  symlinkSync(path.join(home, "course"), path.join(home, "link"), "junction");
  for (const [name, text] of Object.entries(files)) writeFileAtomic(path.join(home, name), text);

  vi.stubEnv("RECONCILE_SETTINGS_CHECKED", "");
  const log = vi.spyOn(console, "error").mockImplementation(() => {});
  onTestFinished(() => {
    log.mockRestore();
    vi.unstubAllEnvs();
  });

  const found = findSiteFolder(path.join(home, "course"), path.join(home, "checkout"));
  expect(found).toBe(path.join(home, expected));
  const hasTwoSites = expected === "course" && Object.keys(files).length > 1;
  expect(log).toHaveBeenCalledTimes(hasTwoSites ? 1 : 0);
});

it.each([
  ["the built-in course", "checkout", "", "checkout"],
  ["the course that its settings name", "checkout", "course", "checkout"],
  ["the same course, from a site of its own", "course", "course", "course"],
  ["a course that only the shell names", "checkout", "other", "other"],
])("finds the releases of a site with %s", (_, site, course, expected) => {
  const { root } = temporaryProject({ "checkout/.env": "\ufeffCOURSE_DIR=../course\r\n" });
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv("RECONCILE_FOLDER", path.join(root, site));
  vi.stubEnv("COURSE_DIR", course && path.join(root, course));

  expect(findReleases()).toBe(path.join(root, expected, ".releases"));
});
