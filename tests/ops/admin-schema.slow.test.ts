/** `admin`, after `git pull` has brought a migration that the site's database lacks. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { holdDatabase } from "@/lib/db/lock";
import { appliedMigrations } from "@/lib/db/migrations";
import { openSession } from "@/lib/db/session";
import { writeFileAtomic } from "@/lib/files";
import { onEachDatabase, root } from "../helpers/databases";

const next = "29990101000000_next";

onEachDatabase("admin on the database of an earlier version", (databases, provider) => {
  it("migrates it only for a change, and only if no site is using it", async () => {
    const db = await databases.fresh();
    await db.user.create({ data: { email: "ada@example.org", name: "Ada" } });
    const pulled = mkdtempSync(path.join(tmpdir(), "reconcile pulled "));
    onTestFinished(() => rmSync(pulled, { recursive: true }));
    for (const name of ["prisma", "package.json"])
      cpSync(path.join(root, name), path.join(pulled, name), { recursive: true });
    symlinkSync(path.join(root, "node_modules"), path.join(pulled, "node_modules"), "junction");
    writeFileAtomic(
      path.join(pulled, "prisma/migrations", provider, next, "migration.sql"),
      'ALTER TABLE "User" ADD COLUMN "later" TEXT;',
    );
    const target = databases.target();
    async function admin(...args: string[]) {
      const { status, stdout, stderr } = spawnSync(
        process.execPath,
        ["scripts/admin.mjs", ...args],
        {
          cwd: root,
          encoding: "utf8",
          env: {
            NODE_ENV: "production",
            RECONCILE_ROOT: pulled,
            RECONCILE_FOLDER: pulled,
            DATABASE_URL: target.url,
          },
        },
      );
      const session = await openSession(target, "read");
      const applied = await appliedMigrations(session).finally(() => session.end(false));
      return { status, output: stdout + stderr, isMigrated: applied.includes(next) };
    }
    const outcome = (status: number, text: string, isMigrated: boolean) => ({
      status,
      output: expect.stringContaining(text),
      isMigrated,
    });
    const change = ["role", "ada@example.org", "instructor"];

    const release = await holdDatabase(target);
    await db.user.count();
    expect(await admin(...change)).toEqual(outcome(1, "npm run update", false));
    expect(await admin("status")).toEqual(outcome(0, "accounts: 1", false));

    await release();
    await db.$disconnect();
    expect(await admin("users")).toEqual(outcome(0, "ada@example.org", false));
    expect(await admin(...change)).toEqual(outcome(0, "has been migrated", true));
  });
});
