/** The current outcome of an election. */
export type VoteResult = "won" | "lost" | "pending";

/**
 * Tallies the votes in one election. Only each server's first response counts (tracker.RecordVote
 * and quorum.VoteResult in etcd).
 */
export class Votes {
  readonly #servers: readonly string[];
  /** The responses so far, by server. */
  readonly votes = new Map<string, boolean>();

  constructor(servers: readonly string[]) {
    this.#servers = servers;
  }

  record(server: string, granted: boolean): void {
    if (!this.votes.has(server)) this.votes.set(server, granted);
  }

  /**
   * An election is won with a majority of all servers, not just of those that responded. It is lost
   * once a majority is impossible.
   */
  result(): VoteResult {
    const quorum = Math.floor(this.#servers.length / 2) + 1;
    const granted = this.#servers.filter((server) => this.votes.get(server) === true).length;
    const missing = this.#servers.filter((server) => !this.votes.has(server)).length;
    if (granted >= quorum) return "won";
    return granted + missing < quorum ? "lost" : "pending";
  }
}
