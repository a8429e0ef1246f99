import { existsSync, statSync } from "node:fs";
import path from "node:path";
import { digest, readText, writeFileAtomic } from "@/lib/files";
import { isOutput } from "./project-files";
import { sourceDigests } from "./source-digests";

/** One part of the build. */
export interface Step {
  readonly name: string;
  /** The name that the progress output shows. */
  readonly title: string;
  /** Names of the steps before it in the list whose results it reads. */
  readonly after: readonly string[];
  /** Files and folders, relative to the root, that it reads as data. The bundler reports its code. */
  readonly reads: readonly string[];
  /** Files below `reads` that make no difference to it. */
  readonly without?: RegExp;
  /** The values that it depends on, besides its files. */
  readonly given?: readonly string[];
  /** Files or folders that are there once it is done. */
  readonly makes: readonly string[];
  /** Resolves to the absolute paths of the files that it has bundled, if any. */
  readonly run: () => Promise<readonly string[] | void>;
  /** Whether the site can serve without it. `npm start` runs such a step while it serves. */
  readonly canWait?: boolean;
  /** The part of a step that can wait, which the site does need at once. */
  readonly firstPart?: Pick<Step, "title" | "run">;
}

export interface OutdatedStep {
  readonly step: Step;
  /** A digest of the step's `reads`, taken before it runs. */
  readonly digest: string;
}

/**
 * The steps whose sources have changed since their last run, or whose results are gone, in the same order.
 * @param digestOf several calls in a row can share one, so that each file is read once
 */
export function outdatedSteps(
  root: string,
  steps: readonly Step[],
  digestOf = sourceDigests(root),
): OutdatedStep[] {
  const digests = new Map<string, string>();
  return steps.flatMap((step) => {
    const lastRecord = readRecord(root, step.name);
    const reads = digest(digestOf(step.reads, step.without), ...(step.given ?? []));
    // The results of other steps follow from those steps' sources.
    const earlier = step.after.map((name) => digests.get(name) ?? "");
    digests.set(step.name, digest(reads, digestOf(lastRecord.bundled), ...earlier));
    const done =
      lastRecord.digest === digests.get(step.name) &&
      step.makes.every((made) => existsSync(path.join(root, made)));
    return done ? [] : [{ step, digest: reads }];
  });
}

/** Divides the work into what must be done before the site serves, and the rest. */
export function divideSteps(due: readonly OutdatedStep[]): {
  first: OutdatedStep[];
  later: OutdatedStep[];
} {
  const first = due.flatMap((each) => {
    const { canWait, firstPart } = each.step;
    if (!canWait) return [each];
    // This record matches no sources, so the step stays due until all of it has run.
    return firstPart ? [{ step: { ...each.step, ...firstPart }, digest: "unfinished" }] : [];
  });
  return { first, later: due.filter(({ step }) => step.canWait) };
}

/**
 * Runs steps side by side, each once those that it comes after are done.
 *
 * @param atOnce how many may run at a time
 * @param ended called after each one
 * @param since when the steps read their sources, if that was before this call
 * @throws what a step throws; others may still be running then
 */
export async function runSteps(
  root: string,
  steps: readonly OutdatedStep[],
  {
    atOnce,
    ended,
    since,
  }: { atOnce: number; ended: (step: Step, ms: number) => void; since?: number },
): Promise<void> {
  const waiting = new Set(steps);
  const running = new Map<string, Promise<void>>();
  const run = async (due: OutdatedStep): Promise<void> => {
    const { step } = due;
    const started = Date.now();
    // A step that is cut short must not look like a finished one. Its record stays, because
    // another command may be about to read it.
    forgetSteps(root, [step.name]);
    writeRecord(root, due, (await step.run()) ?? [], since ?? started);
    running.delete(step.name);
    ended(step, Date.now() - started);
  };
  while (waiting.size > 0 || running.size > 0) {
    const unfinished = new Set([...[...waiting].map(({ step }) => step.name), ...running.keys()]);
    for (const next of waiting) {
      if (running.size >= atOnce) break;
      if (next.step.after.some((name) => unfinished.has(name))) continue;
      waiting.delete(next);
      running.set(next.step.name, run(next));
    }
    await Promise.race(running.values());
  }
}

/** Makes the next build run these steps. Code that writes a step's results outside the build must call this. */
export function forgetSteps(root: string, names: readonly string[]): void {
  for (const name of names) writeFileAtomic(recordOf(root, name), "unfinished");
}

/** A record's first line is a digest of all the step's sources. The others name the files that it bundled. */
export function readRecord(root: string, step: string): { digest: string; bundled: string[] } {
  const [first = "", ...bundled] = readText(recordOf(root, step))?.split("\n") ?? [];
  return { digest: first, bundled };
}

function writeRecord(
  root: string,
  { step, digest: reads }: OutdatedStep,
  inputs: readonly string[],
  started: number,
): void {
  const bundled = [...new Set(inputs)]
    .map((file) => path.relative(root, file).replaceAll(path.sep, "/"))
    // The lock file stands for packages, and `after` for generated files. Virtual files don't exist.
    .filter((file) => !isOutput(file) && existsSync(path.join(root, file)))
    .sort();
  const earlier = step.after.map((name) => readRecord(root, name).digest);
  const sourcesDigest = digest(reads, sourceDigests(root)(bundled), ...earlier);
  // A file that was saved meanwhile may be newer than what the bundler read, so the step stays due.
  const times = bundled.map((file) => Math.floor(statSync(path.join(root, file)).mtimeMs));
  const wasSaved = times.some((time) => time > started && time <= Date.now());
  writeFileAtomic(
    recordOf(root, step.name),
    [wasSaved ? "unfinished" : sourcesDigest, ...bundled].join("\n"),
  );
}

function recordOf(root: string, step: string): string {
  return path.join(root, "build", "steps", step);
}
