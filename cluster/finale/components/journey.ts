/** The first chapter: the tour's `kubectl apply`, with a stop at each of the five parts. */
import type { Pod } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { Moment } from "@/cluster/live/causes/facts";
import { etcdLeader } from "@/cluster/live/live-etcd";
import { countOf } from "@/cluster/session/demonstration/probe";
import { say } from "@/cluster/tools/why/words";
import { applyCommand, fillFirstNode } from "@/cluster/tours/apply/files";
import type { StepId } from "@/cluster/tours/apply/run";
import type { PlaceId } from "@/cluster/tours/apply/setting";
import type { Decision } from "../protocol";
import { MissedEventError } from "../run";
import type { ComponentsRun } from "./run";

/** n1 is nearly full and n3 has a soft taint, so the scheduler has to filter and to score. */
const setUp = [...fillFirstNode, "kubectl taint node n3 spot:PreferNoSchedule", "sleep 1"];

/** About twice as long as the reference takes, in seconds. */
const patience = 10;

/** Whether a decision takes a write toward its commit. */
export const isReplication = ({ lab, call, isYes }: Decision): boolean =>
  lab === "raft-log" && !(call === "maybeCommit" && !isYes);

export async function apply(run: ComponentsRun): Promise<void> {
  run.boot();
  const { tour } = run;
  await tour.session.play(setUp);
  run.beginChapter();
  tour.start = run.now;
  const applied = await tour.session.play([applyCommand]);
  await run.pass(patience, () => tour.forwardsTo);

  const moments = tour.moments();
  function reached(step: StepId, missed: Text): Moment {
    const moment = moments[step];
    if (moment) return moment;
    run.print(applied);
    throw new MissedEventError(missed);
  }
  const stored = reached("etcd", say("The Deployment was not stored", "Deployment 没有写入 etcd"));
  showWrite(run, stored);
  const created = reached("replicaset", say("No pod was created", "Pod 没有创建出来"));
  showControllers(run, stored, moments.deployment ?? created, created);
  showPlacement(run, created, reached("scheduler", say("The pod got no node", "Pod 没有分到节点")));
  run.print(applied);
  await showRunning(
    run,
    say("Your web server is running", "你的 Web 服务跑起来了"),
    say(
      "The kubelet started the container, and the Service leads to it. Now break the cluster, and see whether it recovers.",
      "kubelet 启动了容器，通过 Service 已经能访问它。接下来动手制造故障，看看集群能不能恢复。",
    ),
  );
}

function showWrite(run: ComponentsRun, stored: Moment): void {
  const { start } = run.tour;
  const admitted = run.decisionsOf("admission", start, stored.time);
  run.addStop({
    part: "admission",
    place: "api",
    title: say("let the Deployment in", "放行了 Deployment"),
    say: say(
      "kubectl sent a Deployment to the API server. Before an object is stored, the chain lets its plugins change it, and then lets them refuse it.",
      "kubectl 把 Deployment 发给了 API Server。对象写入之前，准入链先让各个插件修改它，再让它们决定是否拒绝。",
    ),
    send: [{ from: "kubectl", to: "api", label: "Deployment" }],
    decisions: admitted,
    time: admitted.at(-1)?.time ?? start,
    view: { step: "checks", revision: stored.revision - 1 },
  });
  const replicated = run.decisionsOf("raft", start, stored.time).filter(isReplication);
  const elected = run
    .decisionsOf("raft", 0, stored.time)
    .findLast(({ file, isYes }) => file === "raft.ts" && isYes);
  const leader = elected?.process ?? etcdLeader(run.live.cluster);
  run.addStop({
    part: "raft",
    place: "etcd",
    title: say("committed the Deployment to etcd", "把 Deployment 提交到了 etcd"),
    say: say(
      `etcd has three members, which have elected \`${leader}\`.`,
      `etcd 有三个成员，它们选出的 Leader 是 \`${leader}\`。`,
    ),
    ifCorrect: say(
      "A write counts only once a majority of them have it in their logs.",
      "一次写入要进入多数成员的日志，才算数。",
    ),
    send: [{ from: "api", to: "etcd", label: say("write", "写入") }],
    decisions: [...(elected ? [elected] : []), ...replicated],
    time: stored.time,
    view: { step: "etcd", revision: stored.revision, wrote: "Deployment" },
  });
}

