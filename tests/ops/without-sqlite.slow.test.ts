import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { onEachDatabase, root } from "../helpers/databases";

onEachDatabase("a machine without SQLite's native module", (databases, provider) => {
  it(provider === "sqlite" ? "is told what to do" : "does not need it", async () => {
    await databases.fresh();
    const folder = mkdtempSync(path.join(tmpdir(), "reconcile native "));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const { status, stderr } = spawnSync(process.execPath, ["scripts/admin.mjs", "backup"], {
      cwd: root,
      encoding: "utf8",
      env: {
        NODE_ENV: "production",
        // Makes libsql look for a binary that was built in place, and find none.
        LIBSQL_JS_DEV: "1",
        RECONCILE_FOLDER: folder,
        DATA_DIR: folder,
        DATABASE_URL: databases.target().url,
      },
    });
    expect({ status, stderr }).toEqual(
      provider === "sqlite"
        ? {
            status: 1,
            stderr: expect.stringMatching(/libsql\) cannot be loaded on .*\n.*Or use PostgreSQL/),
          }
        : { status: 0, stderr: "" },
    );
  });
});
