import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { writeSite } from "./site";

it("gives the server a lab's mutants, outside the folder that browsers can read", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "site-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const file of ["labs/queue/lab.ts", "labs/queue/mutants.yaml", "public/logo.svg"]) {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, file), "");
  }
  const site = path.join(folder, "site");
  writeSite({ folder, hasOwnServer: false }, site, false);
  const files = readdirSync(site, { recursive: true, encoding: "utf8" });
  expect(files.filter((file) => file.endsWith(".yaml"))).toEqual([
    path.join("labs", "queue", "mutants.yaml"),
  ]);
});
