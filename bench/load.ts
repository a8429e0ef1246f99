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
 * - `checkout`: puts the same load on that built checkout, instead of this one. It must have the same migrations.
 *   `ten-minutes` measures both, and prints the ratio.
 */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { labIds } from "@/lib/lab-folder/sources";
import { lab, onEachSite, root, sizes } from "./hosting/site";
import { pagesAlone, savesAlone } from "./load/alone";
import { openAtOnce, submitAtOnce, work } from "./load/day";
import { closeConnections } from "./load/http";
import { allLabs, inTurn, labCode, type LabCode } from "./load/labs";
import { multiplyCourse } from "./load/large-course";
import type { Crowd, Person } from "./load/people";
import { Results } from "./load/results";
import { Student } from "./load/student";
import { startTerm, type Term } from "./load/term";
import { usage } from "./load/usage";
import { rushThroughVisit, visitSeconds } from "./load/visit";
import { printTable, quantile } from "./table";

const [students = 1000, seconds = 60] = sizes;
const words = process.argv.slice(2);
const other = words.find((word) => existsSync(path.join(word, "scripts", "serve.mjs")));
const checkout = path.resolve(other ?? root);
const isAboutOneProcess = words.includes("open-lab") || words.includes("ten-minutes");
const labs = await chooseLabs();
const typists = 20;

if (words.includes("ten-minutes")) await compareVisits();
else if (words.includes("open-lab")) await onEachTerm(checkout, students + typists, measureOpening);
else await onEachTerm(checkout, students, words.includes("at-once") ? measureAtOnce : measureWork);

async function chooseLabs(): Promise<LabCode[]> {
  const named = labIds(root).filter((id) => words.includes(id));
  if (named.length > 0) return Promise.all(named.map(labCode));
  return isAboutOneProcess ? [await labCode(lab)] : allLabs();
}

/** Measures on a new site of `measured`, with a class of that size, for each database. */
async function onEachTerm(
  measured: string,
  size: number,
  measure: (term: Term, provider: string) => Promise<void>,
): Promise<void> {
  const settings = { ...(isAboutOneProcess && { WEB_PROCESSES: "1" }) };
  const run = (env: Record<string, string>, crowd?: Crowd): Promise<void> =>
    onEachSite(
      size + 1,
      async (site) => measure(await startTerm(site, env, measured, labs), site.provider),
      crowd,
    );
  if (!words.includes("crowded")) return run(settings);

  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-course-"));
  try {
    multiplyCourse(measured, folder, 10);
    await run({ ...settings, RECONCILE_ROOT: folder }, { accounts: 10_000, submissions: 50 });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function compareVisits(): Promise<void> {
  const otherMs = new Map<string, number>();
  if (other) {
    await onEachTerm(checkout, students, async (term, provider) => {
      otherMs.set(provider, await measureVisit(term, checkout));
    });
  }

  await onEachTerm(root, students, async (term, provider) => {
    const ms = await measureVisit(term, root);
    const before = otherMs.get(provider);
    if (before) console.log(`Ratio to ${checkout}: ${(ms / before).toFixed(2)}`);
  });
}

/** Returns the web process's processor time for one visit, in ms. */
async function measureVisit(term: Term, measured: string): Promise<number> {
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

  console.log(`${visitors.length} visits in a class of ${students}: ${measured}`);
  printTable([
    ...results.rows(),
    { what: "requests in a visit", figure: (results.requests / visitors.length).toFixed(0) },
    { what: "web process's processor time for a visit", figure: `${ms.toFixed(0)} ms` },
    {
      what: "students who keep one web process fully busy",
      figure: ((visitSeconds * 1000) / ms).toFixed(0),
    },
  ]);
  return ms;
}

async function measureOpening(term: Term): Promise<void> {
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

    const inSeconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
    console.log(`${students} students with ${cache} caches open a lab at once: ${checkout}`);
    printTable([
      ...results.rows(),
      { what: "half of the students have the lab after", figure: inSeconds(quantile(waits, 0.5)) },
      { what: "the last student has it after", figure: inSeconds(quantile(waits, 1)) },
      { what: "web process's processor time", figure: inSeconds(webMs) },
    ]);
  }
}

async function measureAtOnce(term: Term): Promise<void> {
  const results = await submitAtOnce(term, term.students, labs);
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

async function measureWork(term: Term): Promise<void> {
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
      figure: `${(webMs / results.requests).toFixed(2)} ms`,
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
