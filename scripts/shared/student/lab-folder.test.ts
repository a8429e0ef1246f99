import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { beforeEach, expect, it } from "vitest";
import { diskFiles } from "@/lib/content/files/files";
import { readLabKit } from "@/lib/content/read/lab-kit";
import { declarationsNote } from "@/lib/contract/borrowed-files";
import type { LabManifest } from "@/lib/contract/lab";
import { listEditable } from "@/lib/contract/partial-solution";
import { writeReadme } from "@/lib/student-folder/readme";
import { ensureLabsBuilt, builtApiTypes, readManifest, root } from "../built-labs";
import { describeIgnoredEdits } from "./given-files";
import { codeIn, labFolderFrom, labIn, writeLab } from "./lab-folder";
import { message } from "./messages";

await Promise.all([ensureLabsBuilt(), builtApiTypes()]);
const kit = await readLabKit(diskFiles(root), readManifest("workqueue") as LabManifest, "zh");
const changed = (change: Partial<LabManifest>) => ({
  ...kit,
  manifest: { ...kit.manifest, ...change },
});
const options = { site: "https://example.org" };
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

it("writes the starter in the student's language, and instructions that link to the lesson", () => {
  writeLab(folder, { ...kit, lesson: "queues" }, options);
  expect(read("delaying.ts")).toMatch(/\p{Script=Han}/u);
  expect(read("INSTRUCTIONS.md")).toContain("](https://example.org/zh/learn/queues)");
});

it("writes the declarations of a borrowed file, or its source once the site sends that", () => {
  const files = [{ path: "given.ts", readonly: true, from: "earlier/solution" }];
  const starter = { "given.ts": "export function add(n){return n+987}" };
  const declarations = "export declare function add(a: number): number;\n";
  const source = { en: "// Adds.\n", zh: "// 相加。\n" };
  const [withheld, open] = [{}, { source }].map((sent) => {
    const borrowed = { "given.ts": { owner: "earlier", declarations, ...sent } };
    return changed({ files, starter, translated: { zh: starter }, borrowed });
  });

  writeLab(folder, withheld!, options);
  expect(read("given.ts")).toBe(declarationsNote.zh + declarations);
  expect(describeIgnoredEdits(folder, withheld!.manifest)).toBeUndefined();

  writeLab(folder, open!, options);
  expect(read("given.ts")).toBe(source.zh);
  expect(describeIgnoredEdits(folder, open!.manifest)).toBeUndefined();

  writeLab(folder, withheld!, options);
  expect(read("given.ts")).toBe(declarationsNote.zh + declarations);
});

it("updates the tests and leaves the student's code alone", () => {
  writeLab(folder, kit, options);
  writeFileSync(path.join(folder, "queue.ts"), "// an evening's work");
  writeLab(folder, changed({ version: "next" }), options);
  expect(read("queue.ts")).toBe("// an evening's work");
  expect(labIn(folder)?.version).toBe("next");
});

it("keeps a given file that the student has edited, and updates the others", () => {
  writeLab(folder, kit, options);
  writeFileSync(path.join(folder, "heap.ts"), "// my own heap");
  const starter = { ...kit.manifest.starter, "metrics.ts": "// corrected" };
  writeLab(folder, { ...changed({ starter }), locale: "en" }, options);
  expect(read("heap.ts")).toBe("// my own heap");
  expect(read("metrics.ts")).toBe("// corrected");
});

it.each(["INSTRUCTIONS.md", "HINTS.md"])("keeps the student's notes in %s", (file) => {
  const update = (text: string) =>
    writeLab(folder, { ...kit, instructions: `${text}\n\nEnd`, hints: `${text}\n\nEnd` }, options);
  const edit = (from: string, to: string) =>
    writeFileSync(path.join(folder, file), read(file).replace(from, to));
  update("First");
  edit("End", "End, with a note");
  expect(update("Second")).toEqual([]);
  expect(read(file)).toMatch(/Second\n\nEnd, with a note/);

  edit("Second", "Mine");
  expect(update("Third")).toEqual([message("notesConflict", { file })]);
  expect(update("Third")).toEqual([message("notesConflict", { file })]);
  expect(read(file)).toContain("Mine");

  rmSync(path.join(folder, file));
  update("Third");
  expect(read(file)).toContain("Third");
});

