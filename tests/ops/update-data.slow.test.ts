/** The programs with which an update checks and backs up the site's database. They need a build. */
import { spawnSync } from "node:child_process";
import { createReadStream } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { listBackups } from "@/lib/admin/backup-folder";
import { temporaryProject } from "@/lib/content/testing/temporary-project";
import { restore } from "@/lib/db/restore";
import { affectedExitCodes } from "@/scripts/commands/update/affected";
import { onEachDatabase, root } from "../helpers/databases";

function run(args: string[], folder: string, settings: Record<string, string>) {
  return spawnSync(process.execPath, args, {
    cwd: path.join(root, ".next", "standalone"),
    encoding: "utf8",
    env: { NODE_ENV: "production", RECONCILE_ROOT: root, RECONCILE_FOLDER: folder, ...settings },
  });
}

onEachDatabase("an update", (databases, provider) => {
  it("backs up a SQLite site, and fails if it cannot", async () => {
    await databases.fresh();
    const { root: folder } = temporaryProject({ file: "" });
    const backUp = (BACKUP_DIR: string) =>
      run(["before-update.mjs"], folder, { DATABASE_URL: databases.target().url, BACKUP_DIR });

    expect(backUp("safe").status).toBe(0);
    const kinds = listBackups(path.join(folder, "safe")).map(({ kind }) => kind);
    expect(kinds).toEqual(provider === "sqlite" ? ["before-update"] : []);
    expect(backUp("file/safe").status).toBe(provider === "sqlite" ? 1 : 0);
  });

  it("leaves the backups alone if the site has lost its data", async () => {
    await databases.fresh();
    const earlier = "before-update-2020-01-01T00-00-00.backup";
    const { root: folder } = temporaryProject({ [`safe/${earlier}`]: "" });
    const { status } = run(["before-update.mjs"], folder, {
      DATABASE_URL: databases.target().url,
      BACKUP_DIR: "safe",
      BACKUP_KEEP: "1",
      BACKUP_SCHEDULE: "0 3 * * *",
    });

    expect(status).toBe(0);
    expect(listBackups(path.join(folder, "safe"))).toMatchObject([{ name: earlier }]);
  });

  it("says if it will migrate the database without a backup", async () => {
    await databases.fresh();
    const { root: folder } = temporaryProject({});
    const warns = (BACKUP_SCHEDULE: string) =>
      run(["affected.mjs", "stopped"], folder, {
        DATABASE_URL: databases.target().url,
        BACKUP_SCHEDULE,
      }).stdout.includes("makes no backup");
    expect(warns("")).toBe(false);

    const earlier = createReadStream(path.join(import.meta.dirname, "v1.6", "sqlite.backup"));
    await restore(root, databases.target(), folder, earlier);
    expect(warns("")).toBe(provider === "postgresql");
    expect(warns("0 3 * * *")).toBe(false);
  });

  it("refuses a database of a later version, and accepts one that no site has used", async () => {
    const db = await databases.fresh();
    const { root: folder } = temporaryProject({});
    const check = (state: "running" | "stopped") =>
      run(["affected.mjs", state], folder, { DATABASE_URL: databases.target().url });

    await db.$executeRawUnsafe(
      `INSERT INTO _prisma_migrations (id, checksum, migration_name, finished_at) VALUES ('1', '', '29990101000000_later', CURRENT_TIMESTAMP)`,
    );
    expect(check("stopped")).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("A later version has migrated the database"),
    });

    await db.$executeRawUnsafe("DROP TABLE _prisma_migrations");
    expect(check("stopped").status).toBe(affectedExitCodes.none);
    expect(check("running").status).toBe(affectedExitCodes.unknown);
  });
});
