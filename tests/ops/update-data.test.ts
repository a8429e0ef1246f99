/** The program with which an update tests that its release can use the site's database. It needs a build. */
import { spawnSync } from "node:child_process";
import path from "node:path";
import { expect, it } from "vitest";
import { temporaryProject } from "@/lib/content/testing/temporary-project";
import { affectedExitCodes } from "@/scripts/commands/update/affected";
import { onEachDatabase, root } from "../helpers/databases";

onEachDatabase("an update", (databases) => {
  it("refuses a database of a later version, and accepts one that no site has used", async () => {
    const db = await databases.fresh();
    const { root: folder } = temporaryProject({});
    const check = (state: "running" | "stopped") =>
      spawnSync(process.execPath, ["affected.mjs", state], {
        cwd: path.join(root, ".next", "standalone"),
        encoding: "utf8",
        env: {
          NODE_ENV: "production",
          RECONCILE_ROOT: root,
          RECONCILE_FOLDER: folder,
          DATABASE_URL: databases.target().url,
        },
      });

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