function showControllers(
  run: ComponentsRun,
  stored: Moment,
  expanded: Moment,
  created: Moment,
): void {
  const informed = run.decisionsOf("informer", stored.time, expanded.time);
  run.addStop({
    part: "informer",
    place: "deployments",
    title: say("told the controller about the Deployment", "把 Deployment 通知给了控制器"),
    say: say("The API server calls no controller.", "API Server 不会调用控制器。"),
    ifCorrect: say(
      "A controller's informer watches it, puts each change into a cache, and then calls the controller's handler.",
      "控制器的 Informer 一直 watch 着 API Server，先把每次变化写进缓存，再调用控制器的处理函数。",
    ),
    send: [{ from: "api", to: "deployments", label: "watch" }],
    decisions: informed,
    time: informed.at(-1)?.time ?? stored.time,
    view: { step: "etcd", revision: stored.revision },
  });

  run.addStop({
    part: "workqueue",
    place: "deployments",
    title: say("handed the work to the controllers", "把任务交给了控制器"),
    say: say(
      "A handler only queues a key. A worker took the Deployment's key and created a ReplicaSet, whose key then went through a queue too.",
      "处理函数只负责把 key 放进队列。worker 领走 Deployment 的 key，创建了 ReplicaSet；ReplicaSet 的 key 随后也走了一遍队列。",
    ),
    send: [{ from: "deployments", to: "api", label: "ReplicaSet" }],
    decisions: run.decisionsOf("workqueue", stored.time, created.time),
    time: expanded.time,
    view: { step: "deployment", revision: expanded.revision, wrote: "ReplicaSet" },
  });

  const added = run.tour.object<Pod>("Pod", created.revision)?.spec?.tolerations?.length ?? 0;
  run.addStop({
    part: "admission",
    place: "api",
    title: say(`added ${countOf(added, "toleration")} to the pod`, `给 Pod 加上了 ${added} 条容忍`),
    say: say(
      "The ReplicaSet's pod goes through the same chain.",
      "ReplicaSet 创建的 Pod 也要经过同一条准入链。",
    ),
    ifCorrect: say(
      "By default, it gets tolerations that let it stay for 300 seconds on a node that has failed.",
      "它默认会得到两条容忍，节点出故障后，还能在上面留 300 秒。",
    ),
    send: [{ from: "replicasets", to: "api", label: "Pod" }],
    decisions: run
      .decisionsOf("admission", expanded.time, created.time)
      .filter(({ file }) => file === "default_toleration_seconds.ts"),
    time: created.time,
    view: { step: "replicaset", revision: created.revision, wrote: "Pod" },
  });
}

function showPlacement(run: ComponentsRun, created: Moment, bound: Moment): void {
  const node = run.tour.object<Pod>("Pod")?.spec?.nodeName as PlaceId;
  const decisions = run.decisionsOf("scheduler", created.time, bound.time);
  run.addStop({
    part: "scheduler",
    place: "scheduler",
    title: say(`chose the node \`${node}\` for the pod`, `为 Pod 选中了节点 \`${node}\``),
    say: say(
      "`n1` is nearly full, and `n3` has a taint that pods prefer to avoid.",
      "`n1` 快满了，`n3` 带着一个 Pod 应尽量避开的污点。",
    ),
    ifCorrect: say(
      "Filters rule out nodes, scores rank the rest, and the highest total wins.",
      "先过滤掉放不下的节点，再给剩下的打分，总分最高的胜出。",
    ),
    send: [
      { from: "api", to: "scheduler", label: "watch" },
      { from: "scheduler", to: "api", label: `bind ${node}` },
    ],
    // A node that passes one filter may still fail the next, so only rejections are listed.
    decisions: decisions.filter(({ call, isYes }) => !(call === "filter" && isYes)),
    time: bound.time,
    view: { step: "scheduler", revision: bound.revision, wrote: "Pod" },
    marks: { [node]: { tone: "ok", note: say("chosen", "被选中") } },
  });
}

/** Ends a chapter with a request to the Service. */
export async function showRunning(run: ComponentsRun, title: Text, text: Text): Promise<void> {
  const { tour } = run;
  const missed = say("The web server did not answer", "Web 服务没有响应");
  const isServing = (): boolean => {
    const address = tour.object<Pod>("Pod")?.status?.podIP;
    return address !== undefined && tour.forwardsTo?.split(":")[0] === address;
  };
  await run.expect(patience, isServing, missed);
  await run.type("kubectl get pods", "curl web");
  run.check(tour.moments().packet, missed);
  const place = tour.object<Pod>("Pod")?.spec?.nodeName as PlaceId;
  run.addStop({ place, title, say: text, send: [{ from: "api", to: place, label: "Pod" }] });
}
