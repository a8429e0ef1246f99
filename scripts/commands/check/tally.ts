import { findingLines, type Finding } from "../../shared/checks/finding";
import type { PassedBefore } from "../../shared/checks/passed-before";
import type { ContentResult } from "../../shared/content-check";

export interface RunningChecks {
  /** By the id of the lab or mission. */
  readonly findings: ReadonlyMap<string, Promise<readonly Finding[]>>;
  close(): void | Promise<void>;
}

/** Prints what is wrong with labs, missions and texts, and counts their checks. */
export class Tally {
  failed = 0;
  #passed = 0;
  #unchanged = 0;
  #warnings = 0;
  readonly #countsUnchanged: boolean;
  readonly #inChinese: boolean;

  /** @param options.countsUnchanged whether the summary sets the checks that were not repeated apart from the passed ones */
  constructor({ countsUnchanged, inChinese }: { countsUnchanged: boolean; inChinese: boolean }) {
    this.#inChinese = inChinese;
    this.#countsUnchanged = countsUnchanged;
  }

  /**
   * Reports the findings of labs or missions, in order. Unless CI is set, one that has passed and has
   * not changed since is not checked again, and its earlier warnings are printed.
   * @param start begins to check the others. It is not called if there are none
   */
  async reportAll(
    ids: readonly string[],
    passedBefore: PassedBefore<readonly Finding[]> | undefined,
    start: (due: readonly string[]) => Promise<RunningChecks>,
  ): Promise<void> {
    const earlier = new Map(ids.map((id) => [id, passedBefore?.recall(id)]));
    if (process.env.CI) earlier.clear();
    const due = ids.filter((id) => !earlier.get(id));
    const running = due.length > 0 ? await start(due) : undefined;

    try {
      for (const id of ids) {
        const unchanged = earlier.get(id);
        if (unchanged) {
          this.report(id, unchanged, this.#countsUnchanged);
          continue;
        }
        const found = await withProgress(id, running!.findings.get(id)!);
        this.report(id, found);
        const hasPassed = found.every(({ problem }) => problem === undefined);
        passedBefore?.remember(id, hasPassed ? found : undefined);
      }
    } finally {
      await running?.close();
    }
  }

  report(id: string, found: readonly Finding[], isUnchanged = false): void {
    const lines = findingLines(found, this.#inChinese);
    if (lines.length > 0) process.stdout.write(`${[id, ...lines].join("\n  ")}\n`);

    const failures = found.filter(({ problem }) => problem !== undefined).length;
    if (isUnchanged) this.#unchanged += found.length;
    else this.#passed += found.length - failures;
    this.failed += failures;
    this.#warnings += found.filter(({ suggestion }) => suggestion).length;
  }

  /** @param check prints its own issues */
  async reportTexts(check: () => Promise<ContentResult>): Promise<void> {
    const { passed, failed, warnings } = await check();
    this.#passed += passed;
    this.failed += failed;
    this.#warnings += warnings;
  }

  get summary(): string {
    const unchanged = this.#unchanged > 0 ? `, ${this.#unchanged} unchanged since they passed` : "";
    const warned = this.#warnings > 0 ? `, ${this.#warnings} warned` : "";
    return `${this.#passed} passed, ${this.failed} failed${unchanged}${warned}`;
  }
}

/** A check can take minutes, so a terminal shows its subject until it has ended. */
async function withProgress<T>(id: string, check: Promise<T>): Promise<T> {
  const { stderr } = process;
  if (!stderr.isTTY) return check;

  stderr.write(`${id}…\r`);
  try {
    return await check;
  } finally {
    stderr.clearLine(0);
  }
}
