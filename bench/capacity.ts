/**
 * Students at work on one machine (the mix of load/day.ts), the throughput of 1, 2 and 4 grader
 * processes on submissions to all labs, and what those figures mean for 100,000 students.
 *
 *     npx tsx bench/capacity.ts [students=1000] [seconds=180] [submissions=400] [sqlite|postgresql]
 */
import { availableParallelism } from "node:os";
import { drained, onEachSite, root, type Site, sizes } from "./hosting/site";
import { work } from "./load/day";
import { bodies, closeConnections, send } from "./load/http";
import { allLabs, inTurn } from "./load/labs";
import { startTerm } from "./load/term";
import { usage } from "./load/usage";
import { printTable, type Row } from "./table";

const [students = 1000, seconds = 180, submissions = 400] = sizes;
const labs = await allLabs();
let edits = 0;
/** What the autoscalers in deploy/kubernetes aim for. */
const utilization = 0.7;

await onEachSite(Math.max(students, submissions) + 1, async (site) => {
  const term = await startTerm(site, { WEB_PROCESSES: "1" }, root, labs);
  const { server } = term;
  const before = usage(server.pid).processorMs;
  const results = await work(term, term.students.slice(0, students), labs, seconds);
  const webCores = (usage(server.pid).processorMs - before) / 1000 / seconds;
  await server.stop();
  const rows: Row[] = [
    ...results.rows(),
    { what: "cores used by the web process", figure: webCores.toFixed(2) },
  ];
  const web = await site.start({ ROLE: "web", WEB_PROCESSES: "1" });
  let single = 0;
  for (const count of [1, 2, 4]) {
    const rate = await gradesPerSecond(site, web.url, count);
    single ||= rate;
    rows.push({
      what: `grader processes: ${count}, on ${availableParallelism()} cores`,
      figure: `${rate.toFixed(1)}/s · ${(rate / single).toFixed(2)}×`,
    });
  }
  for (const active of [10_000, 100_000]) {
    rows.push({
      what: `on paper, ${active / 1000} % of 100,000 at work: web cores · grader cores · saves/s`,
      figure: [
        (webCores * active) / students / utilization,
        active / 60 / single / utilization,
        (results.times.save.length / seconds) * (active / students),
      ]
        .map(Math.ceil)
        .join(" · "),
    });
  }
  closeConnections();
  printTable(rows);
});

async function gradesPerSecond(
  { db, people, start }: Site,
  url: string,
  count: number,
): Promise<number> {
  const graders = await Promise.all(
    Array.from({ length: count }, () => start({ ROLE: "grader", GRADER_SIZE: "1" })),
  );
  const batch = async (size: number) => {
    for (let number = 0; number < size; number++) {
      const { id, solution, editable } = inTurn(labs, number);
      const body = bodies({ lab: id }, solution, editable.slice(0, 1))(`edit ${++edits}`);
      const { cookie } = inTurn(people, number);
      const reply = await send(new URL(url), "/api/submissions", "POST", { cookie }, body);
      if (reply.status !== 202) throw new Error(`${reply.status} ${reply.text}`);
    }
    await drained(db);
  };
  await Promise.all(graders.map((grader) => fetch(`${grader.url}/api/readyz`)));
  await batch(5 * count);
  const begun = performance.now();
  await batch(submissions);
  const elapsed = performance.now() - begun;
  await Promise.all(graders.map((grader) => grader.stop()));
  return (1000 * submissions) / elapsed;
}
