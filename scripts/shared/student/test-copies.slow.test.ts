/** A lab's folder has the source of its visible tests, and nothing that must stay on the server. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { diskFiles, memoryFiles } from "@/lib/content/files/files";
import { type LabKit, readLabKit } from "@/lib/content/read/lab-kit";
import { builtInLabs } from "@/lib/content/schema/built-in";
import { publishFiles } from "@/lib/grader/__fixtures__/vitest-lab";
import { builtApiTypes, ensureLabsBuilt, readManifest, root } from "../built-labs";
import { copiesFolder, listLabFiles } from "@/lib/student-folder/lab-files";

const listFiles = (kit: LabKit) => listLabFiles(kit, { program: "", site: "" });

it("has no marker from a Vitest lab's hidden tests, solution or unused files", async () => {
  const lab = await publishFiles({
    "README.md": "# Twice\n\nWrite it. <!-- SECRET_NOTE -->",
    "starter/work.ts": "export const twice = (n: number) => n;",
    "solution/work.ts": "// SECRET_SOLUTION\nexport const twice = (n: number) => 2 * n;",
    "solution/work.test.ts": `import { twice } from "./work";
      import { shown } from "../cases";
      it("SHOWN_TEST", () => expect(twice(shown)).toBe(2));`,
    "cases.ts": "export const shown = 1;",
    "more-cases.ts": `// SECRET_COMMENT\nexport const kept = "SECRET_CASE";`,
    "work.hidden.test.ts": `import { twice } from "./work";
      import { kept } from "./more-cases";
      it("SECRET_TITLE", () => expect(twice(kept.length)).toBe(22));`,
    "drafts/next-year.ts": "// SECRET_DRAFT",
  });
  const files = memoryFiles({
    "build/api/reconcile-api.d.ts": "",
    "build/labs/sample/visible.js": lab.bundle,
    "build/labs/sample/full.js": lab.fullBundle,
    "build/labs/sample/tests.json": lab.testSources,
  });

  const kit = await readLabKit(files, lab.manifest, "en");
  expect(JSON.stringify(kit)).not.toContain("SECRET_");
  const copy = listFiles(kit).find(({ path }) => path === `${copiesFolder}/solution/work.test.ts`);
  expect(copy?.text).toContain("SHOWN_TEST");
});

it("has every visible test of each built-in lab, and no marker from its hidden tests or solution", async () => {
  await Promise.all([ensureLabsBuilt(), builtApiTypes()]);
  for (const id of builtInLabs) {
    const lab = readManifest(id)!;
    const kit = await readLabKit(diskFiles(root), lab, "en");
    const copies = listFiles(kit).filter((file) => file.path.startsWith(copiesFolder));
    const text = copies.map((file) => file.text).join("\n");
    expect(Object.keys(kit.testSources.declarations)).toEqual(
      kit.manifest.tests.map((test) => test.id),
    );

    // The markers are the hidden tests' ids, and the longest lines that each reference adds to its starter.
    const markers = kit.hiddenTests.map((test) => JSON.stringify(test.id));
    for (const { path: file } of lab.files.filter(({ readonly }) => !readonly)) {
      const lines = readFileSync(path.join(root, "labs", id, "solution", file), "utf8").split("\n");
      const own = lines.filter(
        (line) => line.startsWith("  ") && !lab.starter[file]!.includes(line),
      );
      const longest = own.toSorted((a, b) => b.length - a.length).slice(0, 3);
      // A test's own helper may happen to share one line with the reference.
      const found = longest.filter((line) => text.includes(line));
      if (found.length > 1) markers.push(...found);
    }
    expect(
      markers.filter((marker) => text.includes(marker)),
      id,
    ).toEqual([]);
  }
});
