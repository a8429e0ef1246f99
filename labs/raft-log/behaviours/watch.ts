import type { Server } from "../solution/server";
import type { Agreed, Report } from "./applied";

/** What was seen of a server when it was last looked at. */
interface Seen {
  readonly server: Server;
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly commitIndex: number;
  readonly role: string;
}

/**
 * Raft's promises (the paper's figure 3), looked at after every event: log matching, leader completeness, and that what is committed is the same
 * everywhere and for ever. It reads what given files hold, so it does not depend on how a student writes the rest.
 */
export class Watch {
  /** Of each entry that was committed, by index: its term, who committed it first, and in which term that was. */
  readonly #committed = new Map<
    number,
    { readonly term: number; readonly by: string; readonly inTerm: number }
  >();
  /** The last index that was committed anywhere. */
  lastCommitted = 0;
  readonly #seen = new Map<string, Seen>();
  readonly #agreed: Agreed;
  readonly #report: Report;
  readonly #elected: () => void;

  /** @param told `elected` is called when a server has become the leader */
  constructor({
    agreed,
    report,
    elected,
  }: {
    agreed: Agreed;
    report: Report;
    elected: () => void;
  }) {
    this.#agreed = agreed;
    this.#report = report;
    this.#elected = elected;
  }

  /** @param servers those that are running, and holes. Called after every event, so it does next to nothing if nothing has changed. */
  look(servers: readonly (Server | undefined)[]): void {
    for (let i = 0; i < servers.length; i++) {
      const server = servers[i];
      if (server === undefined) continue;
      const { log, name, role, commitIndex } = server;
      const before = this.#seen.get(name);
      const { lastIndex, lastTerm } = log;
      const sameLog =
        before !== undefined &&
        before.server === server &&
        before.lastIndex === lastIndex &&
        before.lastTerm === lastTerm;
      if (sameLog && before.commitIndex === commitIndex && before.role === role) continue;
      this.#seen.set(name, { server, lastIndex, lastTerm, commitIndex, role });
      const committedBefore = before?.server === server ? before.commitIndex : 0;
      if (commitIndex > committedBefore) this.#commits(server, committedBefore);
      if (role === "leader" && before?.role !== "leader") {
        this.#leads(server);
        this.#elected();
      }
      if (!sameLog) {
        for (const other of servers)
          if (other !== undefined && other !== server) this.#logsMatch(server, other);
      }
    }
  }

  #commits(
    { name, log, commitIndex, hardState: { currentTerm: inTerm } }: Server,
    committedBefore: number,
  ): void {
    if (commitIndex > log.lastIndex) {
      this.#report(
        {
          en: `${name} says that entry ${commitIndex} is committed, but its log ends at ${log.lastIndex}.`,
          zh: `${name} 声称第 ${commitIndex} 条已提交，可它的日志只到第 ${log.lastIndex} 条。`,
        },
        {
          server: name,
          index: commitIndex,
          mistake: {
            en: `${name} commits entry ${commitIndex}, which is not in its log`,
            zh: `${name} 提交了第 ${commitIndex} 条，而它的日志里没有这一条`,
          },
        },
      );
      return;
    }
    this.lastCommitted = Math.max(this.lastCommitted, commitIndex);
    for (let index = committedBefore + 1; index <= commitIndex; index++) {
      // What was compacted in the same breath was applied before; what came with a snapshot others know.
      const term = log.term(index) ?? this.#agreed.get(index)?.term;
      if (term === undefined) continue;
      const first = this.#committed.get(index);
      if (first === undefined) this.#committed.set(index, { term, by: name, inTerm });
      else if (first.term !== term) {
        this.#report(
          {
            en: `${name} commits an entry from term ${term} at index ${index}, where ${first.by} had committed one from term ${first.term}.`,
            zh: `${name} 在索引 ${index} 处提交了任期 ${term} 的条目，而 ${first.by} 先前在这里提交的是任期 ${first.term} 的条目。`,
          },
          {
            server: name,
            index,
            mistake: {
              en: `${name} commits its own entry ${index}, which is from term ${term}`,
              zh: `${name} 提交了自己日志里的第 ${index} 条，它来自任期 ${term}`,
            },
          },
        );
        return;
      }
    }
  }

  /** A leader of an earlier term, elected late by messages that were long under way, may lack what was committed since. */
  #leads({ name, log, hardState }: Server): void {
    for (const [index, { term, by, inTerm }] of this.#committed) {
      if (hardState.currentTerm <= inTerm || index < log.firstIndex || log.term(index) === term)
        continue;
      this.#report(
        {
          en: `${name} is leader in term ${hardState.currentTerm} but lacks entry ${index} from term ${term}, which ${by} had committed. A committed entry was lost.`,
          zh: `${name} 成为任期 ${hardState.currentTerm} 的 Leader，却没有第 ${index} 条（任期 ${term}），而 ${by} 早已提交它：已提交的条目丢了。`,
        },
        {
          server: name,
          index,
          mistake: {
            en: `${name} becomes the leader of term ${hardState.currentTerm}, without entry ${index} from term ${term}`,
            zh: `${name} 成为任期 ${hardState.currentTerm} 的 Leader，却没有任期 ${term} 的第 ${index} 条`,
          },
        },
      );
      return;
    }
  }

  /** If two logs have an entry of the same index and term, they are the same up to it. */
  #logsMatch(a: Server, b: Server): void {
    const from = Math.max(a.log.firstIndex, b.log.firstIndex);
    let same = false;
    for (let index = Math.min(a.log.lastIndex, b.log.lastIndex); index >= from; index--) {
      const equal = a.log.term(index) === b.log.term(index);
      if (same && !equal) {
        this.#report(
          {
            en: `The logs of ${a.name} and ${b.name} differ at index ${index}, but are the same after it. One of them accepted the later entries without checking the entry before them.`,
            zh: `${a.name} 与 ${b.name} 的日志在索引 ${index} 处不同，后面却又相同：接收后面这些条目的服务器，没有检查前一个条目。`,
          },
          {
            server: a.name,
            index,
            mistake: {
              en: `${a.name} now agrees with ${b.name} on a later entry, but not on entry ${index}`,
              zh: `${a.name} 与 ${b.name} 在后面的条目上一致了，第 ${index} 条却仍不同`,
            },
          },
        );
        return;
      }
      same ||= equal;
    }
  }
}
