import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { Readable, Writable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { gunzipSync, gzipSync } from "node:zlib";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { backup } from "@/lib/db/backup";
import { decode, encode } from "@/lib/db/backup-file";
import { type DatabaseTarget, openDatabase } from "@/lib/db/client";
import { holdDatabase } from "@/lib/db/lock";
import { migrate } from "@/lib/db/migrate";
import { explainRefusal } from "@/lib/db/outage";
import { finishRestore, restore } from "@/lib/db/restore";
import { claimSubmission } from "@/lib/progress/claim";
import { mergeDailyReviews, dailyReviewRows } from "@/lib/progress/daily-reviews";
import { recordGrade } from "@/lib/progress/record";
import { getSubmission, submit } from "@/lib/progress/submissions";
import { gradeKey, lab, person, reportOf } from "@/lib/progress/testing";
import { onEachDatabase, root } from "../helpers/databases";
import { postgresBinaries, postgresSuffix, startPostgres } from "../helpers/postgres";

// Whole databases are written and read, also on a busy machine.
vi.setConfig({ testTimeout: 120_000 });

const secrets = { session: "s".repeat(40), grade: gradeKey };
const others = { session: "o".repeat(40), grade: "p".repeat(40) };

let dataDir: string;
beforeEach(() => {
  dataDir = mkdtempSync(path.join(tmpdir(), "reconcile data "));
  writeFileSync(path.join(dataDir, "secrets.json"), JSON.stringify(others));
});
afterEach(() => rmSync(dataDir, { recursive: true, force: true }));

async function taken(target: DatabaseTarget): Promise<Buffer> {
  const chunks: Buffer[] = [];
  await backup(
    root,
    target,
    { product: "1.2.3", secrets },
    new Writable({
      write: (chunk: Buffer, _encoding, done) => {
        chunks.push(chunk);
        done();
      },
    }),
  );
  return Buffer.concat(chunks);
}

const restored = (target: DatabaseTarget, file: Buffer) =>
  restore(root, target, dataDir, Readable.from([file]));
const keys = () => JSON.parse(readFileSync(path.join(dataDir, "secrets.json"), "utf8")) as unknown;

/** Everything in a database, as Prisma gives it. */
async function everything(target: DatabaseTarget) {
  const db = openDatabase(target);
  try {
    const users = await db.user.findMany({
      orderBy: { id: "asc" },
      include: {
        accounts: true,
        drafts: true,
        revisions: true,
        lessons: true,
        answers: true,
        stages: true,
        submissions: { include: { grade: true } },
        passes: true,
        referenceViews: true,
        bugDraws: true,
        helpRequests: true,
        classNotes: true,
        memberships: {
          include: {
            class: { include: { assignments: true, exams: { include: { tasks: true } } } },
            comments: true,
            adjustments: true,
            keptAssignments: true,
            draws: { include: { runs: { include: { finalReplay: true } } } },
            sittings: true,
          },
        },
      },
    });
    return await Promise.all(
      users.map(async (user) => ({ ...user, reviews: await dailyReviewRows(db, user) })),
    );
  } finally {
    await db.$disconnect();
  }
}

/** A site with a person who passed a lab, and some more than are read at a time. */
async function filled(target: DatabaseTarget) {
  const db = openDatabase(target);
  const viewer = await person(db);
  await db.draft.create({
    data: {
      userId: viewer.id,
      lab: "queue",
      revision: 3,
      files: JSON.stringify({ "queue.ts": "// 调和 \u2028 \ud83d\ude00 'quoted' \\ \n" }),
      filesHash: "h",
      device: "d",
      updatedAt: new Date(1_700_000_000_123),
    },
  });

  await db.stageProgress.create({
    data: { userId: viewer.id, lab: "queue", stage: "later", doneAt: new Date(1_700_000_000_456) },
  });
  await db.workItem.create({
    data: {
      userId: viewer.id,
      key: "file/调和.yaml",
      checksum: 2 ** 31 - 1,
      bytes: 90,
      savedAt: new Date(1_700_000_000_654),
      lineage: '{"page":1}',
      text: JSON.stringify("a\0b"),
    },
  });
  const answers = [{ at: 1_700_000_000_789, result: "right" } as const];
  await mergeDailyReviews(db.$sql, viewer.id, [{ item: "raft/q", answers }], new Date(900));

  await db.user.createMany({
    data: Array.from({ length: 120 }, (_, n) => ({
      email: `many-${n}@example.org`,
      name: `${n}`,
      ...(n % 2 ? { emailVerified: new Date(n) } : {}),
    })),
  });

  const { id } = await submit(db, viewer, lab, { files: { "queue.ts": "// mine" } });
  const job = await claimSubmission(db, "elsewhere/1/a/0", 60_000);
  if (!job) throw new Error("nothing to grade");
  await recordGrade(db, gradeKey, job, reportOf(job));
  await db.referenceView.create({ data: { userId: viewer.id, lab: "queue" } });
  await db.bugDraw.create({ data: { userId: viewer.id, lab: "queue", bug: "2" } });

  const member = await db.classMember.create({
    data: {
      name: "张伟",
      user: { connect: { id: viewer.id } },
      class: {
        create: {
          name: "云原生",
          timeZone: "Asia/Shanghai",
          code: "ABCD2345",
          categories: '[{"name":"实验","weight":100,"kinds":["lab"]}]',
          assignments: {
            create: {
              id: "homework",
              item: "lab:queue",
              points: 10,
              dueAt: new Date(5000),
              partialCredit: true,
            },
          },
        },
      },
      comments: {
        create: { submissionId: id, authorId: viewer.id, file: "queue.ts", line: 1, text: "好" },
      },
    },
  });
  await db.adjustment.create({
    data: {
      assignmentId: "homework",
      memberId: member.id,
      hundredths: 750,
      marks: '[{"name":"讲解","points":10,"score":7.5}]',
      reason: "病假",
      authorId: viewer.id,
    },
  });
  const score = { memberId: member.id, item: "lab:queue", title: "{}", before: "", after: "5/10" };
  await db.classChange.create({
    data: {
      classId: member.classId,
      kind: "regrade",
      scores: { create: score },
      match: { create: { record: "{}" } },
      awaitedGrades: { create: { submissionId: id } },
    },
  });
  const inClass = { classId: member.classId, lab: "queue" };
  await db.helpRequest.create({ data: { ...inClass, userId: viewer.id, seed: 1, files: "{}" } });
  await db.classNote.create({ data: { ...inClass, authorId: viewer.id, text: "提示" } });
  await db.replacedGrade.create({ data: { classId: member.classId, submissionId: id } });
  await db.keptWork.create({ data: { id: "kept", memberId: member.id, work: "{}" } });
  await db.keptAssignment.create({ data: { assignmentId: "homework", memberId: member.id } });
  const run = { key: "first", recording: "{}", sources: "{}", inputsInTime: 0, submissionId: id };
  await db.draw.create({
    data: {
      assignmentId: "homework",
      memberId: member.id,
      source: "outage",
      seed: 999_999_999,
      causes: "selector",
      parameters: "{}",
      judging: '{"goals":[]}',
      runs: {
        create: {
          ...run,
          receivedAt: new Date(4000),
          playedAt: new Date(3000),
          finalReplay: { create: { submissionId: id } },
        },
      },
    },
  });
  const task = { id: "task", position: 0, kind: "mission", points: 5, pool: '["outage"]' };
  await db.exam.create({
    data: { classId: member.classId, title: "期中", roomSecret: "s", tasks: { create: task } },
  });
  const draw = { taskId: task.id, source: "outage", seed: 7, causes: "", parameters: "{}" };
  await db.examSitting.create({
    data: {
      assignmentId: "homework",
      memberId: member.id,
      round: 0,
      startedAt: new Date(2000),
      reviewedAt: new Date(3000),
      draws: {
        create: { ...draw, assignmentId: "homework", memberId: member.id, hundredths: 250 },
      },
    },
  });
  await db.$disconnect();
  return { viewer, id };
}

onEachDatabase("a backup", (databases) => {
  it("brings back accounts, drafts, submissions and passes that still verify, and keeps what was there", async () => {
    await (await databases.fresh()).$disconnect();
    const target = databases.target();
    const { viewer, id } = await filled(target);
    const before = await everything(target);
    const file = await taken(target);
    const db = openDatabase(target);
    await db.user.deleteMany();
    await person(db);
    await db.$disconnect();

    const { header, before: kept } = await restored(target, file);
    expect(header).toMatchObject({ product: "1.2.3" });
    expect(kept).toMatch(/before.restore/);
    expect(await everything(target)).toEqual(before);
    expect(keys()).toEqual(secrets);
    const again = openDatabase(target);
    expect(await getSubmission(again, viewer, gradeKey, id)).toMatchObject({
      verdict: "passed",
      genuine: true,
    });
    await again.$disconnect();
    // The next start finds its own history and goes on from there.
    expect((await migrate(root, target)).applied).toEqual([]);
  });

  it("changes nothing while the site runs, or when the file cannot be used, and says why", async () => {
    const db = await databases.fresh();
    const target = databases.target();
    await person(db);
    const release = await holdDatabase(target);
    await db.user.count();
    const file = await taken(target);
    await expect(restored(target, file)).rejects.toThrow(/site is running. Stop it/);
    await db.$disconnect();
    await release();
    const before = await everything(target);
    const lines = gunzipSync(file).toString();
    const changed = (from: string | RegExp, to: string) => gzipSync(lines.replace(from, to));
    const { header } = await decode(Readable.from([file]));
    // A number in a text column comes back as text.
    const converted = encode(
      header,
      Readable.from([{ table: "Upkeep", columns: { task: "text" } }, { rows: [[1]] }]),
    );
    const cases: [Buffer, RegExp][] = [
      [await buffer(converted), /Upkeep would not be the same/],
      [Buffer.alloc(0), /is empty/],
      [gzipSync(""), /is empty/],
      [file.subarray(0, file.length - 20), /cut off/],
      [gzipSync(lines.slice(0, -200)), /cut off/],
      [changed("@example.org", "@example.com"), /damaged/],
      // Windows PowerShell's >, PowerShell 7.3's >, Out-File -Encoding utf8, and a pipe into a program.
      [Buffer.from(`\ufeff${file.toString("latin1")}`, "utf16le"), /UTF-16.*PowerShell/],
      [Buffer.from(file.toString()), /PowerShell before 7.4/],
      [Buffer.from(`\ufeff${file.toString("latin1")}`), /PowerShell before 7.4/],
      [Buffer.from(file.map((byte) => (byte > 127 ? 63 : byte))), /PowerShell before 7.4/],
      [gzipSync('{"name":"another"}\n'), /not a backup of Reconcile/],
      [Buffer.from("PK\u0003\u0004 and so on"), /not a backup of Reconcile/],
      [Buffer.from("SQLite format 3\0…"), /copy it over the database/],
      [changed('"version":1', '"version":2'), /newer version of Reconcile \(1\.2\.3/],
      [changed(/"migrations":\[/, '"migrations":["29990101000000_later",'), /newer version/],
    ];
    for (const [broken, message] of cases)
      await expect(restored(target, broken)).rejects.toThrow(message);
    expect(await everything(target)).toEqual(before);
    expect(keys()).toEqual(others);
    // Packed twice, or unpacked on the way, it is whole.
    await restored(target, gzipSync(file));
    await restored(target, Buffer.from(lines));
    const banner = "\n> reconcile@0.1.0 backup\n> node scripts/data.mjs backup -\n\n";
    expect((await decode(Readable.from([Buffer.from(banner), file]))).header).toEqual(header);
    expect(await everything(target)).toEqual(before);
  });
});

describe("a restoration on SQLite", () => {
  it("that was killed is taken back before the change, and brought to its end after it", async () => {
    const target: DatabaseTarget = {
      provider: "sqlite",
      url: `file:${path.join(dataDir, "reconcile.db")}`,
    };
    await migrate(root, target);
    const pending = () =>
      writeFileSync(
        path.join(dataDir, "secrets.json.restoring"),
        JSON.stringify({ id: "1", secrets }),
      );
    pending();
    writeFileSync(path.join(dataDir, "reconcile.db.restoring"), "half");
    await finishRestore(target, dataDir);
    expect(keys()).toEqual(others);
    pending();
    await finishRestore(target, dataDir);
    expect(keys()).toEqual(secrets);
    expect(readdirSync(dataDir).filter((name) => name.endsWith(".restoring"))).toEqual([]);
  });

  it("keeps a copy of the earlier keys only if it changes them", async () => {
    const target: DatabaseTarget = {
      provider: "sqlite",
      url: `file:${path.join(dataDir, "reconcile.db")}`,
    };
    await migrate(root, target);
    const file = await taken(target);
    await restored(target, file);
    await restored(target, file);

    const copies = readdirSync(dataDir)
      .filter((name) => name.startsWith("secrets.json.before-restore"))
      .map((name) => readFileSync(path.join(dataDir, name), "utf8"));
    expect(copies).toEqual([JSON.stringify(others)]);
  });
});

describe.skipIf(!postgresBinaries())(`a backup of SQLite${postgresSuffix}`, () => {
  it("moves a site to PostgreSQL, and back", async () => {
    const server = await startPostgres();
    try {
      const from: DatabaseTarget = {
        provider: "sqlite",
        url: `file:${path.join(dataDir, "reconcile.db")}`,
      };
      const to: DatabaseTarget = { provider: "postgresql", url: server.createDatabase("moved") };
      await migrate(root, from);
      await filled(from);
      const before = await everything(from);
      const misspelled = { ...to, url: `${to.url}x` };
      expect(await restored(misspelled, await taken(from)).catch(explainRefusal)).toMatch(
        /database "movedx" does not exist.\nCreate the database/,
      );
      const { tables } = await restored(to, await taken(from));
      expect(tables.get("User")?.rows).toBe(121);
      expect(await everything(to)).toEqual(before);
      expect((await migrate(root, to)).applied).toEqual([]);
      const back = await restored(from, await taken(to));
      for (const [name, { checksum }] of tables)
        expect(back.tables.get(name)?.checksum).toBe(checksum);
      expect(await everything(from)).toEqual(before);
    } finally {
      await server.stop();
    }
  });
});
