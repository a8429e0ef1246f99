import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { listUntestedLabs, recordTestedLabs } from "./tested-labs";

it("lists the labs whose graded code has changed since they were tested", () => {
  const root = mkdtempSync(path.join(tmpdir(), "tested-labs-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (file: string) => writeFileAtomic(path.join(root, "labs", file), file);
  for (const lab of ["dns", "helm"]) write(`${lab}/lab.ts`);
  recordTestedLabs(root);

  write("dns/hints/en.mdx");
  write("dns/view/lens.tsx");
  expect(listUntestedLabs(root)).toEqual([]);

  write("helm/tests.ts");
  write("mine/lab.ts");
  expect(listUntestedLabs(root)).toEqual(["helm", "mine"]);

  write("world/http.ts");
  expect(listUntestedLabs(root)).toEqual(["dns", "helm", "mine"]);
});
