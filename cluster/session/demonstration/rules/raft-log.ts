import type { AppendEntries, AppendEntriesResponse, RaftMessage } from "@reconcile/api";
import type { Server } from "@/labs/raft-log/solution/server";
import { say } from "@/cluster/tools/why/words";
import type { Violation } from "../probe";
import { watchCalls } from "../watch";
import { countMajority } from "./raft-election";

/** Knows what the followers have really confirmed to a leader. Its `progress` is the student's, and may be wrong. */
export class CommitJudge {
  readonly #server: Server;
  /** By term and member, the highest confirmed index. */
  readonly #confirmed = new Map<string, number>();

  constructor(server: Server) {
    this.#server = server;
    // The server may be handling a response already.
    for (const [name, { matchIndex }] of server.progress)
      this.#confirm(name, server.hardState.currentTerm, matchIndex);
    watchCalls(server, "onMessage", ([from, json]) => {
      const message = json as RaftMessage;
      if ("matchIndex" in message) this.#confirm(from, message.term, message.matchIndex);
    });
  }

  /** The highest index that a member is known to have. */
  findLastIndex(member: string): number {
    const { name, log, hardState } = this.#server;
    if (member === name) return log.lastIndex;
    return this.#confirmed.get(`${hardState.currentTerm} ${member}`) ?? 0;
  }

  /** @param holders the number of members that have the committed entry */
  judgeCommit(holders: number): Violation {
    const members = this.#server.replication.servers.length;
    const needed = countMajority(members);
    if (holders >= needed) return undefined;
    return say(
      `A commit needs ${needed} of ${members} members. If the leader failed now, this write would be lost.`,
      `${members} 个成员里至少要有 ${needed} 个写入日志，才能提交。如果 Leader 此刻宕机，这次写入就丢了。`,
    );
  }

  #confirm(member: string, term: number, index = 0): void {
    const key = `${term} ${member}`;
    this.#confirmed.set(key, Math.max(index, this.#confirmed.get(key) ?? 0));
  }
}

/** Judges a follower's responses by its log. A leader counts each of them toward a majority. */
export class AppendJudge {
  readonly #server: Server;
  #isSynced = true;

  constructor(server: Server) {
    this.#server = server;
    watchCalls(server.log, "append", ([entries]) => {
      if (entries.length > 0 && server.role !== "leader") this.#isSynced = false;
    });
    watchCalls(server.log, "sync", () => void (this.#isSynced = true));
  }

  /** @param committed the follower's commit index before the request */
  judgeResponse(
    { prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendEntries,
    { success, matchIndex = 0 }: AppendEntriesResponse,
    committed: number,
  ): Violation {
    const { log, commitIndex } = this.#server;
    const sent = [{ index: prevLogIndex, term: prevLogTerm }, ...entries];
    const matching = sent.findLast(({ index, term }) => log.term(index) === term);
    const verified = Math.max(committed, matching?.index ?? 0);
    if (success && matchIndex > verified) {
      return say(
        `A follower confirms only entries that it is known to share with the leader. Here those end at index ${verified}.`,
        `Follower 只能确认已知与 Leader 一致的条目，这里只到索引 ${verified}。`,
      );
    }
    if (success && !this.#isSynced) {
      return say(
        "A follower must sync its log before it confirms an entry. Otherwise a crash can lose a committed write.",
        "Follower 必须先把日志 sync 到磁盘，再回复确认。否则一次崩溃就可能丢掉已提交的写入。",
      );
    }
    const safe = Math.max(committed, Math.min(leaderCommit, verified));
    if (commitIndex <= safe) return undefined;
    return say(
      `It committed up to index ${commitIndex}, but its entries are known to be on a majority only up to ${safe}.`,
      `它提交到了索引 ${commitIndex}，但它的条目只到索引 ${safe} 才确定写入了多数成员。`,
    );
  }
}
