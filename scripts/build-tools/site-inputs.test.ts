import { mkdtempSync, rmSync, utimesSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { outdatedSteps, runSteps, type Step } from "./run-steps";
import { listLabFilesInSite } from "./site-inputs";
import { steps } from "./steps";

let root: string;

function write(file: string, text: string): void {
  writeFileAtomic(path.join(root, file), text);
  utimesSync(path.join(root, file), 0, 0);
}

/** The real step, without Next. */
const site: Step = {
  ...steps.find(({ name }) => name === "site")!,
  makes: [],
  run: async () => listLabFilesInSite(root).map((file) => path.join(root, file)),
};

async function rebuildsAfter(file: string, text = "// An edit."): Promise<boolean> {
  write(file, text);
  const due = outdatedSteps(root, [site]);
  await runSteps(root, due, { atOnce: 1, ended: () => {} });

  return due.length > 0;
}

beforeEach(async () => {
  root = mkdtempSync(path.join(tmpdir(), "site-inputs-"));
  write("labs/drawn/view/lens.tsx", "");
  write("cluster/server.ts", 'import "./quota/solution/quota";');
  await rebuildsAfter("labs/views.ts", 'import("./drawn/view/lens");');
});
afterEach(() => rmSync(root, { recursive: true }));

test("a lab that the site does not import is added and edited without Next's build", async () => {
  for (const file of ["solution/quota.ts", "quota.test.ts", "README.md", "lab.ts"]) {
    expect(await rebuildsAfter(`labs/quota/${file}`), file).toBe(false);
  }

  expect(await rebuildsAfter("app/page.tsx")).toBe(true);
  expect(await rebuildsAfter("labs/quota/solution/quota.ts", "// Another edit.")).toBe(false);
});

test.each([
  ["labs/views.ts", 'import("./quota/view/lens")', "labs/quota/view/lens.tsx"],
  ["labs/drawn/view/lens.tsx", "import '../../quota/solution'", "labs/quota/solution/a.ts"],
  ["cluster/part.ts", 'export * from "@/labs/quota"', "labs/quota/index.ts"],
  ["lib/a.css", "url(../labs/quota/a.svg)", "labs/quota/a.svg"],
  ["app/page.tsx", 'import "@/labs/shared"', "labs/shared.ts"],
  ["tsconfig.paths.json", '["./labs/api/index.ts"]', "labs/api/pod.ts"],
])("once %s has %s, an edit to %s builds the site", async (importer, text, imported) => {
  write(imported, "");

  expect(await rebuildsAfter(importer, text)).toBe(true);
  expect(await rebuildsAfter(imported)).toBe(true);
});
