/** The chapters in which the student breaks the cluster. Each leaves it healthy again. */
import type { Pod } from "@reconcile/api";
import { etcdLeader, memberStatus } from "@/cluster/live/live-etcd";
import { say } from "@/cluster/tools/why/words";
import { inPipelineOrder, isReplication } from "./decision-log";
import { showRunning } from "./journey";
import type { FinaleRun } from "./run";

const noNewPod = say("No new pod was created", "新的 Pod 没有创建出来");

export async function killLeader(run: FinaleRun): Promise<void> {
  const { cluster, causes } = run.live;
  const old = etcdLeader(cluster)!;
  run.beginChapter();
  await run.type(`fault stop ${old}`);
  run.addStop({
    place: "etcd",
    isFault: true,
    title: say("etcd has lost its leader", "etcd 失去了 Leader"),
    say: say(
      `You stopped \`${old}\`. Until the other two members elect a leader, nothing can be written to the cluster.`,
      `你停掉了 \`${old}\`。在另外两个成员选出新 Leader 之前，集群无法写入任何东西。`,
    ),
  });

  const noLeader = say("No new leader was elected", "没有选出新的 Leader");
  await run.expect(15, () => etcdLeader(cluster), noLeader);
  const leader = etcdLeader(cluster)!;
  run.addStop({
    part: "raft",
    place: "etcd",
    title: say(`elected \`${leader}\` as the new leader`, `选出了新的 Leader \`${leader}\``),
    say: say(
      "The heartbeats stopped, so a member's election timer ran out. To win, it needs a majority: its own vote and one more.",
      "心跳停了，某个成员的选举定时器随即到期。要当选，它需要多数票：自己的一票，再加一票。",
    ),
    decisions: run.decisionsOf("raft").filter(({ lab }) => lab === "raft-election"),
  });

  // The API server needs a moment to find the new leader.
  await run.pass(5);
  const written = run.now;
  await run.type("kubectl create configmap proof");
  const proof = { resource: "configmaps", namespace: "default", name: "proof" };
  await run.expect(5, () => causes!.ledger.find(proof), say("The write failed", "写入失败了"));
  run.addStop({
    part: "raft",
    place: "etcd",
    title: say("committed a write with one member down", "少了一个成员，仍然提交了写入"),
    say: say(
      "Two of three members are still a majority, so the cluster accepts writes again.",
      "三个成员剩下两个，仍然是多数，所以集群又能写入了。",
    ),
    send: [{ from: "api", to: "etcd", label: say("write", "写入") }],
    decisions: run.decisionsOf("raft", written).filter(isReplication),
  });

  const { commitIndex } = memberStatus(cluster, leader)!;
  await run.type(`fault heal ${old}`);
  const hasCaughtUp = (): boolean => (memberStatus(cluster, old)?.commitIndex ?? 0) >= commitIndex;
  await run.expect(
    15,
    hasCaughtUp,
    say("The old leader did not catch up", "原来的 Leader 没有追上"),
  );
  const returned = run.decisionsOf("raft").filter(({ process }) => process === old);
  run.addStop({
    part: "raft",
    place: "etcd",
    title: say(`brought \`${old}\` up to date`, `让 \`${old}\` 追上了进度`),
    say: say(
      "The old leader came back, and got the entries that it had missed.",
      "原来的 Leader 回来了，并且补上了错过的日志条目。",
    ),
    decisions: returned.filter((one) => one.lab === "raft-election" || one === returned.at(-1)),
  });
}

export async function cutWatch(run: FinaleRun): Promise<void> {
  const cutOff = ["deployments", "replicasets", "slices"] as const;
  run.beginChapter();
  run.followedKind = "Pod";
  await run.type("fault cut controller-manager");
  const isReplaced = await deletePod(run);
  run.addStop({
    place: "replicasets",
    isFault: true,
    title: say("The controllers have missed a deletion", "控制器错过了一次删除"),
    say: say(
      "You cut the controllers off the network, and deleted the pod. Their cache still has it, so nobody replaces it.",
      "你切断了控制器的网络，然后删掉了 Pod。控制器的缓存里还有这个 Pod，所以没有谁去补一个新的。",
    ),
    send: [{ from: "api", to: "replicasets", label: say("event", "事件"), lost: true }],
    cutOff,
  });

  await run.type("fault kill apiserver");
  await run.pass(5);
  const hasAskedAgain = (): boolean =>
    run.decisionsOf("informer").some(({ file }) => file === "reflector.ts");
  const silent = say("The informer did not ask again", "Informer 没有重新发起请求");
  await run.expect(30, hasAskedAgain, silent);
  run.addStop({
    part: "informer",
    place: "replicasets",
    title: say("noticed the broken watch, and asked again", "发现 watch 断了，重新发起了请求"),
    say: say(
      "A watch can resume from the last version that the Reflector saw. To make that harder, this step also restarts the API server, which then no longer has the missed events.",
      "watch 本来可以从 Reflector 见过的最后一个版本续上。为了增加难度，这一步还重启了 API Server，错过的那些事件已经不在了。",
    ),
    send: [{ from: "replicasets", to: "api", label: "watch", lost: true }],
    decisions: run.decisionsOf("informer"),
    cutOff,
  });

  await run.type("fault heal");
  await run.expect(70, isReplaced, noNewPod);
  const replacedAt = run.tour.tracked("Pod")!.versions[0]!.time;
  const relisted = run.decisionsOf("informer", undefined, replacedAt - 1);
  run.check(
    relisted.some(({ file }) => file === "process_deltas.ts"),
    say("The informer did not report the deletion", "Informer 没有通知这次删除"),
  );
  run.addStop({
    part: "informer",
    place: "replicasets",
    title: say("found the deletion that it had missed", "发现了错过的那次删除"),
    say: say(
      "The network is back. The informer compared a new list with its cache, and reported the deletion. The controller replaced the pod.",
      "网络恢复了。Informer 重新 list，和缓存对比之后发现 Pod 已被删除。控制器收到通知，补了一个新的。",
    ),
    send: [{ from: "api", to: "replicasets", label: "list" }],
    // The new watch has no part in finding the deletion.
    decisions: inPipelineOrder(relisted).filter(({ call }) => call !== "watch"),
    view: { step: "replicaset", wrote: "Pod" },
  });
  await showNewPod(run);
}

