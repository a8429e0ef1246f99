/**
 * A built site with one grader, under a cap on memory: `small-machine [students=30] [megabytes=900] [step=1] [database]`.
 * The default cap is 1 GB, less some room for the operating system. First a search engine reads the
 * pages (see memory.ts for `step`). Then the class sits an exam, and everybody submits a lab just before
 * its deadline. The run fails if the kernel kills a process, or if a request, a save or a point is lost.
 */
import { sitExam } from "./exam/sit-exam";
import { capMemory, readCap } from "./hosting/memory-cap";
import { onEachSite, root, type Site, sizes } from "./hosting/site";
import { submitAtOnce } from "./load/day";
import { readEveryPage } from "./load/every-page";
import { closeConnections } from "./load/http";
import { labCode } from "./load/labs";
import { askerFor, startTerm } from "./load/term";
import { listChildren, usage } from "./load/usage";
import { printTable, type Row } from "./table";

const [students = 30, megabytes = 900, step = 1] = sizes;
// The exam must be made from the built course, which the server has too.
Object.assign(process.env, { NODE_ENV: "production" });
const labs = await Promise.all(["workqueue", "rolling-update", "kubelet"].map(labCode));

const cap = capMemory(megabytes);
try {
  await onEachSite(students + 1, measure);
} finally {
  await cap.remove();
}

async function measure(site: Site): Promise<void> {
  const start: Site["start"] = (env) => site.start(env, undefined, root, cap.launcher);
  const term = await startTerm({ ...site, start }, { GRADER_SIZE: "1" }, root, labs);
  const { pid } = term.server;
  const rows: Row[] = [];
  function noteMemory(when: string): void {
    const peaks = [pid, ...listChildren(pid)].map((each) => usage(each).peakMegabytes);
    const what = `peak memory ${when}: web process · graders`;
    rows.push({ what, figure: `${peaks.join(" · ")} MB` });
  }

  await readEveryPage(term.url, step);
  noteMemory("after the pages");
  const fullScores = await sitExam(site.db, term);
  noteMemory("after the exam");
  const results = await submitAtOnce(term, term.students, labs);
  await askerFor(term.url, term.instructor)(term.classPage);
  noteMemory("after the deadline");
  closeConnections();

  const { megabytes: enforced, kills } = readCap(pid);
  if (kills + results.lost + results.errors.size > 0 || fullScores < students) process.exitCode = 1;
  printTable([
    ...rows,
    ...results.rows(),
    { what: "right scores in the exam", figure: `${fullScores} of ${students}`, goal: "all" },
    { what: `processes killed under a cap of ${enforced} MB`, figure: String(kills), goal: "0" },
  ]);
}
