import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { listEditedLabs, recordBuiltInLabs } from "./built-in-labs";

it("lists the labs whose graded code differs from the shipped one", () => {
  const root = mkdtempSync(path.join(tmpdir(), "built-in-labs-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (file: string) => writeFileAtomic(path.join(root, "labs", file), file);
  for (const lab of ["dns", "helm"]) write(`${lab}/lab.ts`);
  recordBuiltInLabs(root);

  write("dns/hints/en.mdx");
  write("dns/view/lens.tsx");
  expect(listEditedLabs(root)).toEqual([]);

  write("helm/tests.ts");
  write("mine/lab.ts");
  expect(listEditedLabs(root)).toEqual(["helm", "mine"]);

  write("world/http.ts");
  expect(listEditedLabs(root)).toEqual(["dns", "helm", "mine"]);
});
