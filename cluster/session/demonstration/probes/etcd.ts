import type * as SortedMap from "@/labs/mvcc-store/solution/sorted_map";
import type * as KeyIndex from "@/labs/mvcc-store/solution/key_index";
import type * as UpToDate from "@/labs/raft-election/solution/up_to_date";
import type * as Votes from "@/labs/raft-election/solution/votes";
import type * as Handlers from "@/labs/raft-election/solution/handlers";
import type * as Follower from "@/labs/raft-log/solution/follower";
import { configMaps, etcdMembers, leases } from "../objects";
import { code, codeList, countOf, type Probes } from "../probe";
import { watchCalls, watchInstances, watchResults } from "../watch";

export const etcd: Probes = {
  "zk-recipes": { objects: [leases] },
  "mvcc-store/key_index.ts": {
    objects: [configMaps],
    attach(file: typeof KeyIndex, { report, loadFile }) {
      // An index doesn't know its key, but the store's map does.
      watchInstances(loadFile("sorted_map") as typeof SortedMap, "SortedMap", (map) =>
        watchResults(map, "set", (_, [key, index]) => {
          if (!(index instanceof file.KeyIndex) || !key.includes("/configmaps/default/")) return;
          const name = code(key.split("/").at(-1));
          watchResults(index, "get", (found) =>
            report({
              call: "get",
              subject: key,
              isYes: Boolean(found),
              en: found
                ? `Found ${name} in version ${found.version}, written at revision ${found.modified.main}.`
                : `Found no ${name}.`,
              zh: found
                ? `查到 ${name} 的第 ${found.version} 个版本，写入于 revision ${found.modified.main}。`
                : `没有查到 ${name}。`,
            }),
          );
          watchResults(index, "tombstone", (isDeleted, [{ main }]) => {
            if (!isDeleted) return;
            report({
              call: "tombstone",
              en: `Marked ${name} as deleted at revision ${main}.`,
              zh: `在 revision ${main} 把 ${name} 标记为已删除。`,
            });
          });
        }),
      );
    },
  },
  "raft-election/up_to_date.ts": {
    objects: [etcdMembers, configMaps],
    attach(file: typeof UpToDate, { report }) {
      watchResults(file, "isUpToDate", (isYes, [theirs, own]) =>
        report({
          call: "isUpToDate",
          isYes,
          en: `The candidate's log is ${isYes ? "up to date" : "out of date"}. It ends at index ${theirs.lastIndex} in term ${theirs.lastTerm}, and the voter's at index ${own.lastIndex} in term ${own.lastTerm}.`,
          zh: `候选者的日志${isYes ? "足够新" : "已经落后"}：它的末尾是任期 ${theirs.lastTerm} 的索引 ${theirs.lastIndex}，投票者的是任期 ${own.lastTerm} 的索引 ${own.lastIndex}。`,
        }),
      );
    },
  },
  "raft-election/votes.ts": {
    objects: [etcdMembers, configMaps],
    attach(file: typeof Votes, { report }) {
      watchInstances(file, "Votes", (votes) => {
        const granted = new Set<string>();
        const refused = new Set<string>();
        watchResults(votes, "record", (_, [server, isGranted]) =>
          (isGranted ? granted : refused).add(server),
        );
        watchResults(votes, "result", (result) =>
          report({
            call: "result",
            isYes: result === "pending" ? undefined : result === "won",
            en: `The election is ${code(result)}, with ${countOf(granted.size, "vote")} (${codeList(granted)}) and ${countOf(refused.size, "refusal")}.`,
            zh: `${granted.size} 票赞成（${codeList(granted)}），${refused.size} 票反对，判定选举结果为 ${code(result)}。`,
          }),
        );
      });
    },
  },
  "raft-election/handlers.ts": {
    objects: [etcdMembers],
    attach(file: typeof Handlers, { report }) {
      const watched = new WeakSet<object>();
      watchCalls(file, "handleRequestVote", ([raft]) => {
        if (watched.has(raft)) return;
        watched.add(raft);
        watchResults(raft, "send", (_, [to, message]) => {
          if (message.type !== "RequestVoteResponse") return;
          const { voteGranted: isYes, term } = message;
          report({
            call: "handleRequestVote",
            isYes,
            en: `${code(raft.name)} ${isYes ? "voted" : "refused to vote"} for ${code(to)} in term ${term}.`,
            zh: `${code(raft.name)} 在任期 ${term} ${isYes ? "把票投给了" : "拒绝投票给"} ${code(to)}。`,
          });
        });
      });
      watchCalls(file, "handleRequestVoteResponse", ([raft, from, { voteGranted, term }]) => {
        if (raft.role !== "candidate") return undefined;
        return () =>
          report({
            call: "handleRequestVoteResponse",
            en: `${code(raft.name)} got ${voteGranted ? "a vote" : "a refusal"} from ${code(from)} for term ${term}, and is now ${code(raft.role)}.`,
            zh: `${code(raft.name)} 收到 ${code(from)} 在任期 ${term} 的${voteGranted ? "赞成票" : "反对票"}，现在的角色是 ${code(raft.role)}。`,
          });
      });
      watchResults(file, "handleAppendEntries", (_, [{ name, leaderId, hardState }]) => {
        if (leaderId === null) return;
        report({
          call: "handleAppendEntries",
          subject: name,
          en: `${code(name)} accepted ${code(leaderId)} as the leader of term ${hardState.currentTerm}.`,
          zh: `${code(name)} 承认 ${code(leaderId)} 是任期 ${hardState.currentTerm} 的 Leader。`,
        });
      });
    },
  },
  "raft-log/follower.ts": {
    objects: [etcdMembers, configMaps],
    attach(file: typeof Follower, { report }) {
      watchResults(file, "handleAppendEntries", ({ success, matchIndex }, [{ name }, request]) => {
        const { entries, leaderId, term, prevLogTerm } = request;
        const [key] = /configmaps\/default\/[\w.-]+/.exec(JSON.stringify(entries)) ?? [];
        const startsTerm = entries.length > 0 && term !== prevLogTerm;
        if (success && !key && !startsTerm) return;
        const en = key ? `the write of ${code(key)}` : `entries of term ${term}`;
        const zh = key ? `对 ${code(key)} 的写入` : `任期 ${term} 的条目`;
        report({
          call: "handleAppendEntries",
          isYes: success,
          en: success
            ? `${code(name)} accepted ${en} from ${code(leaderId)}, and confirmed index ${matchIndex}.`
            : `${code(name)} rejected ${en} from ${code(leaderId)}.`,
          zh: success
            ? `${code(name)} 接受了 ${code(leaderId)} 发来的${zh}，确认到索引 ${matchIndex}。`
            : `${code(name)} 拒绝了 ${code(leaderId)} 发来的${zh}。`,
        });
      });
    },
  },
};
