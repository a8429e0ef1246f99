import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { beforeEach, expect, it } from "vitest";
import { diskFiles } from "@/lib/content/files/files";
import { readLabKit } from "@/lib/content/read/lab-kit";
import type { LabManifest } from "@/lib/contract/lab";
import { ensureLabsBuilt, builtApiTypes, readManifest, root } from "../built-labs";
import { codeIn, labIn, writeLab } from "./lab-folder";

await Promise.all([ensureLabsBuilt(), builtApiTypes()]);
const kit = await readLabKit(diskFiles(root), readManifest("workqueue") as LabManifest, "zh");
const changed = (change: Partial<LabManifest>) => ({
  ...kit,
  manifest: { ...kit.manifest, ...change },
});
let folder: string;
const read = (file: string) => readFileSync(path.join(folder, file), "utf8");
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), "reconcile lab "));
  return () => rmSync(folder, { recursive: true });
});

it("hands out no hidden test", () => {
  expect(kit.hiddenTests.length).toBeGreaterThan(0);
  for (const { id } of kit.hiddenTests) expect(kit.bundle).not.toContain(id);
});

it("starts from the draft, and from the starter in the student's language where there is none", () => {
  writeLab(folder, kit, { "queue.ts": "// mine" });
  expect(read("queue.ts")).toBe("// mine");
  expect(read("delaying.ts")).toMatch(/\p{Script=Han}/u);
});

it("updates the tests and leaves the student's code alone", () => {
  writeLab(folder, kit);
  writeFileSync(path.join(folder, "queue.ts"), "// an evening's work");
  expect(writeLab(folder, changed({ version: "next" }), { "queue.ts": "// older" })).toContain(
    "queue.ts",
  );
  expect(read("queue.ts")).toBe("// an evening's work");
  expect(labIn(folder)?.version).toBe("next");
});

it("asks a coding agent to be a tutor, and does not submit that file", () => {
  writeLab(folder, kit);
  expect(read("AGENTS.md")).toContain(`实验“${kit.manifest.title.zh}”`);
  expect(Object.keys(codeIn(folder, kit.manifest))).toEqual(
    kit.manifest.files.map((file) => file.path),
  );
});

it("reports that it kept the student's own AGENTS.md, also when it updates the lab", () => {
  writeFileSync(path.join(folder, "AGENTS.md"), "Mine");
  expect(writeLab(folder, kit)).toEqual(["AGENTS.md"]);
  expect(writeLab(folder, kit)).toContain("AGENTS.md");
  expect(read("AGENTS.md")).toBe("Mine");
});

it("refuses a folder that holds another lab", () => {
  writeLab(folder, kit);
  expect(() => writeLab(folder, changed({ id: "other" }))).toThrow(
    'already contains the lab "workqueue"',
  );
});

it("writes nothing if a name leads out of the folder", () => {
  const files = [{ path: "a.ts" }, { path: "../outside.ts" }];
  expect(() => writeLab(path.join(folder, "lab"), changed({ files }))).toThrow("invalid name");
  expect(readdirSync(folder)).toEqual([]);
});
