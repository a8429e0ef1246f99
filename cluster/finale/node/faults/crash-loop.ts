/** The student kills the container again each time that it has come back. */
import { say } from "@/cluster/tools/why/words";
import type { FinaleResult } from "../../protocol";
import type { ChapterScript } from "../../script";
import { listRuleDecisions, showRecovery, waitForRule } from "../request";
import type { NodeRun } from "../run";
import { killContainer, stayedDown, type Crash } from "./kill-container";

const crashes = 3;
/** The kubelet needs up to a second to notice a crash, so a shorter time than this is no wait, in seconds. */
const tolerance = 3;

export const crashLoop: ChapterScript<NodeRun> = {
  ask: ({ node }) => ({
    place: "pod",
    say: say(
      `You kill the container three times, each time as soon as it runs again. Its restart count is ${node.restarts} now.`,
      `连续三次杀掉容器，每次都是它刚恢复运行就动手。它目前已经重启了 ${node.restarts} 次。`,
    ),
    victims: [
      {
        id: "container",
        label: say("The container", "容器"),
        action: say("Kill it three times", "连杀三次"),
        marks: [node.container!.id],
      },
    ],
    ask: say(
      "How long does the kubelet wait before the restarts?",
      "每次重启之前，kubelet 会等多久？",
    ),
    answers: [
      { id: "none", label: say("It never waits.", "每次都不等。") },
      { id: "same", label: say("It waits, but the waits don't grow.", "会等，但不会越等越久。") },
      {
        id: "longer",
        label: say("The last wait is longer than the first.", "最后一次比第一次等得久。"),
      },
      {
        id: "down",
        label: say("It gives up, and the pod stays down.", "它会放弃，Pod 不再恢复。"),
      },
    ],
  }),

  async play(run) {
    const start = run.now;
    const waits: number[] = [];
    let hasShownBackOff = false;
    while (waits.length < crashes) {
      const crash = await killContainer(run);
      hasShownBackOff ||= await showBackOff(run, crash);
      await run.pass(crash.seconds - (run.now - crash.time) / 1_000, crash.isReplaced);
      if (!crash.isReplaced()) run.settle(giveUp(crash));
      run.check(crash.isReplaced(), stayedDown);
      waits.push(Math.round((run.now - crash.time) / 1_000));
    }
    run.settle(compareWaits(waits));
    run.addStop({
      part: "kubelet",
      place: "kubelet",
      title: say(
        `restarted the container after ${waits.join(", ")} seconds`,
        `分别在 ${waits.join("、")} 秒后重启了容器`,
      ),
      say: say(
        "A container that crashes at once would otherwise keep the node busy. Kubernetes restarts it at once the first time. Then it waits 10 seconds, and twice as long each time, up to 5 minutes.",
        "一启动就崩溃的容器如果不加限制，会让节点忙个不停。Kubernetes 第一次会立即重启它，之后先等 10 秒，每次翻倍，最长 5 分钟。",
      ),
      send: [{ from: "kubelet", to: "cri", label: "start" }],
      decisions: run.decisionsOf("kubelet", start).filter(({ call }) => call === "delay"),
    });
    await waitForRule(run);
    await showRecovery(
      run,
      say(
        "CrashLoopBackOff is only a wait, and no final state. The last container stayed up, so the Service leads to the pod again.",
        "CrashLoopBackOff 只是在等待，并不是最终状态。最后一个容器没有再崩溃，Service 又指向了这个 Pod。",
      ),
    );
  },
};

/** Shows the node while the restart waits. Returns false if the container is back first. */
async function showBackOff(run: NodeRun, { time, isReplaced }: Crash): Promise<boolean> {
  const { node } = run;
  const isWaiting = (): boolean => node.status === "CrashLoopBackOff" && !node.isRunning;
  await run.pass(tolerance, () => isReplaced() || (isWaiting() && run.now > time + 1_000));
  if (!isWaiting()) return false;
  await run.type("kubectl get pod web");
  run.addStop({
    part: "kubelet",
    place: "kubelet",
    title: say("held the restart back", "推迟了这次重启"),
    say: say(
      "The kubelet still wants the container to run, but the back-off is not over, and the pod's status says so.",
      "kubelet 仍然想让容器运行，但退避时间还没到，Pod 的状态显示的就是这件事。",
    ),
    send: [{ from: "kubelet", to: "api", label: "status", tone: "fail" }],
    // The previous restart may have happened in the same instant as this crash.
    decisions: run.listKubeletDecisions(time + 1),
  });
  await run.pass(tolerance, () => isReplaced() || node.rule?.verdict === "reject");
  if (node.rule?.verdict !== "reject") return true;
  await run.type("curl web");
  run.addStop({
    part: "kube-proxy",
    place: "proxy",
    title: say("took the pod out of the Service", "把 Pod 从 Service 里摘掉了"),
    say: say(
      "The pod is not ready, and the Service has no other. The rule now rejects connections, so that a client fails at once instead of waiting for a timeout.",
      "Pod 没有就绪，Service 又没有别的 Pod。规则于是改成直接拒绝连接，客户端会立即失败，不必等到超时。",
    ),
    send: [{ from: "client", to: "proxy", label: "GET /", tone: "fail" }],
    decisions: listRuleDecisions(run),
  });
  return true;
}

const giveUp = ({ seconds }: Crash): FinaleResult => ({
  answer: "down",
  reason: say(
    `No new container ran within ${seconds} seconds.`,
    `等了 ${seconds} 秒，也没有新容器运行。`,
  ),
});

function compareWaits(waits: readonly number[]): FinaleResult {
  const hasWaited = waits.some((wait) => wait >= tolerance);
  const hasGrown = waits.at(-1)! - waits[0]! >= tolerance;
  return {
    answer: hasGrown ? "longer" : hasWaited ? "same" : "none",
    reason: say(
      `The container was down for ${waits.join(", ")} seconds.`,
      `容器三次分别停了 ${waits.join("、")} 秒。`,
    ),
  };
}
