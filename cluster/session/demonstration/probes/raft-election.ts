import type { RaftMessage, RequestVote } from "@reconcile/api";
import type * as HardState from "@/labs/raft-election/solution/hard_state";
import type * as UpToDate from "@/labs/raft-election/solution/up_to_date";
import type * as ElectionTimer from "@/labs/raft-election/solution/election_timer";
import type * as Votes from "@/labs/raft-election/solution/votes";
import type * as Handlers from "@/labs/raft-election/solution/handlers";
import type * as Raft from "@/labs/raft-election/solution/raft";
import type { Text } from "@/lib/contract/text";
import { configMaps, etcdMembers } from "../objects";
import { code, codeList, countOf, highlight, type Finding, type Probes } from "../probe";
import {
  createSaveJudge,
  judgeComparison,
  judgeWin,
  RoleJudge,
  stepDownRule,
  VoteJudge,
} from "../rules/raft-election";
import { onceForEach, watchCalls, watchInstances, watchResults } from "../watch";

const members = { objects: [etcdMembers], picture: "raft" } as const;
const withConfigMaps = { ...members, objects: [etcdMembers, configMaps] } as const;

const vote: Text = { en: "vote", zh: "赞成" };
const refusal: Text = { en: "refusal", zh: "反对" };
const heartbeat: Text = { en: "heartbeat", zh: "心跳" };
const votedFor = (name: string): Text => ({ en: `voted for ${name}`, zh: `投给了 ${name}` });

function describeRole(
  { name, role, hardState }: Raft.Raft,
  servers: readonly string[],
  wasLeader: boolean,
): Omit<Finding, "call"> {
  const term = hardState.currentTerm;
  const others = servers.filter((one) => one !== name);
  const broadcast = (label: Text) => ({
    places: highlight(name),
    send: others.map((to) => ({ from: name, to, label })),
  });
  if (role === "candidate") {
    return {
      en: `${code(name)} started an election for term ${term}.`,
      zh: `${code(name)} 发起了任期 ${term} 的选举。`,
      marks: broadcast({ en: "vote for me", zh: "拉票" }),
    };
  }
  if (role === "leader") {
    return {
      isYes: true,
      en: `${code(name)} became the leader of term ${term}.`,
      zh: `${code(name)} 当选为任期 ${term} 的 Leader。`,
      marks: broadcast(heartbeat),
    };
  }
  return {
    en: `${code(name)} ${wasLeader ? "stepped down, and is" : "is"} a follower in term ${term}.`,
    zh: `${code(name)} ${wasLeader ? "退位，" : ""}成为任期 ${term} 的 Follower。`,
    marks: { places: highlight(name, wasLeader ? { en: "stepped down", zh: "退位" } : undefined) },
  };
}

function describeStaleLeader({ name, hardState }: Raft.Raft, later: number): Omit<Finding, "call"> {
  return {
    violation: stepDownRule,
    en: `${code(name)} heard of term ${later}, and stayed the leader of term ${hardState.currentTerm}.`,
    zh: `${code(name)} 收到了任期 ${later} 的消息，却仍在当任期 ${hardState.currentTerm} 的 Leader。`,
    marks: { places: highlight(name) },
  };
}

