import * as fs from "node:fs";
import type * as files from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import * as fc from "fast-check";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { readEnvironment } from "@/lib/config/environment";
import { decode } from "@/lib/db/backup-file";
import { onEachDatabase, root } from "@/tests/helpers/databases";
import { fillDisk } from "@/tests/helpers/full-disk";
import { walkRuns } from "@/tests/helpers/walk-seeds";
import { backupName, listBackups } from "./backup-folder";
import { backUpIfDue, scheduleBackups } from "./backup-schedule";
import { readBackupStatus } from "./backup-status";
import { addBackup, replaceCopyWithBackup } from "./backups";

vi.stubEnv("NEXTAUTH_SECRET", "s".repeat(32));
vi.stubEnv("GRADE_SECRET", "g".repeat(32));

/** A large disk, on which the backup folder may take `room` bytes before the reserve is reached. */
const disk = vi.hoisted(() => ({ room: Infinity, reserve: 500e6, used: (): number => 0 }));
vi.mock("node:fs/promises", async (original) => ({
  ...(await original<typeof files>()),
  statfs: async () => ({ bsize: 1, blocks: 1e12, bavail: disk.reserve + disk.room - disk.used() }),
}));

const hourMs = 3_600_000;
const advance = (ms: number) => vi.setSystemTime(Date.now() + ms);

let folder: string;
const names = () => fs.readdirSync(folder).sort();

beforeEach(() => {
  folder = fs.mkdtempSync(path.join(tmpdir(), "reconcile backups "));
  disk.room = Infinity;
  disk.used = () =>
    names().reduce((sum, name) => sum + fs.statSync(path.join(folder, name)).size, 0);
  vi.useFakeTimers({ toFake: ["Date"], now: new Date(2030, 0, 10, 9) });
});
afterEach(() => {
  vi.useRealTimers();
  fs.rmSync(folder, { recursive: true, force: true });
});

async function expectWhole(file: string): Promise<void> {
  const { contents } = await decode(fs.createReadStream(file));
  for await (const line of contents) void line;
}

