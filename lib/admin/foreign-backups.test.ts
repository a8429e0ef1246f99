import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { gzipSync } from "node:zlib";
import { expect, it, onTestFinished } from "vitest";
import { backupName } from "./backup-folder";
import { listForeignBackups } from "./foreign-backups";

it("reads only the start of a large backup, and protects no file that is not a backup", async () => {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile backups "));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const header = {
    format: "reconcile-backup",
    version: 1,
    product: "2.0.0",
    made: "2030-01-01T00:00:00.000Z",
    migrations: [],
    secrets: { session: "", grade: "" },
    accounts: ["ada"],
  };
  const name = backupName("scheduled");
  const text = `${JSON.stringify(header)}\n${randomBytes(2e6).toString("base64")}`;
  writeFileSync(path.join(folder, name), gzipSync(text, { level: 1 }));
  writeFileSync(path.join(folder, backupName("before-update")), "");
  const listFor = (id: string) => listForeignBackups(folder, [{ id, createdAt: new Date() }]);

  expect(await listFor("bo")).toMatchObject([{ name }]);
  expect(await listFor("ada")).toEqual([]);
});
