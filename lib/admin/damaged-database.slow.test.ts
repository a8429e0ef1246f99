// @isolated: it changes the settings.
import {
  copyFileSync,
  createReadStream,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, afterEach, beforeAll, expect, it, vi } from "vitest";
import { environment } from "@/lib/config";
import { processState } from "@/lib/config/process-state";
import { closeDatabase } from "@/lib/db";
import { restore } from "@/lib/db/restore";
import { releaseClosedFiles } from "@/lib/db/sqlite-connection";
import { root } from "@/tests/helpers/databases";
import { fixture, pathOf } from "@/tests/ops/release-files";
import { migrateIfIntact } from "./damaged-database";

const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile damage "));
vi.stubEnv("DATA_DIR", dataDir);
vi.stubEnv("DATABASE_URL", "");
const env = environment();
const file = path.join(dataDir, "reconcile.db");
const newestBackup = path.join(env.backupDir, "scheduled-2027-01-02T03-00-00.backup");
const pageBytes = 4096;
let intact: Buffer;

async function stop(): Promise<void> {
  await closeDatabase();
  delete processState.releaseDatabase;
  await releaseClosedFiles();
}

beforeAll(async () => {
  writeFileSync(file, fixture("v1.6", "reconcile.db"));
  await migrateIfIntact(env);
  await stop();
  intact = readFileSync(file);

  mkdirSync(env.backupDir);
  for (const day of ["01", "02"])
    copyFileSync(pathOf("v1.6", "sqlite.backup"), newestBackup.replace("02T", `${day}T`));
  writeFileSync(newestBackup.replace("02T", "03T"), Buffer.alloc(pageBytes));
});
afterEach(stop);
afterAll(() => rmSync(dataDir, { recursive: true }));

const zeroed = (page: number, count: number): Buffer =>
  Buffer.from(intact).fill(0, page * pageBytes, (page + count) * pageBytes);

const damages: Record<string, () => Buffer> = {
  "begins with zeros": () => zeroed(0, 10),
  "has zeros in the middle": () => zeroed(Math.floor(intact.length / pageBytes / 2), 10),
  "ends with zeros": () => Buffer.from(intact).fill(0, intact.length - 10 * pageBytes),
  "has lost its second half": () => intact.subarray(0, intact.length / 2),
  "has only a part of its header": () => intact.subarray(0, 50),
  "is empty": () => Buffer.alloc(0),
};

it.each(Object.keys(damages))("leads to the newest good backup if the file %s", async (damage) => {
  writeFileSync(file, damages[damage]!());

  // A host's first reaction, and a container's, is to start again.
  for (const attempt of ["first", "second"]) {
    const message = await migrateIfIntact(env).then(() => "It started", String);
    expect(message, attempt).toContain(`The database ${file} is damaged`);
    expect(message, attempt).toContain("from 2027-01-02 03:00 UTC");
    expect(message, attempt).toContain(`npm run restore -- "${newestBackup}"`);
  }

  await restore(root, env.database, dataDir, createReadStream(newestBackup));
  expect((await migrateIfIntact(env)).applied).not.toEqual([]);
});

it("says so if there is no backup, and then takes an empty file for a new site", async () => {
  const withoutBackups = { ...env, backupDir: path.join(dataDir, "none") };
  writeFileSync(file, zeroed(0, 10));
  await expect(migrateIfIntact(withoutBackups)).rejects.toThrow(
    `There is no backup in ${withoutBackups.backupDir}`,
  );

  writeFileSync(file, "");
  expect((await migrateIfIntact(withoutBackups)).applied).not.toEqual([]);
});
