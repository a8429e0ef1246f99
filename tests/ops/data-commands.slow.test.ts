import { execFileSync, spawnSync } from "node:child_process";
import {
  chmodSync,
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { expect, it, onTestFinished } from "vitest";
import { viewerOfSession } from "@/lib/auth/viewer";
import { sqliteFile } from "@/lib/db/adapter";
import { openDatabase } from "@/lib/db/client";
import { isInstalled } from "@/scripts/launcher/install.mjs";
import { onEachDatabase, root } from "../helpers/databases";

onEachDatabase("the backup and restore commands", (databases, provider) => {
  it("bring back the data and the secrets, and name a path that is no file", async ({ skip }) => {
    skip(
      !isInstalled(),
      "the commands would install the dependencies anew; npm test does that first",
    );
    const db = await databases.fresh();
    const folder = realpathSync(mkdtempSync(path.join(tmpdir(), "reconcile host ")));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const run = (...args: string[]) => {
      const { status, stderr } = spawnSync(
        process.execPath,
        [path.join(root, "scripts", "data.mjs"), ...args],
        {
          encoding: "utf8",
          // Nothing else, since the environment or the checkout's .env may name a real site.
          env: {
            NODE_ENV: "production",
            INIT_CWD: folder,
            RECONCILE_FOLDER: folder,
            DATA_DIR: path.join(folder, "data"),
            DATABASE_URL: databases.target().url,
          },
        },
      );
      return { status, said: stderr.trim() };
    };
    const secretsFile = path.join(folder, "data", "secrets.json");

    const ada = await db.user.create({ data: { email: "ada@example.org", name: "Ada" } });
    const git = (...args: string[]) => execFileSync("git", args, { cwd: folder, encoding: "utf8" });
    git("init", "--quiet");
    const made = run("backup", "monday");
    expect(made.status, made.said).toBe(0);
    expect(git("status", "--porcelain")).not.toContain("monday");
    expect(await db.auditEntry.findMany()).toMatchObject([{ action: "backup", detail: "monday" }]);
    const secrets = readFileSync(secretsFile, "utf8");
    if (provider === "sqlite") {
      const emptyLock = `${sqliteFile(databases.target())}.lock`;
      writeFileSync(emptyLock, "");
      for (const file of [secretsFile, emptyLock]) {
        expect(run("backup", file)).toEqual({
          status: 1,
          said: `✗ ${file} exists and is not a backup, so it was not replaced. Name a new file for the backup.`,
        });
      }
    }
    await db.user.updateMany({ data: { name: "Somebody else" } });
    await db.$disconnect();
    rmSync(secretsFile);

    expect.soft(run("restore", "nope")).toEqual({
      status: 1,
      said: `✗ There is no file ${path.join(folder, "nope")}.`,
    });
    mkdirSync(path.join(folder, "safe"));
    // Refused before any database is opened, so once is enough.
    for (const command of provider === "sqlite" ? ["restore", "backup"] : []) {
      expect.soft(run(command, "safe")).toEqual({
        status: 1,
        said: `✗ ${path.join(folder, "safe")} is a folder. Name a file in it.`,
      });
    }

    const shared = provider === "sqlite" ? [sqliteFile(databases.target())] : [];
    for (const file of shared) chmodSync(file, 0o660);
    mkdirSync(path.join(folder, "data", "backups"), { recursive: true });
    copyFileSync(
      path.join(folder, "monday"),
      path.join(folder, "data", "backups", "monday.backup"),
    );

    const restored = run("restore", "monday.backup");
    expect(restored.status, restored.said).toBe(0);
    expect(readFileSync(secretsFile, "utf8")).toBe(secrets);
    const again = openDatabase(databases.target());
    const users = await again.user.findMany();
    // The sessions from before and after a password reset that the backup does not know.
    for (const sessionVersion of [1, 2])
      expect.soft(await viewerOfSession(again, { userId: ada.id, sessionVersion })).toBeNull();
    const log = await again.auditEntry.findMany().finally(() => again.$disconnect());
    expect(users).toEqual([{ ...ada, sessionVersion: expect.any(Number) }]);
    expect(log).toMatchObject([
      { action: "restore", detail: expect.stringMatching(/^monday.backup, [\d-]+ [\d:]+ UTC$/) },
    ]);
    if (provider === "postgresql") return;
    expect(run("backup", "monday").status, "a second time").toBe(0);

    chmodSync(secretsFile, 0o640);
    expect(run("restore", "monday").status).toBe(0);
    const modes = [...shared, secretsFile].map((file) => statSync(file).mode & 0o777);
    if (process.platform !== "win32") expect(modes, "a group's access").toEqual([0o660, 0o640]);

    const good = readFileSync(path.join(folder, "monday"));
    const emptied = openDatabase(databases.target());
    await emptied.user.deleteMany().finally(() => emptied.$disconnect());
    expect(run("backup", "monday")).toEqual({
      status: 1,
      said: expect.stringContaining("is a backup of accounts that this site does not have"),
    });
    expect(readFileSync(path.join(folder, "monday"))).toEqual(good);
  });
});

it("gives a command the settings in .env that Node reads only when it starts", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile host "));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const hello = path.join(folder, "hello.mjs");
  writeFileSync(hello, 'console.error("Node has read NODE_OPTIONS");');
  writeFileSync(path.join(folder, ".env"), `NODE_OPTIONS=--import=${pathToFileURL(hello).href}\n`);
  const { status, stderr } = spawnSync(
    process.execPath,
    [path.join(root, "scripts", "data.mjs"), "restore", "nope"],
    { cwd: folder, encoding: "utf8", env: { NODE_ENV: "production", RECONCILE_FOLDER: folder } },
  );
  expect(stderr).toContain("Node has read NODE_OPTIONS");
  expect([status, stderr]).toEqual([
    1,
    expect.stringContaining(`${path.basename(folder)}${path.sep}nope`),
  ]);
});
