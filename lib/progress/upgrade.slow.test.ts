import { cpSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { type DatabaseTarget, openDatabase } from "@/lib/db/client";
import { migrate } from "@/lib/db/migrate";
import { root } from "@/tests/helpers/databases";
import { postgresBinaries, postgresSuffix, startPostgres } from "@/tests/helpers/postgres";
import { getDraft, listKept, saveDraft } from "./drafts";

const files = (text: string) => ({ "queue.ts": text });

/** Fills a database of the first version, brings it to this one, and looks for everything. */
async function upgrade(folder: string, target: DatabaseTarget): Promise<void> {
  const first = path.join(folder, "first");
  cpSync(path.join(root, "prisma"), path.join(first, "prisma"), { recursive: true });
  symlinkSync(path.join(root, "node_modules"), path.join(first, "node_modules"));
  const migrations = path.join(first, "prisma", "migrations", target.provider);
  for (const name of readdirSync(migrations)) {
    if (/^\d/.test(name) && !name.endsWith("_initial"))
      rmSync(path.join(migrations, name), { recursive: true });
  }
  await migrate(first, target);

  const db = openDatabase(target);
  const id = "first-user";
  await db.$executeRawUnsafe(
    `INSERT INTO "User" ("id", "email", "name") VALUES ('${id}', 'a@example.org', 'A')`,
  );
  const time = target.provider === "sqlite" ? "1700000000000" : "TIMESTAMP '2023-11-14 22:13:20'";
  await db.$executeRawUnsafe(
    `INSERT INTO "Draft" ("userId", "lab", "revision", "files", "filesHash", "device", "updatedAt") VALUES ('${id}', 'queue', 7, '${JSON.stringify(files("draft"))}', 'h1', 'one', ${time})`,
  );
  await db.$executeRawUnsafe(
    `INSERT INTO "DraftRevision" ("id", "userId", "lab", "files", "filesHash", "device", "why", "savedAt") VALUES ('r1', '${id}', 'queue', '${JSON.stringify(files("before the reset"))}', 'h2', 'one', 'reset', ${time})`,
  );
  expect((await migrate(root, target)).applied.length).toBeGreaterThan(0);

  const viewer = {
    id,
    email: "a@example.org",
    name: "A",
    role: "student",
    locale: "en",
    hasPassword: false,
  } as const;
  expect(await getDraft(db, viewer, "queue")).toMatchObject({
    revision: 7,
    files: files("draft"),
    device: "one",
    browser: "",
  });
  expect(
    await saveDraft(db, viewer, { lab: "queue", files: files("typed on"), base: 7, device: "one" }),
  ).toMatchObject({ result: "saved", revision: 8 });
  expect(
    (await listKept(db, viewer, "queue")).map((kept) => [kept.files["queue.ts"], kept.why]).sort(),
  ).toEqual([
    ["before the reset", "reset"],
    ["draft", "edit"],
  ]);
  await db.$disconnect();
}

describe("drafts and copies of the first version", () => {
  it("are whole after the update, on SQLite", async () => {
    const folder = mkdtempSync(path.join(tmpdir(), "reconcile upgrade "));
    try {
      await upgrade(folder, { provider: "sqlite", url: `file:${path.join(folder, "test.db")}` });
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });

  it.skipIf(!postgresBinaries())(
    `are whole after the update, on PostgreSQL${postgresSuffix}`,
    async () => {
      const folder = mkdtempSync(path.join(tmpdir(), "reconcile upgrade "));
      const server = await startPostgres();
      try {
        await upgrade(folder, { provider: "postgresql", url: server.createDatabase("upgrade") });
      } finally {
        await server.stop();
        rmSync(folder, { recursive: true, force: true });
      }
    },
  );
});
