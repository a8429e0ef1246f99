/**
 * Students at work on the built site: everybody reads, saves and submits, spread over all labs. Prints how long they wait, what it costs the
 * server, and whether everything that was acknowledged is there afterwards.
 *
 *     npm run bench -- load [students=1000] [seconds=60] [crowded] [sqlite|postgresql]
 *
 * `crowded`: with ten times the course, and 10,000 accounts with 50 submissions each.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { defaultGraders, lab, onEachSite, root, type Site, sizes } from "./hosting/site";
import { pagesAlone, savesAlone, work } from "./load/day";
import { allLabs, labCode } from "./load/labs";
import { multiplyCourse } from "./load/large-course";
import type { Person } from "./load/people";
import { usage } from "./load/usage";
import { printTable, quantile } from "./table";

const [students = 1000, seconds = 60] = sizes;

if (process.argv.includes("crowded")) {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-course-"));
  try {
    multiplyCourse(root, folder, 10);
    await onEachSite(students + 1, (site) => measure(site, { RECONCILE_ROOT: folder }), {
      accounts: 10_000,
      submissions: 50,
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
} else await onEachSite(students + 1, measure);

async function measure({ people, start }: Site, env: Record<string, string> = {}): Promise<void> {
  const [first, ...others] = people;
  const { url, pid } = await start({ ...defaultGraders, ...env });
  await fetch(`${url}/api/readyz`);
  const alone = {
    page: await pagesAlone(url),
    save: await savesAlone(url, first as Person, await labCode(lab)),
  };
  const labs = await allLabs();
  const memory: number[] = [];
  const watch = setInterval(() => memory.push(usage(pid).megabytes), seconds * 200);
  const before = { server: usage(pid).processorMs, own: process.cpuUsage(), at: performance.now() };
  const results = await work(url, others, labs, seconds);
  clearInterval(watch);
  const share = (ms: number) => `${((100 * ms) / (performance.now() - before.at)).toFixed(0)} %`;
  const own = process.cpuUsage(before.own);
  console.log(`${students} students on ${labs.length} labs, ${seconds} s`);
  printTable([
    ...results.rows(),
    {
      what: "one page, alone",
      figure: `${quantile(alone.page, 0.5).toFixed(1)} ms`,
      goal: "≤ 3 ms",
    },
    {
      what: "one save, alone",
      figure: `${quantile(alone.save, 0.5).toFixed(1)} ms`,
      goal: "≤ 4 ms",
    },
    {
      what: "web process's memory, after each fifth",
      figure: `${memory.slice(0, 5).join(" · ")} MB`,
      goal: "≤ 300 MB, flat",
    },
    {
      what: "of one core: web process · this program",
      figure: `${share(usage(pid).processorMs - before.server)} · ${share((own.user + own.system) / 1000)}`,
    },
  ]);
}
