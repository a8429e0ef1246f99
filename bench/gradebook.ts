/**
 * An instructor opens a gradebook whose grade caches are gone:
 * `npm run bench -- gradebook [students=300] [sqlite|postgresql] [path/to/other/checkout]`.
 * Each student has 2 MB of submissions. The run fails if the first view has other scores than a later one.
 */
import { get } from "node:http";
import { onEachSite, type Site, sizes } from "@/bench/hosting/site";
import { toLocalTime } from "@/lib/classes/basics/time";
import { labs } from "./gradebook/labs";
import { addSubmissions, dueTime, gradeSamples, type LabSamples } from "./gradebook/submissions";
import { sideBySide } from "./hosting/side-by-side";
import { createTimer, type Timer } from "./hosting/timer";

const [students = 300] = sizes;
const attemptsPerLab = 6;

async function createClass({ db, people }: Site, { ask }: Timer): Promise<string> {
  await db.user.update({ where: { id: people[0]!.id }, data: { role: "instructor" } });
  const { id: classId } = await ask<{ id: string }>("/api/classes", {
    name: "Fall",
    timeZone: "UTC",
  });
  const joinedAt = new Date(dueTime(-1));
  await db.classMember.createMany({
    data: people.slice(1).map(({ id }) => ({ classId, userId: id, name: id, joinedAt })),
  });
  const assignments = labs.map((lab, week) => ({
    item: `lab:${lab}`,
    due: toLocalTime(dueTime(week), "UTC"),
    points: 10,
    partialCredit: true,
  }));
  await ask(`/api/classes/${classId}/assign-many`, { assignments });
  return classId;
}

/** Reads a page to its end. Returns its first table's rows, and when they had arrived. */
function readTable(url: string, cookie: string): Promise<{ text: string; ms: number }> {
  const start = performance.now();
  return new Promise((resolve, reject) => {
    let html = "";
    let ms: number | undefined;
    get(url, { headers: { cookie } }, (response) => {
      response.setEncoding("utf8").on("data", (chunk: string) => {
        html += chunk;
        if (html.includes("</tbody>")) ms ??= performance.now() - start;
      });
      response.on("end", () => {
        const rows = /<tbody>[^]*?<\/tbody>/.exec(html)?.[0];
        // The marks for stuck students and copied code may follow in a second table.
        if (rows && ms) resolve({ text: rows.replace(/<[^>]*>|[!≈]/g, ""), ms });
        else reject(new Error(`${url} has no table. Its status is ${response.statusCode}.`));
      });
    }).on("error", reject);
  });
}

await sideBySide(async (compare) => {
  const samples: LabSamples[] = [];
  for (const lab of labs) samples.push(await gradeSamples(lab));

  await onEachSite(students + 1, async (site) => {
    const { db, people, provider } = site;
    const instructor = people[0]!;
    const server = await site.start({ WEB_PROCESSES: "1" });
    const timer = createTimer(server, instructor);
    const classId = await createClass(site, timer);
    const page = `${server.url}/en/classes/${classId}`;
    // This loads the page's code.
    await readTable(page, instructor.cookie);
    const bytes = await addSubmissions(db, people.slice(1), samples, attemptsPerLab);
    console.log(`${await db.submission.count()} submissions, ${Math.round(bytes / 1e6)} MB`);
    await db.transcript.deleteMany();

    const add = (what: string, value: number, goal?: string) =>
      compare({ what: `${provider}: ${what}`, value, unit: "ms", ...(goal && { goal }) });
    let first = { text: "", ms: 0 };
    const cold = await timer.time("cold", async () => {
      first = await readTable(page, instructor.cookie);
    });
    add("the table, with every score", first.ms, "0.1");
    add("the end of the page, with its marks", cold.ms);
    add("the longest wait of another request", cold.othersMs);

    const rest = await timer.time("rest", () =>
      timer.ask(`/api/classes/${classId}/csv?format=short`),
    );
    add("processor time until every cache is stored", cold.processorMs + rest.processorMs);
    const later = await readTable(page, instructor.cookie);
    add("the table from the caches", later.ms);
    if (later.text !== first.text) throw new Error("The first view had other scores.");
  });
});
