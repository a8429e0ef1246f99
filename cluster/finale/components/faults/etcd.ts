/** The student stops one member of etcd or two, and then writes. */
import type { Text } from "@/lib/contract/text";
import { etcdLeader, memberStatus } from "@/cluster/live/live-etcd";
import { code } from "@/cluster/session/demonstration/probe";
import { say, joinSentences } from "@/cluster/tools/why/words";
import type { LoggedDecision } from "../../decision-log";
import type { Victim } from "../../protocol";
import { isReplication } from "../journey";
import type { ComponentsRun } from "../run";
import type { Fault } from "./fault";

const bothFollowers = "followers";

const nameMembers = (members: readonly string[]): Text =>
  say(members.map(code).join(" and "), members.map(code).join(" 和 "));

function listFollowers({ live: { cluster } }: ComponentsRun): string[] {
  return cluster.etcdMembers.filter((name) => name !== etcdLeader(cluster));
}

export const stopEtcd: Fault = {
  ask(run) {
    const followers = listFollowers(run);
    const members = run.live.cluster.etcdMembers.map((id): Victim => ({
      id,
      label: followers.includes(id)
        ? say(code(id), code(id))
        : say(`${code(id)}, the leader`, `${code(id)}（Leader）`),
      action: say(`Stop ${id}`, `停掉 ${id}`),
      marks: [`member:${id}`],
    }));
    const both: Victim = {
      id: bothFollowers,
      label: say("Both followers", "两个 Follower"),
      action: say("Stop both followers", "停掉两个 Follower"),
      marks: followers.map((id) => `member:${id}`),
    };
    return {
      place: "etcd",
      say: say(
        "You stop a part of etcd. A few seconds later, you create a ConfigMap.",
        "先停掉 etcd 的一部分成员，过几秒再创建一个 ConfigMap。",
      ),
      victims: [...members, both],
      ask: say("What happens to that write?", "这次写入会怎样？"),
      answers: [
        { id: "same", label: say("The same leader commits it.", "由原来的 Leader 提交。") },
        { id: "new", label: say("A new leader commits it.", "由新选出的 Leader 提交。") },
        {
          id: "blocked",
          label: say("It can't be committed until a member is back.", "有成员恢复之前，无法提交。"),
        },
      ],
    };
  },

  async play(run, victim) {
    const old = etcdLeader(run.live.cluster)!;
    const stopped = victim === bothFollowers ? listFollowers(run) : [victim];
    await run.type(...stopped.map((member) => `fault stop ${member}`));
    const { en, zh } = nameMembers(stopped);
    run.addStop({
      place: "etcd",
      isFault: true,
      title:
        victim === old
          ? say("etcd has lost its leader", "etcd 失去了 Leader")
          : victim === bothFollowers
            ? say("etcd's leader is alone", "etcd 只剩下 Leader")
            : say("etcd has lost a follower", "etcd 少了一个 Follower"),
      say: say(`You stopped ${en}.`, `你停掉了 ${zh}。`),
    });
    if (victim === old) await showElection(run);
    const isCommitted = await showWrite(run, old, stopped);
    await showReturn(run, stopped, !isCommitted);
  },
};

async function showElection(run: ComponentsRun): Promise<void> {
  const { cluster } = run.live;
  await run.pass(15, () => etcdLeader(cluster));
  const leader = etcdLeader(cluster);
  if (!leader) {
    run.settle({
      answer: "blocked",
      reason: say(
        "The other two members are a majority, but they elected no leader in 15 seconds. Only a leader can commit.",
        "剩下的两个成员已经是多数，却过了 15 秒还没选出 Leader。没有 Leader，就无法提交。",
      ),
    });
  }
  run.check(leader, say("No new leader was elected", "没有选出新的 Leader"));
  run.addStop({
    part: "raft",
    place: "etcd",
    title: say(`elected ${code(leader)} as the new leader`, `选出了新的 Leader ${code(leader)}`),
    say: say(
      "The heartbeats stopped, so a member's election timer ran out.",
      "心跳停了，某个成员的选举定时器随即到期。",
    ),
    ifCorrect: say(
      "To win, it needs a majority: its own vote and one more.",
      "要当选，它需要多数票：自己的一票，再加一票。",
    ),
    decisions: run.decisionsOf("raft").filter(({ lab }) => lab === "raft-election"),
  });
}

