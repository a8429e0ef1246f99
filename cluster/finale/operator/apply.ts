/** The first chapter: `kubectl apply` of an EtcdCluster with three members. */
import { say } from "@/cluster/tools/why/words";
import { MissedEventError } from "../run";
import { applyCommand } from "./files";
import type { OperatorRun } from "./run";
import { expectSettled, findMember, listSteps, patience, showStatus } from "./steps";

export async function apply(run: OperatorRun): Promise<void> {
  run.boot();
  await run.session.play(["kubectl apply -f operator.yaml", "sleep 1"]);
  run.startOperator();
  await run.pass(1);
  run.beginChapter();
  const start = run.now;
  await run.type("cat db.yaml", applyCommand);
  await expectStored(run);
  await showEvent(run, start);
  await showFirstMember(run, start);
  await showLearner(run);
  await showWakeUp(run);
  await showGrowth(run);
  await showStatus(
    run,
    start,
    say(
      "`MEMBERS` and `AVAILABLE` come from this status, and `SIZE` from the spec. Now change the cluster, and break it.",
      "`MEMBERS` 和 `AVAILABLE` 两列来自这份状态，`SIZE` 来自 spec。接下来改动集群，再给它制造故障。",
    ),
  );
}

async function expectStored(run: OperatorRun): Promise<void> {
  const isStored = (): boolean => run.database.stateAt().cluster !== undefined;
  await run.pass(10, isStored);
  if (isStored()) return;
  throw new MissedEventError(
    say("The API server did not accept the EtcdCluster", "API Server 没有接受这个 EtcdCluster"),
    say(
      "The CRD was applied, but it never took effect. The API server needs an informer and a work queue for that, and runs the same ones as the operator.",
      "CRD 已经提交，却一直没有生效。API Server 要靠 Informer 和工作队列来处理 CRD，它用的和 Operator 是同一份代码。",
    ),
  );
}

async function showEvent(run: OperatorRun, start: number): Promise<void> {
  const findHandOut = () => run.decisionsOf("workqueue", start).find(({ call }) => call === "get");
  await run.expect(10, findHandOut, say("The operator got no work", "Operator 没有领到任务"));
  const handOut = findHandOut()!;
  const { time } = handOut;
  const view = { time: run.database.findTime(({ cluster }) => cluster !== undefined) };
  run.addStop({
    part: "informer",
    place: "operator",
    title: say("noticed the EtcdCluster", "发现了新的 EtcdCluster"),
    say: say(
      "The API server checked the object against the CRD's schema, and stored it. Only the operator knows what it means.",
      "API Server 按 CRD 的 schema 校验了这个对象，把它存了下来。至于它是什么意思，只有 Operator 知道。",
    ),
    send: [
      { from: "kubectl", to: "api", label: "apply" },
      { from: "api", to: "operator", label: "watch" },
    ],
    decisions: run.decisionsOf("informer", start, time),
    time,
    view,
  });
  run.addStop({
    part: "workqueue",
    place: "operator",
    title: say("handed the cluster's key to the operator", "把集群的 key 交给了 Operator"),
    say: say(
      "A change to the EtcdCluster, or to an object that it owns, queues the same key. So `reconcile` gets only a name, and has to look for itself.",
      "无论是 EtcdCluster 变了，还是它名下的对象变了，入队的都是同一个 key。所以 `reconcile` 只拿到一个名字，发生了什么要自己去看。",
    ),
    decisions: [handOut],
    time,
    view,
  });
}

async function showFirstMember(run: OperatorRun, start: number): Promise<void> {
  const isUp = (): boolean => findMember(run, "db-0")?.role === "leader";
  await run.expect(patience, isUp, say("The first member did not start", "第一个成员没有启动"));
  const owner = run.decisionsOf("operator", start).find(({ tag }) => tag === "ownedBy");
  const shown = [...listSteps(run), ...(owner ? [owner] : [])];
  run.addStop({
    part: "operator",
    place: "operator",
    title: say("started the first member", "启动了第一个成员"),
    say: say(
      "The operator only creates objects. Kubernetes provisioned the disk, scheduled the pod and started it.",
      "Operator 只负责创建对象。供应磁盘、调度 Pod、启动容器，都是 Kubernetes 做的。",
    ),
    send: [{ from: "operator", to: "api", label: "create" }],
    decisions: shown.toSorted((a, b) => a.time - b.time),
  });
}

async function showLearner(run: OperatorRun): Promise<void> {
  const isLearning = (): boolean => findMember(run, "db-1")?.role === "learner";
  await run.expect(patience, isLearning, say("No second member joined", "第二个成员没有加入"));
  run.addStop({
    part: "operator",
    place: "operator",
    title: say("added `db-1` as a learner", "让 `db-1` 以 Learner 的身份加入"),
    say: say(
      "A learner copies the data, but has no vote. If it never starts, the cluster still has its majority.",
      "Learner 只复制数据，不参与投票。即使它一直起不来，集群也不会失去多数派。",
    ),
    send: [{ from: "operator", to: "db-1", label: "add" }],
    decisions: listSteps(run),
  });
}

/** Adds a stop if the pass that promoted the learner was a delayed one. */
async function showWakeUp(run: OperatorRun): Promise<void> {
  const isVoting = (): boolean => findMember(run, "db-1")?.role === "follower";
  await run.expect(patience, isVoting, say("`db-1` was not promoted", "`db-1` 没有被提升"));
  const promoted = run.database.findTime(({ members }) =>
    members.some(({ role }) => role === "follower"),
  );
  const queued = run.decisionsOf("workqueue", 0, promoted);
  const handOut = queued.findLast(({ call }) => call === "get");
  const delayed = queued.find(
    ({ call, tag }) => call === "addAfter" && handOut && Math.abs(Number(tag) - handOut.time) <= 1,
  );
  if (!handOut || !delayed) return;
  run.addStop({
    part: "workqueue",
    place: "operator",
    title: say("woke the operator without an event", "在没有事件的情况下唤醒了 Operator"),
    say: say(
      "Nothing changes in Kubernetes when a learner catches up. So the operator asks the queue to call it again.",
      "Learner 追上进度时，Kubernetes 里没有任何对象变化，所以 Operator 请队列过一会儿再叫它。",
    ),
    decisions: [delayed, handOut],
    time: handOut.time,
    view: { time: handOut.time },
  });
}

async function showGrowth(run: OperatorRun): Promise<void> {
  await expectSettled(run);
  run.addStop({
    part: "operator",
    place: "operator",
    title: say("grew the cluster to three voting members", "把集群扩到了三个投票成员"),
    say: say(
      "A new member joins only after the previous one has its vote.",
      "前一个成员有了投票权，下一个才会加入。",
    ),
    send: [{ from: "operator", to: "db-2", label: "promote" }],
    decisions: listSteps(run),
  });
}
