/** The result of an election so far. */
export type VoteResult = "won" | "lost" | "pending";

/** Stage 5. Tallies the votes in one election. */
export class Votes {
  /** All servers in the cluster, including those that never respond. */
  readonly #servers: readonly string[];
  /** Each server's response so far. Keep this field's name so that the trace can show it. */
  readonly votes = new Map<string, boolean>();

  constructor(servers: readonly string[]) {
    this.#servers = servers;
  }

  record(server: string, granted: boolean): void {
    throw new Error("not written yet: Votes.record");
  }

  /** Returns "lost" as soon as a majority is no longer possible. */
  result(): VoteResult {
    throw new Error("not written yet: Votes.result");
  }
}
