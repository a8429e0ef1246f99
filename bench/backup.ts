/**
 * A backup beside a class at work: `backup [students=300] [seconds=10]`. The class works for that
 * long alone, and then while an admin has the site make a backup, as its schedule does every night.
 * The floor is the time that gzip takes for the database's file. It needs Linux and a build.
 */
import { setMaxListeners } from "node:events";
import { createReadStream, createWriteStream, statSync } from "node:fs";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { setTimeout } from "node:timers/promises";
import { createGzip } from "node:zlib";
import { lab, onEachSite, root, sizes } from "./hosting/site";
import { followVisits } from "./load/day";
import { closeConnections } from "./load/http";
import { labCode } from "./load/labs";
import { Results } from "./load/results";
import { Student } from "./load/student";
import { askerFor, startTerm } from "./load/term";
import { usage } from "./load/usage";
import { printTable, quantile } from "./table";

const [students = 300, seconds = 10] = sizes;
const code = await labCode(lab);
// The floor needs the database's file.
process.argv.push("sqlite");

await onEachSite(students + 1, async (site) => {
  const term = await startTerm(site, { WEB_PROCESSES: "1" }, root, [code]);
  await site.db.user.update({ where: { id: term.instructor.id }, data: { role: "admin" } });
  const results = new Results();
  const atWork = term.students.map((person) => new Student(term, person, code, results));
  const end = new AbortController();
  setMaxListeners(Infinity, end.signal);
  const working = followVisits(atWork, end.signal);

  async function time(act: () => Promise<unknown>) {
    const earlierSaves = results.times.save.length;
    const begun = performance.now();
    await act();
    const saves = results.times.save.slice(earlierSaves);
    return {
      ms: performance.now() - begun,
      saves: `${[0.5, 0.95].map((q) => quantile(saves, q).toFixed(0)).join(" / ")} ms`,
      megabytes: usage(term.server.pid).megabytes,
    };
  }

  const file = path.join(site.dataDir, "reconcile.db");
  const alone = await time(() => setTimeout(seconds * 1000));
  const backup = await time(() => askerFor(term.url, term.instructor)("/api/admin/backups", {}));
  const floor = await time(() => gzipFile(file));
  end.abort();
  await working;
  closeConnections();

  const ratio = (backup.ms / floor.ms).toFixed(2);
  printTable([
    ...results.rows(),
    {
      what: `a backup of ${(statSync(file).size / 1e6).toFixed(0)} MB / its floor`,
      figure: `${backup.ms.toFixed(0)} ms / ${floor.ms.toFixed(0)} ms = ${ratio}`,
      goal: "≤ 2",
    },
    { what: "saves before it, p50 / p95", figure: alone.saves },
    { what: "saves during it, p50 / p95", figure: backup.saves, goal: "p95 ≤ 300 ms" },
    {
      what: "web process's memory before · after",
      figure: `${alone.megabytes} · ${backup.megabytes} MB`,
    },
  ]);
});

function gzipFile(file: string): Promise<void> {
  const chunkSize = 2 ** 20;
  const input = createReadStream(file, { highWaterMark: chunkSize });
  return pipeline(input, createGzip({ chunkSize }), createWriteStream(`${file}.gz`));
}
