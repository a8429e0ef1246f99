import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test } from "vitest";
import { root } from "../built-labs";
import { interfaceTable } from "./interface-table";
import { fillLabDocs, labDocsFile } from "./lab-docs";

test("the page about labs is what the types say (else: npm run generate)", () => {
  const written = readFileSync(path.join(root, labDocsFile), "utf8");
  expect(written).toBe(fillLabDocs(written));
  expect(written).toContain("| `startsAt` |");
  expect(written).not.toContain("wallMs");
});

test("an interface becomes a table, and a member without a comment is named", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-table-"));
  try {
    const file = path.join(folder, "api.ts");
    writeFileSync(
      file,
      `interface Lab {
  /** One\n   * or {@link other}. */
  readonly kind?: "a" | "b";
  /** Does it. */
  run(plan: Plan, often?: number): void;
}
interface Bare { readonly silent: string }`,
    );
    expect(interfaceTable(file, "Lab").split("\n")).toEqual([
      "|  | Type | Meaning |",
      "| --- | --- | --- |",
      '| `kind?` | `"a" \\| "b"` | One or `other`. |',
      "| `run(plan, often?)` |  | Does it. |",
    ]);
    expect(() => interfaceTable(file, "Bare")).toThrow(/Bare\.silent/);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
