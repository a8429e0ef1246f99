/**
 * How long an author waits for a check after one edit:
 * `npm run bench -- check [<other checkout> [checkout] [small] [remix]]`. It needs Linux and built checkouts.
 * It edits a lesson and a lab's tests in each checkout, and restores them. Without a name, it takes only `checkout`.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { root } from "@/scripts/launcher/root.mjs";
import { processorMsOfEndedChildren } from "./load/usage";
import { kinds, prepare, type Kind } from "./preview/courses";
import { printTable, type Row } from "./table";

interface Timing {
  readonly what: string;
  readonly goal: string | undefined;
  readonly seconds: number;
  readonly processorSeconds: number;
}

const args = process.argv.slice(2);
const other = args.find((word) => /^\.|[\\/]/.test(word));
const named = kinds.filter((kind) => args.includes(kind));

const rows: Row[] = [];
// A course's check builds its checkout, so the courses come before the checkout's files are edited.
for (const kind of named.length > 0 ? named.toReversed() : (["checkout"] as const)) {
  const ours = measure(root, kind);
  const theirs = other ? measure(path.resolve(process.env.INIT_CWD ?? ".", other), kind) : [];
  for (const [index, { what, goal, seconds, processorSeconds }] of ours.entries()) {
    const wait = compare(seconds, theirs[index]?.seconds);
    const processor = compare(processorSeconds, theirs[index]?.processorSeconds);
    rows.push({ what: `${kind}: ${what}`, figure: `${wait} (processor: ${processor})`, goal });
  }
}
printTable(rows);

function compare(ours: number, theirs: number | undefined): string {
  const ratio = theirs ? ` / ${theirs.toFixed(1)} s = ${(ours / theirs).toFixed(2)}` : "";
  return `${ours.toFixed(1)} s${ratio}`;
}

function measure(checkout: string, kind: Kind): Timing[] {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile bench "));
  const { course, lesson, file } = prepare(kind, folder, checkout);
  const [lab, tests] = course
    ? ["split-bill", path.join(course, "labs/split-bill/split.test.ts")]
    : ["workqueue", path.join(checkout, "labs/workqueue/tests.ts")];
  const originals = new Map([file, tests].map((each) => [each, readFileSync(each, "utf8")]));
  const restore = () => originals.forEach((text, each) => writeFileSync(each, text));
  process.on("exit", restore);

  function time(command: string, when: string, goal?: string): Timing {
    const started = performance.now();
    const before = processorMsOfEndedChildren();
    const { status, stdout } = spawnSync(
      process.execPath,
      ["scripts/reconcile.mjs", ...command.split(" ")],
      {
        cwd: checkout,
        env: { ...process.env, CI: "", COURSE_DIR: course ?? "", RECONCILE_FOLDER: folder },
        stdio: ["ignore", "pipe", "inherit"],
        encoding: "utf8",
      },
    );
    if (status !== 0) throw new Error(`${command} failed in ${checkout}:\n${stdout}`);
    const seconds = (performance.now() - started) / 1000;
    const processorSeconds = (processorMsOfEndedChildren() - before) / 1000;
    return {
      what: `${command}, ${when}`,
      goal: course ? undefined : goal,
      seconds,
      processorSeconds,
    };
  }

  function editLesson(): void {
    const sentence = `This was written at ${Date.now()}.`;
    const text = originals.get(file)!.replace(/^## .*$/m, (line) => `${line}\n\n${sentence}`);
    writeFileSync(file, text);
  }

  try {
    // A real API server would take minutes, and only some machines have one.
    const checkContent = "check-content --replay simulated";
    time(checkContent, "to warm up");
    editLesson();
    const timings = [time(checkContent, "after an edit of a lesson", "0.2")];

    time(`check ${lab}`, "to warm up");
    // A comment would leave the lab's bundle as it is.
    writeFileSync(tests, `${originals.get(tests)}\nObject.freeze([${Date.now()}]).join();\n`);
    timings.push(time(`check ${lab}`, "after an edit of its tests", "0.5"));
    timings.push(time(`check ${lab}`, "with no edit", "0.2"));
    editLesson();
    return [...timings, time(`check ${lesson}`, "after an edit of its lesson")];
  } finally {
    process.off("exit", restore);
    restore();
    rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
  }
}
