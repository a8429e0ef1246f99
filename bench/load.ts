/**
 * Students at work on the built site: everybody reads, saves and submits, spread over all labs.
 * Prints how long they wait, what it costs the server, and whether everything that was acknowledged
 * is there afterwards.
 *
 *     npm run bench -- load [students=1000] [seconds=60] [at-once] [crowded] [brief] [sqlite|postgresql] [lab...] [path/to/checkout]
 *
 * - `at-once`: everybody submits once, at the same moment, and the run ends with the last verdict. The graders
 *   are never idle meanwhile, so this also gives the capacity in submissions a minute.
 * - `crowded`: with ten times the course, and 10,000 accounts with 50 submissions each.
 * - `brief`: stops when the time is up, without waiting for the remaining verdicts.
 * - `lab`: spreads the students over these labs only.
 * - `checkout`: puts the same load on that built checkout, instead of this one. It must have the same migrations.
 */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { defaultGraders, lab, onEachSite, root, type Site, sizes } from "./hosting/site";
import { pagesAlone, savesAlone, submitAtOnce, work } from "./load/day";
import { allLabs, labCode } from "./load/labs";
import { multiplyCourse } from "./load/large-course";
import type { Person } from "./load/people";
import { usage } from "./load/usage";
import { printTable, quantile } from "./table";

const [students = 1000, seconds = 60] = sizes;
const words = process.argv.slice(2);
const other = words.find((word) => existsSync(path.join(word, "scripts", "serve.mjs")));
const checkout = path.resolve(other ?? root);
const course = await allLabs();
const named = course.filter(({ id }) => words.includes(id));
const labs = named.length > 0 ? named : course;
const measure = words.includes("at-once") ? measureAtOnce : measureWork;

if (words.includes("crowded")) {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-course-"));
  try {
    multiplyCourse(checkout, folder, 10);
    await onEachSite(students + 1, (site) => measure(site, { RECONCILE_ROOT: folder }), {
      accounts: 10_000,
      submissions: 50,
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
} else await onEachSite(students + 1, measure);

async function measureAtOnce(
  { people, start }: Site,
  env: Record<string, string> = {},
): Promise<void> {
  const { url } = await start({ ...defaultGraders, ...env }, undefined, checkout);
  await fetch(`${url}/api/readyz`);
  // A site with a class at work has rendered its pages already.
  await pagesAlone(url);
  const results = await submitAtOnce(url, people.slice(0, students), labs);
  const { verdict } = results.times;
  const lastMs = quantile(verdict, 1);
  console.log(`${students} students on ${labs.length} labs submit at once: ${checkout}`);
  printTable([
    ...results.rows(),
    { what: "the last student waits", figure: `${(lastMs / 1000).toFixed(1)} s` },
    {
      what: "submissions graded a minute",
      figure: ((verdict.length * 60_000) / lastMs).toFixed(0),
    },
  ]);
}

async function measureWork(
  { people, start }: Site,
  env: Record<string, string> = {},
): Promise<void> {
  const [first, ...others] = people;
  const { url, pid } = await start({ ...defaultGraders, ...env }, undefined, checkout);
  await fetch(`${url}/api/readyz`);
  const alone = {
    page: await pagesAlone(url),
    save: await savesAlone(url, first as Person, await labCode(lab)),
  };
  const memory: number[] = [];
  const watch = setInterval(() => memory.push(usage(pid).megabytes), seconds * 200);
  const before = { server: usage(pid).processorMs, own: process.cpuUsage(), at: performance.now() };
  const results = await work(url, others, labs, seconds, { brief: words.includes("brief") });
  clearInterval(watch);
  const webMs = usage(pid).processorMs - before.server;
  const requests = Object.values(results.times).flat().length + results.waiting;
  const share = (ms: number) => `${((100 * ms) / (performance.now() - before.at)).toFixed(0)} %`;
  const own = process.cpuUsage(before.own);
  console.log(`${students} students on ${labs.length} labs, ${seconds} s: ${checkout}`);
  printTable([
    ...results.rows(),
    {
      what: "save: p95 in each fifth",
      figure: `${fifths(results.times.save)
        .map((times) => quantile(times, 0.95).toFixed(0))
        .join(" · ")} ms`,
    },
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
      what: "web process's processor time per request",
      figure: `${(webMs / requests).toFixed(2)} ms`,
    },
    {
      what: "of one core: web process · this program",
      figure: `${share(webMs)} · ${share((own.user + own.system) / 1000)}`,
    },
  ]);
}

function fifths(times: readonly number[]): number[][] {
  const size = times.length / 5;
  return Array.from({ length: 5 }, (_, n) => times.slice(n * size, (n + 1) * size));
}
