import type { AppendEntries, AppendEntriesResponse, Entry, KeyValueCommand } from "@reconcile/api";
import type * as Follower from "@/labs/raft-log/solution/follower";
import type * as Commit from "@/labs/raft-log/solution/commit";
import type * as Progress from "@/labs/raft-log/solution/progress";
import type * as Leader from "@/labs/raft-log/solution/leader";
import type * as Apply from "@/labs/raft-log/solution/apply";
import type * as Snapshot from "@/labs/raft-log/solution/snapshot";
import type { Server } from "@/labs/raft-log/solution/server";
import type { Text } from "@/lib/contract/text";
import { configMaps, etcdMembers } from "../objects";
import { code, codeList, highlight, type Finding, type Probes } from "../probe";
import { AppendJudge, CommitJudge } from "../rules/raft-log";
import { onceForEach, watchCalls, watchInstances, watchResults } from "../watch";

const shown = { objects: [etcdMembers, configMaps], picture: "raft" } as const;

/** Returns the name of the user's ConfigMap or Deployment that an entry writes. Most other entries renew a Lease. */
function findWritten({ command }: Pick<Entry, "command">): string | undefined {
  const request = (command as KeyValueCommand | null)?.operation;
  if (request?.op !== "put") return undefined;
  return /(?:configmaps|deployments)\/default\/(?!kube-root-ca)([\w.-]+)/.exec(request.value)?.[1];
}

/** A member that catches up gets several writes at once. The user has just typed the latest one. */
const findLatestWritten = (entries: readonly Pick<Entry, "command">[]): string | undefined =>
  entries.map(findWritten).findLast(Boolean);

const hasUpTo = (index: number | undefined): Text => ({ en: `has ${index}`, zh: `已有 ${index}` });

function describeAppend(
  name: string,
  { entries, leaderId, term }: AppendEntries,
  { success, matchIndex }: AppendEntriesResponse,
): Finding {
  const written = findLatestWritten(entries);
  const en = written ? `the write of ${code(written)}` : `entries of term ${term}`;
  const zh = written ? `对 ${code(written)} 的写入` : `任期 ${term} 的条目`;
  return {
    call: "handleAppendEntries",
    isYes: success,
    en: success
      ? `${code(name)} accepted ${en} from ${code(leaderId)}, and confirmed index ${matchIndex}.`
      : `${code(name)} rejected ${en} from ${code(leaderId)}.`,
    zh: success
      ? `${code(name)} 接受了 ${code(leaderId)} 发来的${zh}，确认到索引 ${matchIndex}。`
      : `${code(name)} 拒绝了 ${code(leaderId)} 发来的${zh}。`,
    marks: {
      places: highlight(name, success ? hasUpTo(matchIndex) : undefined, success),
      send: [{ from: leaderId, to: name, label: written ?? { en: "entries", zh: "条目" } }],
    },
  };
}

function describeCommit(server: Server, entry: Entry, judge: CommitJudge): Finding {
  const isYes = server.commitIndex >= entry.index;
  const members = server.replication.servers;
  const holders = members.filter((member) => judge.findLastIndex(member) >= entry.index);
  const name = code(findWritten(entry));
  const notes = members.map((member) => [member, { note: hasUpTo(judge.findLastIndex(member)) }]);
  return {
    call: "maybeCommit",
    isYes,
    violation: isYes ? judge.judgeCommit(holders.length) : undefined,
    en: `${isYes ? "Committed" : "Did not commit"} entry ${entry.index}, the write of ${name}. It is on ${holders.length} of ${members.length} members: ${codeList(holders)}.`,
    zh: `条目 ${entry.index}（写入 ${name}）${isYes ? "已提交" : "暂不提交"}。${members.length} 个成员里，${holders.length} 个已写入日志：${codeList(holders)}。`,
    marks: {
      places: {
        ...Object.fromEntries(notes),
        ...highlight(server.name, `commit ${server.commitIndex}`, isYes || undefined),
      },
    },
  };
}

