/** The result of an election so far. */
export type VoteResult = "won" | "lost" | "pending";

/** Stage 2. The answers in one election. */
export class Votes {
  /** All servers in the cluster, including those that never answer. */
  readonly #servers: readonly string[];
  /** The answer of each server so far. The trace shows it if the field keeps this name. */
  readonly votes = new Map<string, boolean>();

  constructor(servers: readonly string[]) {
    this.#servers = servers;
  }

  record(server: string, granted: boolean): void {
    throw new Error("not written yet: Votes.record");
  }

  /** "lost" as soon as a majority is no longer possible. */
  result(): VoteResult {
    throw new Error("not written yet: Votes.result");
  }
}
