import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import path from "node:path";
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import { createGraderPool } from "@/lib/grader/server/pool";
import { TrustedGrader, type TrustedResult } from "@/lib/grader/trusted/grader";
import type { Change } from "../../shared/mutations/changes";
import { Judge } from "../../shared/mutations/judge";

/** Outcomes by the change's id. */
export type MutationResults = Record<string, TrustedResult>;

export interface MutationRun {
  readonly manifest: LabManifest;
  readonly solution: SourceFiles;
  readonly buildDir: string;
  readonly changes: readonly Change[];
  /** From an earlier run. The test that caught a change then is tried first. */
  readonly earlier: MutationResults;
  readonly onProgress: (done: number) => void;
}

/**
 * Judges the changes on all cores. Undefined if the reference itself fails.
 *
 * We do not use Stryker, because it cannot drop an `await` or swallow an error.
 */
export async function judgeAll(run: MutationRun): Promise<MutationResults | undefined> {
  const { manifest, solution, buildDir, changes, earlier, onProgress } = run;
  const sandbox = createGraderPool({ size: 1, buildDir });
  // A thread takes seconds to warm up, which a few changes do not repay.
  const threads = Math.max(1, Math.min(availableParallelism(), Math.floor(changes.length / 100)));
  const graders = Array.from({ length: threads }, () => new TrustedGrader(manifest, buildDir));
  try {
    const judges = graders.map((grader) => new Judge(manifest, solution, sandbox, grader));
    const ready = await Promise.all(judges.map((judge) => judge.referencePasses()));
    if (ready.includes(false)) return undefined;
    const outcomes: MutationResults = {};
    const queue = changes.values();
    let done = 0;
    await Promise.all(
      judges.map(async (judge) => {
        for (const change of queue) {
          outcomes[change.id] = await judge.judge(change, earlier[change.id]?.test);
          onProgress(++done);
        }
      }),
    );
    return outcomes;
  } finally {
    await Promise.all([sandbox.close(), ...graders.map((grader) => grader.close())]);
  }
}

export function loadOutcomes(buildDir: string, lab: string): MutationResults {
  const file = cacheFile(buildDir, lab);
  try {
    return existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as MutationResults) : {};
  } catch (error) {
    // A run that was killed while writing. The file only saves time.
    if (error instanceof SyntaxError) return {};
    throw error;
  }
}

export function saveOutcomes(buildDir: string, lab: string, outcomes: MutationResults): void {
  const file = cacheFile(buildDir, lab);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, JSON.stringify(outcomes));
}

function cacheFile(buildDir: string, lab: string): string {
  return path.join(buildDir, "mutate", `${lab}.json`);
}
