/**
 * What it costs to queue and to claim a submission, on an empty site and on a crowded one.
 *
 *     npx tsx bench/queue.ts [stored=500000] [waiting=1000] [sqlite|postgresql]
 */
import { viewerOf } from "@/lib/auth/viewer";
import { claimSubmission } from "@/lib/progress/claim";
import { type Dispatcher, embeddedDispatcher, pgBossDispatcher } from "@/lib/progress/dispatch";
import { nextTurn, readQueueOrder } from "@/lib/progress/queue-order";
import { submit } from "@/lib/progress/submissions";
import { lab } from "@/lib/progress/testing";
import { onEachSite, type Site, sizes } from "./hosting/site";
import { printTable, quantile, type Row } from "./table";

const [stored = 500_000, waiting = 1000] = sizes;

await onEachSite(10, measure);
await onEachSite(
  waiting,
  async (site) => {
    // Without files and reports: the queue never reads them, and writing them takes minutes.
    await site.db.$executeRaw`
    WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 50)
    INSERT INTO "Submission" ("id", "userId", "lab", "labVersion", "files", "filesHash", "seed", "status")
    SELECT "id" || '-' || i, "id", 'old', 'old', '{}', 'hash-' || i, 1, 'done' FROM "User" CROSS JOIN n`;
    await measure(site);
  },
  { accounts: stored / 50, submissions: 0 },
);

async function measure({ db, target, people }: Site): Promise<void> {
  // Statistics from a quiet hour, when nothing was waiting, are the hard case for the planner.
  if (target.provider === "postgresql") await db.$executeRawUnsafe("ANALYZE");
  console.log(`${await db.submission.count()} stored, ${people.length} waiting (fastest · p50)`);
  for (const user of await db.user.findMany({ take: people.length }))
    await submit(db, viewerOf(user), lab, { files: { "queue.ts": "// waiting" } });
  const rows: Row[] = [];
  async function time(what: string, act: () => Promise<unknown>, undo?: () => Promise<void>) {
    const times: number[] = [];
    for (let round = 0; round < 50; round += 1) {
      const begun = performance.now();
      if (!(await act())) throw new Error(`${what} found nothing.`);
      times.push(performance.now() - begun);
      await undo?.();
    }
    rows.push({
      what,
      figure: [Math.min(...times), quantile(times, 0.5)]
        .map((ms) => `${ms.toFixed(1)} ms`)
        .join(" · "),
    });
  }
  async function timeClaims(name: string, dispatcher: Dispatcher, fastOnly = false) {
    await time(
      `claim, ${name}`,
      () =>
        dispatcher.take((id) =>
          claimSubmission(db, "bench", 60_000, new Date(), 1, { id, fastOnly }),
        ),
      async () => {
        const data = { status: "queued", leaseUntil: null };
        const [row] = await db.submission.updateManyAndReturn({
          where: { status: "running" },
          data,
        });
        await dispatcher.offer(row?.id);
      },
    );
    await dispatcher.close();
  }
  await time("find a turn", () => db.$sql.transaction((tx) => nextTurn(tx, "person-0")));
  await time("read all places in line", () => readQueueOrder(db));
  await timeClaims("embedded", embeddedDispatcher);
  await timeClaims("embedded, slow lane full", embeddedDispatcher, true);
  if (target.provider === "postgresql")
    await timeClaims("pg-boss", await pgBossDispatcher(db, target.url));
  printTable(rows);
}