export const raftLog: Probes = {
  "raft-log/follower.ts": {
    ...shown,
    attach(file: typeof Follower, { report }) {
      const judgeOf = onceForEach((server: Server) => new AppendJudge(server));
      watchCalls(file, "handleAppendEntries", ([server, request]) => {
        const judge = judgeOf(server);
        const committed = server.commitIndex;
        return (response) => {
          const { entries, term, prevLogTerm } = request;
          const violation = judge.judgeResponse(request, response, committed);
          const startsTerm = entries.length > 0 && term !== prevLogTerm;
          if (violation || !response.success || startsTerm || findLatestWritten(entries))
            report({ ...describeAppend(server.name, request, response), violation });
        };
      });
    },
  },
  "raft-log/commit.ts": {
    ...shown,
    attach(file: typeof Commit, { report }) {
      /** Returns a function that reports on the leader's latest write of such an object, until it is committed. */
      const watchWrites = onceForEach((server: Server) => {
        const judge = new CommitJudge(server);
        let pending: Entry | undefined;
        const reportPending = (): void => {
          if (!pending || server.role !== "leader") return;
          const finding = describeCommit(server, pending, judge);
          if (finding.isYes) pending = undefined;
          report(finding);
        };
        watchCalls(server.log, "append", ([entries]) => {
          pending =
            server.role === "leader" ? (entries.findLast(findWritten) ?? pending) : undefined;
        });
        // The leader's other code may move the commit index too.
        watchResults(server, "onMessage", () => {
          if (pending && server.commitIndex >= pending.index) reportPending();
        });
        return reportPending;
      });
      watchResults(file, "maybeCommit", (_, [server]) => watchWrites(server)());
    },
  },
  "raft-log/progress.ts": {
    ...shown,
    attach(file: typeof Progress, { report, process }) {
      watchInstances(file, "Progress", (progress) => {
        let isRepairing = false;
        watchCalls(progress, "maybeDecrTo", ([rejected]) => {
          const before = progress.nextIndex;
          return (hasMoved) => {
            if (!hasMoved) return;
            isRepairing = true;
            report({
              call: "maybeDecrTo",
              en: `A follower rejected index ${rejected}. Moved its ${code("nextIndex")} back from ${before} to ${progress.nextIndex}.`,
              zh: `一个 Follower 拒绝了索引 ${rejected}，于是把它的 ${code("nextIndex")} 从 ${before} 退回到 ${progress.nextIndex}。`,
              marks: {
                places: highlight(process(), `nextIndex ${before} → ${progress.nextIndex}`),
              },
            });
          };
        });
        watchCalls(progress, "maybeUpdate", () => {
          const before = progress.matchIndex;
          return (hasMoved) => {
            if (!hasMoved || !isRepairing) return;
            isRepairing = false;
            report({
              call: "maybeUpdate",
              isYes: true,
              en: `Raised that follower's ${code("matchIndex")} from ${before} to ${progress.matchIndex}.`,
              zh: `把这个 Follower 的 ${code("matchIndex")} 从 ${before} 提高到 ${progress.matchIndex}。`,
              marks: {
                places: highlight(process(), `matchIndex ${before} → ${progress.matchIndex}`, true),
              },
            });
          };
        });
      });
    },
  },
  "raft-log/leader.ts": {
    ...shown,
    attach(file: typeof Leader, { report }) {
      let call = "";
      const watchMessages = onceForEach((server: Server) =>
        watchResults(server, "send", (_, [to, message]) => {
          const entries = message.type === "AppendEntries" ? message.entries : [];
          const written = findLatestWritten(entries);
          if (!written) return;
          const range = [...new Set([entries[0]?.index, entries.at(-1)?.index])].join("–");
          report({
            call,
            en: `Sent ${code(to)} the ${entries.length > 1 ? "entries" : "entry"} ${range}, with the write of ${code(written)}.`,
            zh: `把条目 ${range} 发给了 ${code(to)}，其中有对 ${code(written)} 的写入。`,
            marks: {
              places: highlight(server.name),
              send: [{ from: server.name, to, label: range }],
            },
          });
        }),
      );
      watchCalls(file, "propose", ([server]) => {
        call = "propose";
        watchMessages(server);
      });
      watchCalls(file, "handleAppendEntriesResponse", ([server, from, { success }]) => {
        call = "handleAppendEntriesResponse";
        if (success) return;
        report({
          call,
          isYes: false,
          en: `Got a rejection from ${code(from)}.`,
          zh: `收到了 ${code(from)} 的拒绝。`,
          marks: {
            places: highlight(server.name),
            send: [{ from, to: server.name, label: { en: "rejection", zh: "拒绝" }, tone: "fail" }],
          },
        });
      });
    },
  },
  "raft-log/apply.ts": {
    ...shown,
    attach(file: typeof Apply, { report }) {
      const watchMachine = onceForEach(({ name, machine }: Server) =>
        watchResults(machine, "apply", (_, [entry]) => {
          const written = findWritten(entry);
          if (!written) return;
          const note = { en: `executed ${entry.index}`, zh: `已执行 ${entry.index}` };
          report({
            call: "applyCommitted",
            en: `${code(name)} executed entry ${entry.index}, the write of ${code(written)}.`,
            zh: `${code(name)} 执行了条目 ${entry.index}，写入 ${code(written)}。`,
            marks: { places: highlight(name, note) },
          });
        }),
      );
      watchCalls(file, "applyCommitted", ([server]) => watchMachine(server));
    },
  },
  "raft-log/snapshot.ts": {
    ...shown,
    attach(file: typeof Snapshot, { report }) {
      const label: Text = { en: "snapshot", zh: "快照" };
      watchCalls(file, "maybeSnapshot", ([server]) => {
        const before = server.snapshot;
        return () => {
          if (server.snapshot === before) return;
          const index = server.snapshot?.lastIncludedIndex;
          report({
            call: "maybeSnapshot",
            en: `${code(server.name)} took a snapshot at index ${index}. Its log now begins at ${server.log.firstIndex}.`,
            zh: `${code(server.name)} 在索引 ${index} 处做了快照，日志现在从 ${server.log.firstIndex} 开始。`,
            marks: { places: highlight(server.name, label) },
          });
        };
      });
      watchResults(file, "handleInstallSnapshot", ({ matchIndex }, [{ name }, { leaderId }]) =>
        report({
          call: "handleInstallSnapshot",
          isYes: true,
          en: `${code(name)} got a snapshot from ${code(leaderId)}, and confirmed index ${matchIndex}.`,
          zh: `${code(name)} 收到了 ${code(leaderId)} 的快照，确认到索引 ${matchIndex}。`,
          marks: {
            places: highlight(name, hasUpTo(matchIndex), true),
            send: [{ from: leaderId, to: name, label }],
          },
        }),
      );
    },
  },
};
