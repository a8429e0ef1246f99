export type VoteResult = "won" | "lost" | "pending";

/** A granted vote is final. A refusal is not: it may answer a request from an earlier term. */
export class Votes {
  readonly #quorum: number;
  readonly #silent: Set<string>;
  readonly #missing: Set<string>;
  #granted = 0;

  constructor(servers: readonly string[]) {
    this.#quorum = Math.floor(servers.length / 2) + 1;
    this.#silent = new Set(servers);
    this.#missing = new Set(servers);
  }

  record(server: string, granted: boolean): void {
    this.#silent.delete(server);
    if (granted && this.#missing.delete(server)) this.#granted++;
  }

  result(): VoteResult {
    if (this.#granted >= this.#quorum) return "won";
    return this.#granted + this.#silent.size >= this.#quorum ? "pending" : "lost";
  }
}