onEachDatabase("scheduled backups", (databases, provider) => {
  async function site(settings: Record<string, string> = {}) {
    const db = await databases.fresh();
    await db.user.create({ data: { email: "ada@example.org", name: "Ada" } });
    const env = readEnvironment({
      DATABASE_URL: databases.target().url,
      BACKUP_DIR: folder,
      BACKUP_KEEP: "2",
      ...(provider === "postgresql" && { BACKUP_SCHEDULE: "0 3 * * *" }),
      ...settings,
    });
    const count = (action: string) => db.auditEntry.count({ where: { action } });
    return { db, env, count, notice: async () => (await readBackupStatus(db, env)).notice };
  }

  it("catch up as the site starts, and are next due at 03:00 in the server's time zone", async () => {
    const { db, env, count, notice } = await site();
    expect(await notice()).toBe("none");

    const stop = scheduleBackups(db, env);
    await expect.poll(() => count("backup")).toBe(1);
    await stop();
    expect(await notice()).toBeUndefined();

    vi.setSystemTime(new Date(2030, 0, 11, 2, 59, 59));
    await backUpIfDue(db, env);
    expect(names()).toHaveLength(1);
    advance(1000);
    await backUpIfDue(db, env);
    expect(names()).toHaveLength(2);

    advance(25 * hourMs);
    expect(await notice()).toBe("overdue");
  });

  it("are made by one of several processes, and by another if that one is killed", async () => {
    const { db, env, count } = await site();
    await Promise.all([1, 2, 3].map(() => backUpIfDue(db, env)));
    expect(await count("backup")).toBe(1);

    // A process that is killed leaves its claim and an unfinished file.
    const [made = ""] = names();
    const left = path.join(folder, `${made}.1-1.unfinished`);
    fs.renameSync(path.join(folder, made), left);
    fs.utimesSync(left, new Date(), new Date());
    await backUpIfDue(db, env);
    expect(names()).toEqual([path.basename(left)]);

    advance(10 * 60_000);
    await backUpIfDue(db, env);
    expect(names()).toEqual([backupName("scheduled")]);
  });

  it("are the host's job with PostgreSQL, and can be turned off", async () => {
    const { db, env, notice } = await site({ BACKUP_SCHEDULE: provider === "sqlite" ? "off" : "" });
    await backUpIfDue(db, env);

    expect(names()).toEqual([]);
    expect(await notice()).toBe(provider === "sqlite" ? "none" : "postgresql");
  });

  it("of a site that has lost its data do not replace the earlier ones", async () => {
    const { db, env } = await site({ BACKUP_KEEP: "1" });
    await backUpIfDue(db, env);
    const before = names();

    await db.user.deleteMany();
    advance(24 * hourMs);
    await backUpIfDue(db, env);
    expect(names()).toEqual(before);
  });

  it("of lost data outlast the backups of new accounts, and the host is told", async () => {
    const { db, env } = await site();
    const nextNight = () => {
      advance(24 * hourMs);
      return backUpIfDue(db, env);
    };
    await nextNight();
    await nextNight();
    const lost = names();

    // The keys are in the environment, so they survive.
    await db.user.deleteMany();
    await db.user.create({ data: { email: "ada@example.org", name: "Ada" } });
    for (let night = 0; night < 3; night += 1) await nextNight();
    expect(names().slice(0, 2)).toEqual(lost);
    expect(names()).toHaveLength(4);
    expect((await readBackupStatus(db, env)).foreign).toEqual(lost.toReversed());

    disk.room = 0.6 * disk.used();
    await expect(nextNight()).rejects.toMatchObject({ code: "backup-no-room" });
    expect(names().slice(0, 2)).toEqual(lost);
  });

  it("are replaced if they have no account, or one that the site still has", async () => {
    const { db, env } = await site({ BACKUP_KEEP: "1" });
    const signUp = (name: string) =>
      db.user.create({ data: { email: `${name}@example.org`, name } });
    const steps = [
      () => db.user.deleteMany(),
      () => signUp("bo"),
      () => signUp("cy"),
      () => db.user.deleteMany({ where: { name: "bo" } }),
    ];

    for (const step of steps) {
      await step();
      advance(24 * hourMs);
      await backUpIfDue(db, env);
      expect(names()).toEqual([backupName("scheduled")]);
    }
  });

  it("of an earlier release stay if they are older than every account", async () => {
    const { db, env } = await site({ BACKUP_KEEP: "1" });
    const earlier = path.join(folder, backupName("scheduled", new Date(2029, 0)));
    fs.copyFileSync(path.join(root, "tests", "ops", "v1.6", "sqlite.backup"), earlier);
    await db.user.updateMany({ data: { createdAt: new Date() } });
    await addBackup(env, "scheduled");
    expect(names()).toHaveLength(2);

    await db.user.updateMany({ data: { createdAt: new Date(2000, 0) } });
    await addBackup(env, "scheduled");
    expect(names()).toEqual([backupName("scheduled")]);
  });

  if (provider === "postgresql") return;

  it("leave nothing behind when the site stops, and are made at its next start", async () => {
    const { db, env, count } = await site();
    await scheduleBackups(db, env)();
    expect([names(), await count("backup-failed")]).toEqual([[], 0]);

    await backUpIfDue(db, env);
    expect(names()).toHaveLength(1);
  });

  it("make room from older ones, and fail rather than delete the last or fill the disk", async () => {
    const { db, env, notice } = await site({ BACKUP_KEEP: "7" });
    const nextNight = () => {
      advance(24 * hourMs);
      return backUpIfDue(db, env);
    };
    await nextNight();
    const size = disk.used();

    disk.room = 2.9 * size;
    await nextNight();
    const kept = names().slice(1);
    await nextNight();
    expect(names()).toEqual([...kept, backupName("scheduled")]);

    disk.room = 1.5 * size;
    const last = backupName("scheduled");
    await expect(nextNight()).rejects.toMatchObject({ code: "backup-no-room" });
    expect(names()).toContain(last);
    expect(await notice()).toBe("failed");
  });

  it("take the place of the copy from before a migration", async () => {
    const { db, env } = await site();
    await db.$executeRawUnsafe(`VACUUM INTO '${path.join(folder, "copy")}'`);

    await expectWhole(await replaceCopyWithBackup(env, path.join(folder, "copy")));
    expect(names()).toEqual([backupName("before-update")]);
  });

  it("go to another disk while the database's is full", async () => {
    const { db, env } = await site();
    fillDisk();
    await backUpIfDue(db, env);

    expect(names()).toEqual([backupName("scheduled")]);
  });

  it("stay whole and bounded, and spare people's files, whatever happens in between", async () => {
    const { db, env } = await site();
    const step = fc.record({
      hours: fc.constantFrom(0.01, 1, 24, 100, -30),
      room: fc.constantFrom(Infinity, Infinity, 20_000, 8_000, 0),
      kind: fc.constantFrom("scheduled", "before-update", "reconcile", "copy" as const),
    });
    const isAutomatic = (name: string) => /^(scheduled|before-update)-\d/.test(name);

    async function act(kind: "scheduled" | "before-update" | "reconcile" | "copy") {
      if (kind === "scheduled") return backUpIfDue(db, env);
      if (kind !== "copy") return addBackup(env, kind);
      const [newest] = listBackups(folder);
      if (newest) fs.cpSync(newest.path, path.join(folder, `scheduled-mine-${Date.now()}.backup`));
    }

    const walk = fc.property(fc.array(step, { minLength: 12, maxLength: 12 }), async (steps) => {
      for (const name of names()) fs.rmSync(path.join(folder, name));
      for (const { hours, room, kind } of steps) {
        advance(hours * hourMs + 1000);
        disk.room = room;
        const before = names();
        const usedBefore = disk.used();

        await act(kind).catch((error) => expect(error).toMatchObject({ code: "backup-no-room" }));

        const after = names();
        expect(after).toEqual(expect.arrayContaining(before.filter((name) => !isAutomatic(name))));
        if (before.some(isAutomatic)) expect(after.some(isAutomatic)).toBe(true);
        for (const each of ["scheduled", "before-update"])
          expect(after.filter((name) => name.startsWith(`${each}-2`)).length).toBeLessThan(3);
        if (kind === "scheduled" || kind === "before-update")
          expect(disk.used()).toBeLessThanOrEqual(Math.max(room, usedBefore));
      }
      for (const name of names()) await expectWhole(path.join(folder, name));
    });
    await fc.assert(walk, walkRuns(3));
  });
});
