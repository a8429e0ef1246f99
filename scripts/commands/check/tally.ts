import { findingLines, type Finding } from "../../shared/checks/finding";
import type { PassedBefore } from "../../shared/checks/passed-before";
import type { ContentResult } from "../../shared/content-check";

/** Prints the findings on labs, missions and texts, and counts them. */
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
    process.stdout.write(`${id}: unchanged since its ${checks} checks passed\n`);
    return false;
  }

  async report(
    id: string,
    findings: Promise<readonly Finding[]>,
    passedBefore: PassedBefore | undefined,
  ): Promise<void> {
    process.stdout.write(`${id}\n`);
    const found = await findings;
    for (const line of findingLines(found, this.#inChinese)) process.stdout.write(`  ${line}\n`);
    const failures = found.filter(({ problem }) => problem !== undefined).length;
    this.#passed += found.length - failures;
    this.failed += failures;
    const warnings = found.filter(({ isWarning }) => isWarning).length;
    this.#warnings += warnings;
    // A skipped check would not repeat its warnings.
    passedBefore?.remember(id, failures + warnings === 0 ? found.length : undefined);
  }

  /** @param check prints its own issues */
  async reportTexts(check: () => Promise<ContentResult>): Promise<void> {
    process.stdout.write("The texts\n");
    const { passed, failed, warnings } = await check();
    if (failed === 0) process.stdout.write(`  ✓ ${passed} files have no errors\n`);

    this.#passed += passed;
    this.failed += failed;
    this.#warnings += warnings;
  }

  get summary(): string {
    const unchanged = this.#unchanged > 0 ? `, ${this.#unchanged} unchanged since they passed` : "";
    const warned =
      this.#warnings > 0
        ? 'Read the lines marked "warning" above: they may change what students get.\n'
        : "";
    return `${warned}${this.#passed} passed, ${this.failed} failed${unchanged}`;
  }
}