export const raftElection: Probes = {
  "raft-election/hard_state.ts": {
    ...members,
    attach(file: typeof HardState, { report, process }) {
      watchInstances(file, "HardStateStore", (store, [disk]) => {
        const judgeSave = createSaveJudge(disk);
        const { currentTerm, votedFor: restored } = store;
        const name = code(process());
        report({
          call: "HardStateStore",
          en: `${name} restarted in term ${currentTerm}, with ${restored ? `its vote for ${code(restored)}` : "no vote"}.`,
          zh: `${name} 重启后处于任期 ${currentTerm}，${restored ? `记得自己投给了 ${code(restored)}` : "没有投票记录"}。`,
          marks: { places: highlight(process(), restored ? votedFor(restored) : undefined) },
        });
        watchResults(store, "save", (_, [term, candidate]) => {
          if (candidate === null) return;
          report({
            call: "save",
            // A store may skip the write of a vote that it has read from the disk.
            violation: term === currentTerm && candidate === restored ? undefined : judgeSave(),
            en: `${code(process())} saved its vote for ${code(candidate)} in term ${term}.`,
            zh: `${code(process())} 保存了任期 ${term} 里投给 ${code(candidate)} 的一票。`,
            marks: { places: highlight(process(), votedFor(candidate)) },
          });
        });
      });
    },
  },
  "raft-election/up_to_date.ts": {
    ...withConfigMaps,
    attach(file: typeof UpToDate, { report, process }) {
      watchResults(file, "isUpToDate", (isYes, [theirs, own]) =>
        report({
          call: "isUpToDate",
          isYes,
          violation: judgeComparison(isYes, theirs, own),
          en: `The candidate's log is ${isYes ? "up to date" : "out of date"}. It ends at index ${theirs.lastIndex} in term ${theirs.lastTerm}, and the voter's at index ${own.lastIndex} in term ${own.lastTerm}.`,
          zh: `候选者的日志${isYes ? "足够新" : "已经落后"}：它的末尾是任期 ${theirs.lastTerm} 的索引 ${theirs.lastIndex}，投票者的是任期 ${own.lastTerm} 的索引 ${own.lastIndex}。`,
          marks: {
            places: highlight(
              process(),
              isYes
                ? { en: "candidate is up to date", zh: "候选者足够新" }
                : { en: "candidate is behind", zh: "候选者已落后" },
              isYes,
            ),
          },
        }),
      );
    },
  },
  "raft-election/election_timer.ts": {
    ...members,
    attach(file: typeof ElectionTimer, { report, now, process }) {
      watchInstances(file, "ElectionTimer", (_, [timers, , shortest]) => {
        let last: { readonly setAt: number; readonly timeout: number } | undefined;
        watchResults(timers, "cancel", (_, [name]) => {
          if (name === "election") last = undefined;
        });
        watchResults(timers, "set", (_, [name, next]) => {
          if (name !== "election") return;
          const { setAt, timeout } = last ?? { setAt: now(), timeout: next };
          last = { setAt: now(), timeout: next };
          // Each heartbeat resets the timer, so only the timeouts of a silence are listed.
          const waited = now() - setAt;
          if (waited < shortest) return;
          const isYes = waited >= Math.floor(timeout);
          const drawn = `${Math.round(timeout)} ms`;
          report({
            call: "reset",
            isYes,
            en: `${code(process())} had drawn a timeout of ${drawn}, which ${isYes ? "ran out" : `was reset after ${Math.round(waited)} ms`}.`,
            zh: `${code(process())} 抽到的超时是 ${drawn}，${isYes ? "已经到期" : `在 ${Math.round(waited)} ms 时被重置`}。`,
            marks: { places: highlight(process(), drawn) },
          });
        });
      });
    },
  },
  "raft-election/votes.ts": {
    ...withConfigMaps,
    attach(file: typeof Votes, { report, process }) {
      watchInstances(file, "Votes", (votes, [servers]) => {
        const granted = new Set<string>();
        const refused = new Set<string>();
        watchResults(votes, "record", (_, [server, isGranted]) =>
          (isGranted ? granted : refused).add(server),
        );
        watchResults(votes, "result", (result) => {
          const to = process();
          const isYes = result === "pending" ? undefined : result === "won";
          const count = countOf(granted.size, "vote");
          const voters = [...granted, ...refused].filter((name) => name !== to);
          report({
            call: "result",
            // A member that is cut off campaigns again and again.
            subject: `${to} ${voters.join()}`,
            isYes,
            violation: isYes ? judgeWin(granted.size, servers.length) : undefined,
            en: `The election is ${code(result)}, with ${count} (${codeList(granted)}) and ${countOf(refused.size, "refusal")}.`,
            zh: `${granted.size} 票赞成（${codeList(granted)}），${refused.size} 票反对，判定选举结果为 ${code(result)}。`,
            marks: {
              places: highlight(to, { en: count, zh: `${granted.size} 票` }, isYes),
              send: voters.map((from) => ({ from, to, label: granted.has(from) ? vote : refusal })),
            },
          });
        });
      });
    },
  },
  "raft-election/handlers.ts": {
    ...members,
    attach(file: typeof Handlers, { report }) {
      let request: RequestVote;
      const watchVotes = onceForEach((raft: Raft.Raft) => {
        const judge = new VoteJudge();
        watchResults(raft, "send", (_, [to, message]) => {
          if (message.type !== "RequestVoteResponse") return;
          const { voteGranted: isYes, term } = message;
          report({
            call: "handleRequestVote",
            isYes,
            violation: isYes ? judge.judgeVote(request, term, raft.log) : undefined,
            en: `${code(raft.name)} ${isYes ? "voted" : "refused to vote"} for ${code(to)} in term ${term}.`,
            zh: `${code(raft.name)} 在任期 ${term} ${isYes ? "把票投给了" : "拒绝投票给"} ${code(to)}。`,
            marks: {
              places: highlight(raft.name),
              send: [{ from: raft.name, to, label: isYes ? vote : refusal }],
            },
          });
        });
      });
      watchCalls(file, "handleRequestVote", ([raft, , latest]) => {
        request = latest;
        watchVotes(raft);
      });
      watchCalls(file, "handleRequestVoteResponse", ([raft, from, { voteGranted, term }]) => {
        if (raft.role !== "candidate") return undefined;
        return () =>
          report({
            call: "handleRequestVoteResponse",
            en: `${code(raft.name)} got ${voteGranted ? "a vote" : "a refusal"} from ${code(from)} for term ${term}, and is now ${code(raft.role)}.`,
            zh: `${code(raft.name)} 收到 ${code(from)} 在任期 ${term} 的${voteGranted ? "赞成票" : "反对票"}，现在的角色是 ${code(raft.role)}。`,
            marks: { places: highlight(raft.name) },
          });
      });
      watchResults(file, "handleAppendEntries", (_, [{ name, leaderId, hardState }]) => {
        if (leaderId === null) return;
        report({
          call: "handleAppendEntries",
          subject: name,
          en: `${code(name)} accepted ${code(leaderId)} as the leader of term ${hardState.currentTerm}.`,
          zh: `${code(name)} 承认 ${code(leaderId)} 是任期 ${hardState.currentTerm} 的 Leader。`,
          marks: {
            places: highlight(name),
            send: [{ from: leaderId, to: name, label: heartbeat }],
          },
        });
      });
    },
  },
  "raft-election/raft.ts": {
    ...members,
    attach(file: typeof Raft, { report, now }) {
      watchInstances(file, "Raft", (raft, [, config]) => {
        const judge = new RoleJudge(config, now);
        const readRole = () => ({ role: raft.role, term: raft.hardState.currentTerm });
        for (const call of ["onTimer", "onMessage"] as const) {
          watchCalls(raft, call, ([from, json]) => {
            const before = readRole();
            const message = json as RaftMessage | undefined;
            if (message) judge.noteMessage(from, message, before.term);
            return () => {
              const after = readRole();
              const wasLeader = before.role === "leader";
              if (after.role !== before.role || after.term !== before.term) {
                const violation = judge.judgeChange(before, after);
                report({ call, violation, ...describeRole(raft, config.servers, wasLeader) });
              } else if (wasLeader && message && message.term > after.term)
                report({ call, ...describeStaleLeader(raft, message.term) });
            };
          });
        }
      });
    },
  },
};
