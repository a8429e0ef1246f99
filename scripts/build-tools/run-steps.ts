import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { sourceDigests } from "./source-digests";

/** One part of the build. */
export interface Step {
  readonly name: string;
  /** For people who wait for it. */
  readonly title: string;
  /** Names of the steps before it in the list whose results it reads. */
  readonly after: readonly string[];
  /** Files and folders, relative to the root, that it is made of; what they lead to by imports included. */
  readonly reads: readonly string[];
  /** Files below `reads` that make no difference to it. */
  readonly without?: RegExp;
  /** Files or folders that are there once it is done. */
  readonly makes: readonly string[];
  readonly run: () => Promise<unknown>;
  /** Whether the site can serve without it. `npm start` runs such a step while it serves. */
  readonly canWait?: boolean;
  /** The part of a step that can wait, which the site does need at once. */
  readonly firstPart?: Pick<Step, "title" | "run">;
}

export interface OutdatedStep {
  readonly step: Step;
  /** Of all that it is made of now. */
  readonly digest: string;
}

/** Those of the steps whose sources are not those of the last time, or whose results are gone; in the same order. */
export function outdatedSteps(root: string, steps: readonly Step[]): OutdatedStep[] {
  const digestOf = sourceDigests(root);
  const digests = new Map<string, string>();
  return steps.flatMap((step) => {
    // The results of other steps follow from what those are made of.
    const parts = [
      digestOf(step.reads, step.without),
      ...step.after.map((name) => digests.get(name)),
    ];
    const digest = createHash("sha256").update(parts.join()).digest("hex");
    digests.set(step.name, digest);
    const record = recordOf(root, step.name);
    const done =
      existsSync(record) &&
      readFileSync(record, "utf8") === digest &&
      step.makes.every((made) => existsSync(path.join(root, made)));
    return done ? [] : [{ step, digest }];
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
 * @throws what a step throws; others may still be running then
 */
export async function runSteps(
  root: string,
  steps: readonly OutdatedStep[],
  { atOnce, ended }: { atOnce: number; ended: (step: Step, ms: number) => void },
): Promise<void> {
  const waiting = new Set(steps);
  const running = new Map<string, Promise<void>>();
  const run = async ({ step, digest }: OutdatedStep): Promise<void> => {
    const started = performance.now();
    // A step that is cut short must not look like a finished one.
    rmSync(recordOf(root, step.name), { force: true });
    await step.run();
    mkdirSync(path.dirname(recordOf(root, step.name)), { recursive: true });
    writeFileSync(recordOf(root, step.name), digest);
    running.delete(step.name);
    ended(step, performance.now() - started);
  };
  while (waiting.size > 0 || running.size > 0) {
    const undone = new Set([...[...waiting].map(({ step }) => step.name), ...running.keys()]);
    for (const next of waiting) {
      if (running.size >= atOnce) break;
      if (next.step.after.some((name) => undone.has(name))) continue;
      waiting.delete(next);
      running.set(next.step.name, run(next));
    }
    await Promise.race(running.values());
  }
}

/** Makes the next build do every step anew: for whoever writes results of single steps by other ways. */
export function forgetSteps(root: string): void {
  rmSync(path.dirname(recordOf(root, "any")), { recursive: true, force: true });
}

function recordOf(root: string, step: string): string {
  return path.join(root, "build", "steps", step);
}
