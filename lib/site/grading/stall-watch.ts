/** A wait of the queue that is longer than this is reported. */
const stalledMs = 30_000;
export const stallCheckMs = 10_000;
/** After so many checks in a row that find the database working, the fault is in this process. */
const checksUntilStuck = 6;

/** Notices when a grader's queue makes no progress, and whether a restart could help. */
export class StallWatch {
  readonly #waitingMs: () => number;
  readonly #checkDatabase: () => Promise<void>;
  #isReported = false;
  #goodChecks = 0;

  /**
   * @param waitingMs how long the queue has been trying to claim a job or to record a grade
   * @param checkDatabase rejects unless the database works
   */
  constructor(waitingMs: () => number, checkDatabase: () => Promise<void>) {
    this.#waitingMs = waitingMs;
    this.#checkDatabase = checkDatabase;
  }

  /** Says that grading has stalled, if it has. The database may be the cause. */
  problem(): string | undefined {
    const ms = this.#waitingMs();
    if (ms < stalledMs) return undefined;
    return `The grader has been waiting for the database for ${Math.round(ms / 1000)} s.`;
  }

  /** Whether grading has stayed stalled although the database works. */
  isStuck(): boolean {
    return this.#goodChecks >= checksUntilStuck && this.problem() !== undefined;
  }

  /** Logs when a stall begins and ends. Call it every {@link stallCheckMs}. */
  async check(): Promise<void> {
    const problem = this.problem();
    if (problem && !this.#isReported) console.error("Grading has stalled.", problem);
    if (!problem && this.#isReported) console.info("Grading has resumed.");
    this.#isReported = problem !== undefined;

    const isOwnFault = problem !== undefined && (await this.#databaseWorks());
    this.#goodChecks = isOwnFault ? this.#goodChecks + 1 : 0;
    if (this.#goodChecks === checksUntilStuck)
      console.error("The grader is stuck, although the database works. Restart this process.");
  }

  #databaseWorks(): Promise<boolean> {
    return this.#checkDatabase().then(
      () => true,
      () => false,
    );
  }
}