export async function failReconcile(run: FinaleRun): Promise<void> {
  run.beginChapter();
  const start = run.now;
  await run.type("kubectl create quota none --hard=pods=0");
  // A quota counts only once its controller has measured the usage.
  await run.pass(1);
  const isReplaced = await deletePod(run);
  const refusal = () => run.tour.tracked("ReplicaSet")?.refusal;
  await run.expect(10, refusal, say("The controller did not try", "控制器没有尝试创建 Pod"));
  run.addStop({
    place: "replicasets",
    isFault: true,
    title: say("The ReplicaSet's reconcile fails", "ReplicaSet 调和失败"),
    say: say(
      "You set a quota of zero pods, and deleted the pod. The controller tries to replace it, and the API server refuses.",
      "你把 Pod 配额设为 0，然后删掉了 Pod。控制器想补一个新的，被 API Server 拒绝了。",
    ),
    send: [
      { from: "replicasets", to: "api", label: "create" },
      { from: "api", to: "replicasets", label: String(refusal()?.status), tone: "fail" },
    ],
  });

  const retries = (from?: number) =>
    run.decisionsOf("workqueue", from).filter(({ file }) => file === "rate_limiters.ts");
  await run.pass(3);
  run.check(retries(start).length > 0, say("No backoff was chosen", "没有安排退避"));
  run.addStop({
    part: "workqueue",
    place: "replicasets",
    title: say("scheduled a retry after each failure", "每次失败后都安排了重试"),
    say: say(
      "A key that fails goes back into the queue. The rate limiter makes it wait first, so that retries don't flood the API server. A new event for the key is handled at once.",
      "失败的 key 会重新入队。限速器先让它等一会儿，以免重试压垮 API Server。如果这个 key 又有新事件，则会立即处理。",
    ),
    decisions: retries(start),
  });

  await run.type("kubectl delete quota none");
  await run.pass(30, isReplaced);
  // Events also queue the key, so only this retry proves the claim of the previous stop.
  if (!isReplaced()) run.stops.pop();
  run.check(isReplaced(), say("No retry created the pod", "Pod 没能通过重试创建出来"));
  await run.pass(0.1);
  run.addStop({
    part: "workqueue",
    place: "replicasets",
    title: say("retried the key until it succeeded", "一直重试到调和成功"),
    say: say(
      "You removed the quota. No event tells the ReplicaSet controller about that, so only the retry could create the pod.",
      "你删掉了配额。没有任何事件会把这件事告诉 ReplicaSet 控制器，Pod 能创建出来，全靠这次重试。",
    ),
    send: [{ from: "replicasets", to: "api", label: "Pod", tone: "ok" }],
    decisions: retries()
      .filter(({ call }) => call === "forget")
      .slice(0, 1),
    view: { step: "replicaset", wrote: "Pod" },
  });
  await showNewPod(run);
}

/** Returns a function that tells whether the pod has been replaced. */
async function deletePod(run: FinaleRun): Promise<() => boolean> {
  const findName = () => run.tour.object<Pod>("Pod")?.metadata?.name;
  const old = findName();
  await run.type(`kubectl delete pod ${old}`);
  await run.expect(10, () => findName() !== old, say("The pod was not deleted", "Pod 没有删掉"));
  return () => (findName() ?? old) !== old;
}

const showNewPod = (run: FinaleRun): Promise<void> =>
  showRunning(
    run,
    say("The cluster has recovered", "集群恢复了"),
    say(
      "A new pod went through admission, Raft and the scheduler, and the Service answers again.",
      "新的 Pod 又走了一遍准入链、Raft 和调度器，Service 重新有了响应。",
    ),
  );