it("keeps a copy of instructions whose original is unknown", () => {
  writeLab(folder, kit, options);
  rmSync(path.join(folder, ".reconcile/originals"), { recursive: true, force: true });
  writeFileSync(path.join(folder, "INSTRUCTIONS.md"), "Notes");
  const [notice] = writeLab(folder, kit, options);
  expect(notice?.en).toContain(".reconcile/INSTRUCTIONS.md.bak");
  expect(read("INSTRUCTIONS.md")).toContain(kit.manifest.title.zh);
  expect(read(".reconcile/INSTRUCTIONS.md.bak")).toBe("Notes");
});

it("says that other code in a given file has no effect, but allows comments", () => {
  writeLab(folder, kit, options);
  writeFileSync(path.join(folder, "metrics.ts"), `// a note\n${read("metrics.ts")}`);
  expect(describeIgnoredEdits(folder, kit.manifest)).toBeUndefined();
  writeFileSync(path.join(folder, "heap.ts"), "export class Heap {}");
  expect(describeIgnoredEdits(folder, kit.manifest)?.en).toContain("Your edits to heap.ts have no");
});

it.each([["queue.ts"], listEditable(kit.manifest)])(
  "says how to bring back a deleted file",
  (...files) => {
    writeLab(folder, kit, options);
    for (const file of files) rmSync(path.join(folder, file));
    expect(() => codeIn(folder, kit.manifest)).toThrow(/queue\.ts.*npm run get$/);
  },
);

it("asks a coding agent to be a tutor, and does not submit that file", () => {
  writeLab(folder, kit, options);
  expect(read("AGENTS.md")).toContain(`实验“${kit.manifest.title.zh}”`);
  expect(Object.keys(codeIn(folder, kit.manifest))).toEqual(
    kit.manifest.files.map((file) => file.path),
  );
});

it("keeps the student's own AGENTS.md, also when it updates the lab", () => {
  writeFileSync(path.join(folder, "AGENTS.md"), "Mine");
  expect(writeLab(folder, kit, options)).toEqual([message("kept", { files: "AGENTS.md" })]);
  writeLab(folder, kit, options);
  expect(read("AGENTS.md")).toBe("Mine");
});

it("refuses a folder that holds another lab", () => {
  writeLab(folder, kit, options);
  expect(() => writeLab(folder, changed({ id: "other" }), options)).toThrow(
    'already contains the lab "workqueue"',
  );
});

it("writes nothing if a name leads out of the folder", () => {
  const files = [{ path: "a.ts" }, { path: "../outside.ts" }];
  expect(() => writeLab(path.join(folder, "lab"), changed({ files }), options)).toThrow(
    "invalid name",
  );
  expect(readdirSync(folder)).toEqual([]);
});

it("puts the next lab beside the current one, and not into it", () => {
  const current = path.join(folder, "workqueue");
  writeLab(current, kit, options);
  expect(labFolderFrom(current, "workqueue")).toBe(current);
  expect(labFolderFrom(current, "informer")).toBe(path.join(folder, "informer"));

  mkdirSync(path.join(current, "informer"));
  expect(labFolderFrom(current, "informer")).toBe(path.join(current, "informer"));
});

it("does not leave a folder that the student has named", () => {
  writeLab(folder, kit, options);
  expect(labFolderFrom(folder, "workqueue")).toBe(folder);
  expect(labFolderFrom(folder, "informer")).toBe(path.join(folder, "informer"));
});

it("puts a lab where the student's repository keeps its labs", () => {
  writeFileSync(path.join(folder, "README.md"), writeReadme({ labs: [], locale: "en", site: "" }));
  mkdirSync(path.join(folder, "drafts/helm"), { recursive: true });
  expect(labFolderFrom(folder, "informer")).toBe(path.join(folder, "labs/informer"));
  expect(labFolderFrom(folder, "helm")).toBe(path.join(folder, "drafts/helm"));
  const sibling = path.join(folder, "labs/workqueue");
  writeLab(sibling, kit, options);
  expect(labFolderFrom(sibling, "helm")).toBe(path.join(folder, "drafts/helm"));

  mkdirSync(path.join(folder, "labs/helm"), { recursive: true });
  expect(labFolderFrom(folder, "helm")).toBe(path.join(folder, "labs/helm"));
});
