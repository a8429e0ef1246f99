import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it } from "vitest";
import { currentSources } from "./project";

const folder = mkdtempSync(path.join(tmpdir(), "reconcile-project-"));
afterAll(() => rmSync(folder, { recursive: true }));

it("watches a new file that has not been loaded yet, so that repairing it restarts the code", () => {
  for (const name of ["main.ts", "helper.ts", "reconcile-api.d.ts", "kubeconfig"])
    writeFileSync(path.join(folder, name), name);
  const main = path.join(folder, "main.ts");
  const removed = path.join(folder, "removed", "old.ts");
  expect(currentSources([main, removed])).toEqual(
    new Map([
      [main, "main.ts"],
      [removed, undefined],
      [path.join(folder, "helper.ts"), "helper.ts"],
    ]),
  );
});
