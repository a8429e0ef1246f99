/**
 * The processor time of `npm run update` after one edited lesson:
 * `npm run bench -- update [<other checkout> [checkout | remix]]`. It needs Linux and built checkouts.
 * It edits one lesson of each checkout, and restores it. Their next build then has that lesson to do.
 * The time is that of the command and all that it starts. The new server's own start is not part of it.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { finished, startNode, stopChild } from "@/scripts/launcher/children.mjs";
import { root } from "@/scripts/launcher/root.mjs";
import { freePort } from "@/scripts/shared/free-port";
import { releasesIn } from "@/scripts/launcher/site-folder.mjs";
import { isRunning } from "@/scripts/shared/site/activities";
import { processorMsOfEndedChildren } from "./load/usage";
import { prepare } from "./preview/courses";
import { printTable, type Row } from "./table";

const kinds = ["checkout", "remix"] as const;
const args = process.argv.slice(2);
const other = args.find((word) => /^\.|[\\/]/.test(word));
const named = kinds.filter((kind) => args.includes(kind));

const rows: Row[] = [];
// A course's start builds its checkout, so the course comes before the checkout's lesson is edited.
for (const kind of (named.length > 0 ? named : kinds).toReversed()) {
  const ours = await measure(root, kind);
  const theirs = other && (await measure(path.resolve(process.env.INIT_CWD ?? ".", other), kind));
  const ratio = theirs ? ` / ${theirs.toFixed(1)} s = ${(ours / theirs).toFixed(2)}` : "";
  const what = `${kind}: processor time of an update after one edit`;
  rows.push({ what, figure: `${ours.toFixed(1)} s${ratio}` });
}
printTable(rows);

/** Starts a site, edits a lesson, and returns the processor seconds that publishing it takes. */
async function measure(checkout: string, kind: (typeof kinds)[number]): Promise<number> {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile bench "));
  const { course, lesson, file } = prepare(kind, folder, checkout);
  const original = readFileSync(file, "utf8");
  const restore = () => writeFileSync(file, original);
  process.on("exit", restore);
  const port = await freePort();
  const env = {
    ...process.env,
    COURSE_DIR: course ?? "",
    // The bench must not publish anything to a site that runs from the checkout.
    RECONCILE_FOLDER: folder,
    DATA_DIR: path.join(folder, "data"),
    HOST: "127.0.0.1",
    PORT: String(port),
    WEB_PROCESSES: "1",
    GRADER_SIZE: "1",
  };
  const run = (...command: string[]) =>
    startNode(["scripts/reconcile.mjs", ...command], {
      cwd: checkout,
      stdio: ["ignore", "ignore", "inherit"],
      env,
    });
  const site = run("start");
  const ended = finished(site);
  async function get(page: string): Promise<string> {
    for (; site.exitCode === null; await setTimeout(250)) {
      const response = await fetch(`http://127.0.0.1:${port}${page}`).catch(() => undefined);
      if (response?.ok) return response.text();
    }
    throw new Error("npm start has ended (see above).");
  }
  try {
    await get("/api/readyz");
    while (isRunning(releasesIn(checkout), "build")) await setTimeout(250);
    const sentence = `This was published at ${Date.now()}.`;
    const edited = original.replace(/^## .*$/m, (heading) => `${heading}\n\n${sentence}`);
    writeFileSync(file, edited);
    const before = processorMsOfEndedChildren();
    if ((await finished(run("update", "--yes"))) !== 0) throw new Error("The update failed.");
    const seconds = (processorMsOfEndedChildren() - before) / 1000;
    const page = await get(`/en/learn/${lesson}`);
    if (!page.includes(sentence)) throw new Error("The site does not show the edit.");
    return seconds;
  } finally {
    stopChild(site);
    await ended;
    process.off("exit", restore);
    restore();
    rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
  }
}
