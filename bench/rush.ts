/**
 * The minute before a deadline: every student submits once, and keeps saving until the verdict
 * arrives. It runs twice on a new site: spread over all labs, and with everybody on the first lab.
 *
 *     npm run bench -- rush [students=300] [seconds=60] [sqlite|postgresql]
 */
import { setTimeout as sleep } from "node:timers/promises";
import { defaultGraders, onEachSite, type Site, sizes } from "./hosting/site";
import { bodies, closeConnections } from "./load/http";
import { allLabs, inTurn, labCode, type LabCode } from "./load/labs";
import { every, Results, Student } from "./load/student";
import { usage } from "./load/usage";
import { printTable } from "./table";

const [students = 300, seconds = 60] = sizes;
const firstLab = "reconcile-loop";
/** One student in this many submits code with a mistake. */
const failingOneIn = 4;

for (const labs of [await allLabs(), [await labCode(firstLab)]])
  await onEachSite(students, (site) => measure(site, labs));

async function measure({ people, start }: Site, labs: readonly LabCode[]): Promise<void> {
  const { url, pid } = await start(defaultGraders);
  await fetch(`${url}/api/readyz`);
  const results = new Results();
  let megabytes = usage(pid).megabytes;
  const watch = setInterval(() => (megabytes = Math.max(megabytes, usage(pid).megabytes)), 250);
  const begun = performance.now();
  await Promise.all(
    people.map(async (person, number) => {
      const lab = inTurn(labs, number);
      const student = new Student(url, person, lab, results);
      const fails = number % failingOneIn === failingOneIn - 1;
      const files = fails ? inTurn(lab.mistakes, Math.floor(number / failingOneIn)) : lab.solution;
      const graded = new AbortController();
      const saving = every(5_000, graded.signal, () => student.save());
      await sleep((seconds * 1000 * number) / people.length);
      // Each student's code is different, so the compiler has seen none of the editable files.
      await student.submit(
        bodies({ lab: lab.id }, files, lab.editable),
        fails ? "failed" : "passed",
      );
      graded.abort();
      await saving;
      await student.checkDraft();
    }),
  );
  const elapsed = (performance.now() - begun) / 1000;
  clearInterval(watch);
  closeConnections();
  const where = labs.length === 1 ? firstLab : `${labs.length} labs`;
  console.log(`${students} students submit within ${seconds} s: ${where}`);
  printTable([
    ...results.rows(),
    { what: "from the first submission to the last verdict", figure: `${elapsed.toFixed(0)} s` },
    { what: "web process's memory, at most", figure: `${megabytes} MB`, goal: "≤ 300 MB" },
  ]);
}
