/** The commands that draw pictures for an author. They need Chromium. */
import { execFile } from "node:child_process";
import { readdirSync, rmSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { readLab } from "@/lib/lab-folder/sources";
import { root } from "../launcher/root.mjs";

/** Runs a command, and lists the files that it has written into a folder. */
async function pictures(folder: string, ...args: string[]): Promise<string[]> {
  rmSync(path.join(root, folder), { recursive: true, force: true });
  const program = path.join(root, "scripts", "reconcile.mjs");
  await promisify(execFile)(process.execPath, [program, ...args], { cwd: root });
  return readdirSync(path.join(root, folder)).sort();
}

it("draws a lab's scene", async () => {
  expect(await pictures("build/scenes", "scenes", "workqueue/duplicates")).toContainEqual(
    expect.stringMatching(/duplicates.*\.png$/),
  );
}, 300_000);

it("draws the failure of each mutant in both themes", async () => {
  const lab = "reconcile-loop";
  const expected = (await readLab(root, lab)).mutants.flatMap(({ name }) =>
    ["dark", "light"].map((theme) => `${name}-${theme}.png`),
  );
  expect(await pictures(`test-results/gallery/${lab}`, "gallery", lab)).toEqual(expected.sort());
}, 300_000);
