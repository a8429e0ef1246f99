/**
 * A class at work on the built site (load/term.ts). Its students send a browser's requests for a visit of ten minutes
 * (load/visit.ts), and submit once a minute, spread over all labs. Prints how long they wait, what it costs the
 * server, and whether everything that was acknowledged is there afterwards.
 *
 *     npm run bench -- load [students=1000] [seconds=60] [at-once|open-lab|ten-minutes] [crowded] [brief] [sqlite|postgresql] [lab...] [path/to/checkout]
 *
 * - `at-once`: everybody submits once, at the same moment, and the run ends with the last verdict. The graders
 *   are never idle meanwhile, so this also gives the capacity in submissions a minute.
 * - `open-lab`: everybody opens the lab that is due, at the same moment, on one web process. They do so first with
 *   empty caches, and then again. Meanwhile, 20 more students save every second.
 * - `ten-minutes`: the web process's processor time for one visit with one submission, from an empty cache. Up to 40
 *   of the students make the visit without its pauses, and the first quarter of them only warms the server up.
 * - `crowded`: with ten times the course, and 10,000 accounts with 50 submissions each.
 * - `brief`: stops when the time is up, without waiting for the remaining verdicts.
 * - `lab`: spreads the students over these labs only.
 * - `checkout`: first measures that built checkout, with its own students, and prints the ratios.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { lab, onEachSite, root, sizes } from "@/bench/hosting/site";
import { pagesAlone, savesAlone } from "@/bench/load/alone";
import { openAtOnce, submitAtOnce, work } from "@/bench/load/day";
import { closeConnections } from "@/bench/load/http";
import { allLabs, inTurn, labCode, type LabCode } from "@/bench/load/labs";
import { multiplyCourse } from "@/bench/load/large-course";
import type { Crowd, Person } from "@/bench/load/people";
import { Results } from "@/bench/load/results";
import { Student } from "@/bench/load/student";
import { startTerm, type Term } from "@/bench/load/term";
import { rushThroughVisit, visitSeconds } from "@/bench/load/visit";
import { labIds } from "@/lib/lab-folder/sources";
import { type Compare, sideBySide } from "./hosting/side-by-side";
import { usage } from "./load/usage";
import { printTable, quantile } from "./table";

const [students = 1000, seconds = 60] = sizes;
const words = process.argv.slice(2);
const isAboutOneProcess = words.includes("open-lab") || words.includes("ten-minutes");
const labs = await chooseLabs();
const typists = 20;

await sideBySide((compare) => {
  if (words.includes("ten-minutes")) return onEachTerm(students, measureVisit, compare);
  if (words.includes("open-lab")) return onEachTerm(students + typists, measureOpening, compare);
  return onEachTerm(students, words.includes("at-once") ? measureAtOnce : measureWork, compare);
});

async function chooseLabs(): Promise<LabCode[]> {
  const named = labIds(root).filter((id) => words.includes(id));
  if (named.length > 0) return Promise.all(named.map(labCode));
  return isAboutOneProcess ? [await labCode(lab)] : allLabs();
}

/** Measures on a new site with a class of that size, for each database. */
async function onEachTerm(
  size: number,
  measure: (term: Term, compare: Compare) => Promise<void>,
  compare: Compare,
): Promise<void> {
  const settings = { ...(isAboutOneProcess && { WEB_PROCESSES: "1" }) };
  const run = (env: Record<string, string>, crowd?: Crowd): Promise<void> =>
    onEachSite(
      size + 1,
      async (site) =>
        measure(await startTerm(site, env, root, labs), (figure) =>
          compare({ ...figure, what: `${site.provider}: ${figure.what}` }),
        ),
      crowd,
    );
  if (!words.includes("crowded")) return run(settings);

  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-course-"));
  try {
    multiplyCourse(root, folder, 10);
    await run({ ...settings, RECONCILE_ROOT: folder }, { accounts: 10_000, submissions: 50 });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measureVisit(term: Term, compare: Compare): Promise<void> {
  const visit = async (people: readonly Person[]): Promise<Results> => {
    const results = new Results();
    const waiting = people.map((person, n) => new Student(term, person, inTurn(labs, n), results));
    // With a few students at a time, the server has work while one of them waits for a verdict.
    const visitInTurn = async (): Promise<void> => {
      for (let student = waiting.shift(); student; student = waiting.shift()) {
        await rushThroughVisit(student);
        await student.checkDraft();
      }
    };
    await Promise.all(Array.from({ length: 3 }, visitInTurn));
    return results;
  };

  const visitors = term.students.slice(0, 40);
  await visit(visitors.splice(0, visitors.length / 4));
  const before = usage(term.server.pid).processorMs;
  const results = await visit(visitors);
  const ms = (usage(term.server.pid).processorMs - before) / visitors.length;
  closeConnections();

  console.log(`${visitors.length} visits in a class of ${students}: ${root}`);
  printTable([
    ...results.rows(),
    { what: "requests in a visit", figure: (results.requests / visitors.length).toFixed(0) },
    {
      what: "students who keep one web process fully busy",
      figure: ((visitSeconds * 1000) / ms).toFixed(0),
    },
  ]);
  compare({ what: "web process's processor time for a visit", value: ms, unit: "ms" });
}

async function measureOpening(term: Term, compare: Compare): Promise<void> {
  const caches = term.students.map(() => new Set<string>());
  const enter = (results: Results): Student[] =>
    term.students.map(
      (person, n) => new Student(term, person, inTurn(labs, n), results, caches[n]),
    );
  // The typists came earlier, so the server is warm.
  for (const typist of enter(new Results()).slice(students)) await typist.openLab();

  for (const cache of ["empty", "full"]) {
    const results = new Results();
    const opening = enter(results);
    const typing = opening.splice(students);
    await Promise.all(typing.map((typist) => typist.poll()));

    const before = usage(term.server.pid).processorMs;
    const waits = await openAtOnce(opening, typing);
    const webMs = usage(term.server.pid).processorMs - before;

    console.log(`${students} students with ${cache} caches open a lab at once: ${root}`);
    printTable(results.rows());
    const times = {
      "half of the students have the lab after": quantile(waits, 0.5),
      "the last student has it after": quantile(waits, 1),
      "a save meanwhile, p95": quantile(results.times.save, 0.95),
      "web process's processor time": webMs,
    };
    for (const [what, value] of Object.entries(times))
      compare({ what: `${cache} caches: ${what}`, value, unit: "ms" });
  }
}

async function measureAtOnce(term: Term, compare: Compare): Promise<void> {
  const results = await submitAtOnce(term, term.students, labs);
  const { verdict } = results.times;
  const lastMs = quantile(verdict, 1);
  console.log(`${students} students on ${labs.length} labs submit at once: ${root}`);
  printTable([
    ...results.rows(),
    {
      what: "submissions graded a minute",
      figure: ((verdict.length * 60_000) / lastMs).toFixed(0),
    },
  ]);
  compare({ what: "the last student waits", value: lastMs / 1000, unit: "s" });
}

async function measureWork(term: Term, compare: Compare): Promise<void> {
  const { url, pid } = term.server;
  const alone = {
    page: await pagesAlone(url),
    save: await savesAlone(url, term.instructor, await labCode(lab)),
  };
  const memory: number[] = [];
  const watch = setInterval(() => memory.push(usage(pid).megabytes), seconds * 200);
  const before = { server: usage(pid).processorMs, own: process.cpuUsage(), at: performance.now() };
  const results = await work(term, term.students, labs, seconds, {
    brief: words.includes("brief"),
  });
  clearInterval(watch);
  const webMs = usage(pid).processorMs - before.server;
  const share = (ms: number) => `${((100 * ms) / (performance.now() - before.at)).toFixed(0)} %`;
  const own = process.cpuUsage(before.own);
  console.log(`${students} students on ${labs.length} labs, ${seconds} s: ${root}`);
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
      what: "of one core: web process · this program",
      figure: `${share(webMs)} · ${share((own.user + own.system) / 1000)}`,
    },
  ]);
  compare({ what: "web process's memory, at most", value: Math.max(...memory), unit: "MB" });
  compare({ what: "its processor time per request", value: webMs / results.requests, unit: "ms" });
  compare({ what: "a save, p95", value: quantile(results.times.save, 0.95), unit: "ms" });
}

function fifths(times: readonly number[]): number[][] {
  const size = times.length / 5;
  return Array.from({ length: 5 }, (_, n) => times.slice(n * size, (n + 1) * size));
}
