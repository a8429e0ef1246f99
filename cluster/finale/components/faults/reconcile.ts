/** The student makes the ReplicaSet's reconcile fail for a while. */
import { formatDelay } from "@/cluster/session/demonstration/probe";
import { say, joinSentences } from "@/cluster/tools/why/words";
import type { FinaleResult } from "../../protocol";
import type { ComponentsRun } from "../run";
import { deletePod, showNewPod, type Fault } from "./fault";

const fewestAttempts = 10;
const mostAttempts = 30;

export const failReconcile: Fault = {
  ask: () => ({
    place: "replicasets",
    say: say(
      "You set a quota of zero pods, and delete the pod. Each attempt to replace it fails within a few milliseconds.",
      "把 Pod 配额设为 0，再删掉 Pod。控制器每次想补一个新的，都会在几毫秒内失败。",
    ),
    victims: [
      {
        id: "replicaset",
        label: say("ReplicaSet", "ReplicaSet"),
        action: say("Set the quota", "设置配额"),
      },
    ],
    ask: say(
      "How often does a worker get the ReplicaSet's key in the next three seconds?",
      "接下来的三秒里，worker 会领到多少次 ReplicaSet 的 key？",
    ),
    answers: [
      {
        id: "few",
        label: say(`Fewer than ${fewestAttempts} times.`, `不到 ${fewestAttempts} 次。`),
      },
      {
        id: "some",
        label: say(
          `${fewestAttempts} to ${mostAttempts} times.`,
          `${fewestAttempts} 到 ${mostAttempts} 次。`,
        ),
      },
      { id: "many", label: say(`More than ${mostAttempts} times.`, `超过 ${mostAttempts} 次。`) },
    ],
  }),

  async play(run) {
    const start = run.now;
    await run.type("kubectl create quota none --hard=pods=0");
    // A quota counts only once its controller has measured the usage.
    await run.pass(1);
    const deleted = run.now;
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
    run.settle(countAttempts(run, deleted));
    run.check(retries(start).length > 0, say("No backoff was chosen", "没有安排退避"));
    run.addStop({
      part: "workqueue",
      place: "replicasets",
      title: say("scheduled a retry after each failure", "每次失败后都安排了重试"),
      say: say("A key that fails goes back into the queue.", "失败的 key 会重新入队。"),
      ifCorrect: say(
        "The rate limiter makes it wait first, twice as long each time, so that retries don't flood the API server. A new event for the key is handled at once.",
        "限速器先让它等一会儿，每次时间翻倍，以免重试压垮 API Server。如果这个 key 又有新事件，则会立即处理。",
      ),
      decisions: retries(start),
    });

    await run.type("kubectl delete quota none");
    await run.pass(30, isReplaced);
    // Events also queue the key, so only this retry proves the claim of the previous stop.
    if (!isReplaced()) run.retractStop();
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
  },
};

/** @param deleted the time of the pod's deletion */
function countAttempts(run: ComponentsRun, deleted: number): FinaleResult {
  const key = `default/${run.tour.tracked("ReplicaSet")?.name}`;
  const times = run
    .decisionsOf("workqueue", deleted, deleted + 3_000)
    .flatMap(({ tag, time }) => (tag === key ? time : []));
  const count = times.length;
  const pauses = times.slice(1).map((time, index) => time - times[index]!);
  const longest = formatDelay(Math.max(0, ...pauses));
  const measured = say(
    `Attempts in this run: ${count}. The longest pause between two was ${longest}.`,
    `这次一共尝试了 ${count} 次，两次之间最长隔了 ${longest}。`,
  );
  const rule = say(
    "A wait that starts at 5 ms and doubles reaches seconds after about ten failures.",
    "等待时间从 5 ms 开始逐次翻倍的话，失败十次左右就要按秒计了。",
  );
  return {
    answer: count < fewestAttempts ? "few" : count > mostAttempts ? "many" : "some",
    reason: joinSentences(measured, rule),
  };
}
