import type { Disk, RaftConfig, RaftMessage, RaftRole, RequestVote } from "@reconcile/api";
import { isUpToDate, type LastEntry } from "@/labs/raft-election/solution/up_to_date";
import { say } from "@/cluster/tools/why/words";
import { code, type Violation } from "../probe";
import { watchCalls } from "../watch";

export const countMajority = (members: number): number => Math.floor(members / 2) + 1;

export interface RoleInTerm {
  readonly role: RaftRole;
  readonly term: number;
}

export const stepDownRule = say(
  "A leader must step down when it hears of a later term.",
  "Leader 得知有更新的任期，就必须退位。",
);

const logRule = say(
  "Of two logs, the one with the later last term is more up to date. With the same last term, it is the longer one. A candidate's log must be at least as up to date as the voter's.",
  "比较两份日志，先看末尾条目的任期，任期相同再看长度。候选者的日志不能比投票者的旧。",
);

export function judgeWin(votes: number, members: number): Violation {
  const needed = countMajority(members);
  if (votes >= needed) return undefined;
  return say(
    `An election is won with ${needed} of ${members} votes, and this member has ${votes}.`,
    `${members} 个成员里要得到 ${needed} 票才能当选，而它得了 ${votes} 票。`,
  );
}

export const judgeComparison = (result: boolean, theirs: LastEntry, own: LastEntry): Violation =>
  result === isUpToDate(theirs, own) ? undefined : logRule;

/** Judges one member's changes of role by the messages that it has received. */
export class RoleJudge {
  readonly #config: RaftConfig;
  readonly #now: () => number;
  /** By term, the other members that have voted for this one. */
  readonly #voters = new Map<number, Set<string>>();
  #lastHeartbeat = -Infinity;

  constructor(config: RaftConfig, now: () => number) {
    this.#config = config;
    this.#now = now;
  }

  /** @param term the member's term before it handles the message */
  noteMessage(from: string, message: RaftMessage, term: number): void {
    if (message.type === "AppendEntries" && message.term >= term) this.#lastHeartbeat = this.#now();
    if (message.type === "RequestVoteResponse" && message.voteGranted)
      this.#voters.set(message.term, new Set(this.#voters.get(message.term)).add(from));
  }

  judgeChange(before: RoleInTerm, { role, term }: RoleInTerm): Violation {
    const { servers, electionTimeout } = this.#config;
    const votes = 1 + (this.#voters.get(term)?.size ?? 0);
    if (role === "leader") return judgeWin(votes, servers.length);
    if (role === "follower") return undefined;
    if (term <= before.term)
      return say("Each election needs a new term.", "每次选举都必须使用新的任期。");
    const silence = Math.ceil(this.#now() - this.#lastHeartbeat);
    if (silence >= electionTimeout) return undefined;
    return say(
      `A member starts an election only after ${electionTimeout} ms without a heartbeat. The last one came ${silence} ms ago.`,
      `至少 ${electionTimeout} ms 没有收到心跳，才能发起选举；而它在 ${silence} ms 之前刚收到过。`,
    );
  }
}

/** Judges the votes that one member grants. */
export class VoteJudge {
  /** By term, the first candidate that got the member's vote. */
  readonly #candidates = new Map<number, string>();

  /** @param term the voter's term */
  judgeVote(request: RequestVote, term: number, log: LastEntry): Violation {
    const { candidateId, lastLogIndex: lastIndex, lastLogTerm: lastTerm } = request;
    if (request.term < term) {
      return say(
        `The request is from term ${request.term}. A candidate of an earlier term gets no vote.`,
        `这个请求来自任期 ${request.term}。任期已经过时的候选者不能得票。`,
      );
    }
    const first = this.#candidates.get(term) ?? candidateId;
    this.#candidates.set(term, first);
    if (first === candidateId) return judgeComparison(true, { lastIndex, lastTerm }, log);
    return say(
      `A member has one vote in each term, and this one has already voted for ${code(first)}.`,
      `每个任期只能投一票，而它已经投给了 ${code(first)}。`,
    );
  }
}

/** Returns a function that judges whether a store has synced its latest write. */
export function createSaveJudge(disk: Disk): () => Violation {
  let isWritten = false;
  let isDurable = false;
  watchCalls(disk, "write", () => {
    isWritten = true;
    isDurable = false;
  });
  watchCalls(disk, "sync", () => void (isDurable = isWritten));
  const rule = say(
    "A vote must be written to the disk and synced. Otherwise a crash lets the member vote twice.",
    "投票必须写入磁盘并 sync，否则成员崩溃之后可能再投一次。",
  );
  return () => (isDurable ? undefined : rule);
}