/** Returns whether the write was committed. */
async function showWrite(
  run: ComponentsRun,
  old: string,
  stopped: readonly string[],
): Promise<boolean> {
  const { cluster, causes } = run.live;
  const hasMajority = stopped.length === 1;
  // The API server needs a moment to find a new leader.
  await run.pass(stopped.includes(old) ? 5 : 2);
  const earlier = causes!.ledger.all().filter(({ name }) => name.startsWith("proof")).length;
  const name = earlier === 0 ? "proof" : `proof-${earlier + 1}`;
  const written = run.now;
  await run.type(`kubectl create configmap ${name}`);
  const isCommitted = !!causes!.ledger.find({ resource: "configmaps", namespace: "default", name });
  const leader = etcdLeader(cluster);
  run.settle({
    answer: !isCommitted ? "blocked" : leader === old ? "same" : "new",
    reason: explainWrite({ isCommitted, hasMajority, old, leader }),
  });
  run.check(isCommitted || !hasMajority, say("The write failed", "写入失败了"));
  const decisions = run.decisionsOf("raft", written);
  run.addStop({
    part: "raft",
    place: "etcd",
    title: !isCommitted
      ? say("did not commit the write", "没有提交这次写入")
      : hasMajority
        ? say("committed a write with one member down", "少了一个成员，仍然提交了写入")
        : say("committed a write with two members down", "少了两个成员，却仍然提交了写入"),
    say: say("The API server passed the write on to etcd.", "API Server 把这次写入交给了 etcd。"),
    ifCorrect: say(
      "A write counts only once two of the three members have it in their logs.",
      "三个成员里要有两个写入日志，这次写入才算数。",
    ),
    send: [{ from: "api", to: "etcd", label: say("write", "写入") }],
    decisions: isCommitted ? decisions.filter(isReplication) : decisions,
  });
  return isCommitted;
}

interface Write {
  readonly isCommitted: boolean;
  readonly hasMajority: boolean;
  /** The leaders before the fault and after the write. */
  readonly old: string;
  readonly leader: string | undefined;
}

function explainWrite({ isCommitted, hasMajority, old, leader }: Write): Text {
  if (!hasMajority) {
    return isCommitted
      ? say(
          `${code(old)} committed it alone, which Raft forbids. The other two could elect a leader that lacks the write.`,
          `${code(old)} 独自完成了提交，这是 Raft 不允许的：另外两个成员完全可能选出一个没有这次写入的 Leader。`,
        )
      : say(
          "One of three members is no majority. etcd stops instead of accepting a write that it could lose.",
          "三个成员只剩一个，凑不够多数。etcd 宁可停止服务，也不接受可能丢失的写入。",
        );
  }
  if (!isCommitted) {
    return say(
      "The two running members are a majority, so they should have committed it.",
      "还在运行的两个成员已经是多数，本来应该能提交。",
    );
  }
  return leader === old
    ? say(
        `${code(old)} kept sending heartbeats, so no election was needed. With the other follower, it still has a majority.`,
        `${code(old)} 的心跳没有断，不需要重新选举。它加上另一个 Follower，仍然是多数。`,
      )
    : say(
        `${code(leader)} took over from ${code(old)}. The two running members are a majority, both for an election and for a commit.`,
        `${code(leader)} 接替了 ${code(old)}。还在运行的两个成员是多数，足以完成选举和提交。`,
      );
}

const catchesUp = say(
  "The leader sends a returning member the entries that it has missed.",
  "成员恢复之后，Leader 会把它错过的日志条目补发给它。",
);
const commitsLate = say(
  "That commits the write after all, although kubectl has reported a timeout.",
  "那次写入也因此提交了，尽管 kubectl 已经报告了超时。",
);

async function showReturn(
  run: ComponentsRun,
  stopped: readonly string[],
  hasTimedOut: boolean,
): Promise<void> {
  const { cluster } = run.live;
  const logs = cluster.etcdMembers.map((name) => memberStatus(cluster, name)?.lastIndex ?? 0);
  const lastIndex = Math.max(...logs);
  await run.type(...stopped.map((member) => `fault heal ${member}`));
  const hasCaughtUp = (): boolean =>
    stopped.every((name) => (memberStatus(cluster, name)?.commitIndex ?? 0) >= lastIndex);
  await run.expect(15, hasCaughtUp, say("A member did not catch up", "恢复的成员没有追上进度"));
  const all = run.decisionsOf("raft");
  const isLastOfLog = (decision: LoggedDecision): boolean =>
    decision ===
    all.findLast(({ lab, process }) => lab === "raft-log" && process === decision.process);
  const ofMembers = all.filter(
    (one) => stopped.includes(one.process) && (one.lab === "raft-election" || isLastOfLog(one)),
  );
  // The write that has timed out is still in the leader's log.
  const late = hasTimedOut ? all.filter(({ call, isYes }) => call === "maybeCommit" && isYes) : [];
  const { en, zh } = nameMembers(stopped);
  run.addStop({
    part: "raft",
    place: "etcd",
    title: say(`brought ${en} up to date`, `让 ${zh} 追上了进度`),
    say: late.length > 0 ? joinSentences(catchesUp, commitsLate) : catchesUp,
    decisions: [...ofMembers, ...late],
  });
}
