import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { separateData } from "./data";

/** The `DATA_DIR` of a remix's preview, in a checkout that has a database and these folders. */
function choosePreviewData(...folders: string[]): string {
  const checkout = mkdtempSync(path.join(tmpdir(), "preview-data-"));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(checkout, { recursive: true });
  });

  for (const name of ["data", ...folders])
    mkdirSync(path.join(checkout, name), { recursive: true });
  writeFileSync(path.join(checkout, "data", "reconcile.db"), "");

  for (const name of ["RECONCILE_PREVIEW_DATA", "DATABASE_URL", "BACKUP_DIR", "ROLE", "QUEUE"])
    vi.stubEnv(name, "");
  vi.stubEnv("RECONCILE_FOLDER", checkout);
  vi.stubEnv("DATA_DIR", path.join(checkout, "data"));

  separateData(path.join(checkout, "remix"));
  return path.basename(process.env.DATA_DIR!);
}

it("keeps the data of somebody who has only ever previewed", () => {
  expect(choosePreviewData()).toBe("data");
});

it.each([
  ["the remix", "remix/.releases"],
  ["the built-in course", ".releases"],
])("stays out of the database of a site that serves %s", (_course, releases) => {
  expect(choosePreviewData(releases)).toBe("preview");
});
