import { findingLines, type Finding } from "../../shared/checks/finding";
import type { PassedBefore } from "../../shared/checks/passed-before";
import type { ContentResult } from "../../shared/content-check";

/** Prints what is wrong with labs, missions and texts, and counts their checks. */
export class Tally {
  failed = 0;
  #passed = 0;
  #unchanged = 0;
  #warnings = 0;
  readonly #skipsUnchanged: boolean;
  readonly #inChinese: boolean;

  constructor({ skipsUnchanged, inChinese }: { skipsUnchanged: boolean; inChinese: boolean }) {
    this.#inChinese = inChinese;
    this.#skipsUnchanged = skipsUnchanged;
  }

  /** Whether the lab or mission has to be checked. If not, it is counted as unchanged. */
  isDue(id: string, passedBefore: PassedBefore | undefined): boolean {
    const checks = passedBefore?.checks(id);
    if (checks === undefined || !this.#skipsUnchanged) return true;
    this.#unchanged += checks;
    return false;
  }

  async report(
    id: string,
    findings: Promise<readonly Finding[]>,
    passedBefore: PassedBefore | undefined,
  ): Promise<void> {
    const found = await withProgress(id, findings);
    const lines = findingLines(found, this.#inChinese);
    if (lines.length > 0) process.stdout.write(`${[id, ...lines].join("\n  ")}\n`);

    const failures = found.filter(({ problem }) => problem !== undefined).length;
    this.#passed += found.length - failures;
    this.failed += failures;
    const warnings = found.filter(({ suggestion }) => suggestion).length;
    this.#warnings += warnings;
    // A skipped check would not repeat its warnings.
    passedBefore?.remember(id, failures + warnings === 0 ? found.length : undefined);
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
