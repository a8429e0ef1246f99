/** The student kills the pod's container, or the kubelet. */
import { formatDelay, shortenId } from "@/cluster/session/demonstration/probe";
import { say } from "@/cluster/tools/why/words";
import type { FinaleResult } from "../../protocol";
import type { ChapterScript } from "../../script";
import { podNode } from "../manifest";
import { pageIsGone, requestPage, showRecovery, waitForRule } from "../request";
import { patience, type NodeRun } from "../run";
import { killContainer, stayedDown } from "./kill-container";

/** The container and the address before the fault. */
interface Before {
  readonly id: string;
  readonly address: string;
}

const addressAndPageStay = say(
  "The IP address belongs to the sandbox, and the page is on the disk. Neither depends on one container, or on the kubelet's process.",
  "IP 地址属于沙箱，页面存在磁盘上。它们既不依赖某一个容器，也不依赖 kubelet 进程。",
);
const onlyPageStays = say(
  "The pod has a new IP address, but the page is still on the disk.",
  "Pod 换了 IP 地址，但页面还在磁盘上。",
);

export const crash: ChapterScript<NodeRun> = {
  ask: ({ node }) => ({
    place: "pod",
    say: say(
      "You kill one process on the node. Nobody tells the API server, and the node has to cope by itself.",
      "杀掉节点上的一个进程。没有人会通知 API Server，节点只能自己应对。",
    ),
    victims: [
      {
        id: "container",
        label: say("The container", "容器"),
        action: say("Kill the container", "杀掉容器"),
        marks: [node.container!.id],
      },
      {
        id: "kubelet",
        label: say("The kubelet, which restarts", "kubelet（随后会重启）"),
        action: say("Kill the kubelet", "杀掉 kubelet"),
      },
    ],
    ask: say("What serves the page afterward?", "之后由谁来返回页面？"),
    answers: [
      { id: "same", label: say("The same container.", "还是原来的容器。") },
      {
        id: "restarted",
        label: say("A new container, at the same IP address.", "新的容器，IP 地址不变。"),
      },
      {
        id: "moved",
        label: say("A new container, at a new IP address.", "新的容器，IP 地址也变了。"),
      },
      { id: "down", label: say("Nothing. The pod stays down.", "没有容器了，Pod 不会恢复。") },
    ],
  }),

  async play(run, victim) {
    const before = { id: run.node.container!.id, address: run.node.address! };
    await (victim === "kubelet" ? crashKubelet : crashContainer)(run, before);
    await waitForRule(run);

    const hasMoved = run.node.address !== before.address;
    await showRecovery(run, hasMoved ? onlyPageStays : addressAndPageStay);
  },
};

async function crashContainer(run: NodeRun, before: Before): Promise<void> {
  const { time, seconds, isReplaced } = await killContainer(run);
  run.addStop({
    place: "pod",
    isFault: true,
    title: say("The container is dead", "容器退出了"),
    say: say(
      "The runtime sends no notice, so the API server still says that the pod is ready. The kubelet has to find out by listing the containers.",
      "运行时不会主动通知，所以 API Server 还以为 Pod 是就绪的。kubelet 只能靠列出容器来发现这件事。",
    ),
    decisions: run.decisionsOf("cri"),
  });
  await run.pass(seconds, isReplaced);
  run.settle(compare(run, before));
  run.check(isReplaced(), stayedDown);
  const delay = formatDelay(run.now - time);
  run.addStop({
    part: "kubelet",
    place: "kubelet",
    title: say(`replaced the container after ${delay}`, `在 ${delay} 后换上了新容器`),
    say: say(
      "Once a second, the kubelet lists the containers. A change wakes the pod's worker, which again compares the spec with what runs. The restart policy is `Always`.",
      "kubelet 每秒列出一次容器。一有变化就唤醒这个 Pod 的 worker，重新对比 spec 和实际状态。Pod 的重启策略是 `Always`。",
    ),
    send: [{ from: "kubelet", to: "cri", label: "start" }],
    decisions: run.listKubeletDecisions(),
  });
}

async function crashKubelet(run: NodeRun, before: Before): Promise<void> {
  const { node } = run;
  await run.type(`fault kill ${podNode}`);
  run.check(await requestPage(run), pageIsGone);
  run.addStop({
    place: "kubelet",
    isFault: true,
    title: say("The kubelet is dead", "kubelet 退出了"),
    say: say(
      "The page still arrives. The container is not the kubelet's child, and a request passes only the kernel's rules and routes.",
      "页面照样能访问。容器不是 kubelet 的子进程，请求经过的也只是内核里的规则和路由。",
    ),
  });
  await run.expect(
    patience,
    () => node.isKubeletRunning,
    say("The kubelet did not restart", "kubelet 没有重启"),
  );
  await run.pass(patience);
  const outcome = compare(run, before);
  run.settle(outcome);
  run.check(node.isRunning, stayedDown);
  run.addStop({
    part: "kubelet",
    place: "kubelet",
    title:
      outcome.answer === "same"
        ? say("found the container, and left it running", "找到了容器，没有动它")
        : say("replaced a container that was running", "换掉了一个正在运行的容器"),
    say: say(
      "A new kubelet remembers nothing. It gets the pods from the API server and the containers from the runtime, and compares them as it always does.",
      "重启后的 kubelet 什么都不记得。它从 API Server 拿到 Pod，从运行时拿到容器，再像平时一样对比两者。",
    ),
    send: [{ from: "api", to: "kubelet", label: "Pod" }],
    // The first listing also reports every earlier container.
    decisions: run
      .listKubeletDecisions()
      .filter(({ file, tag }) => file !== "pleg.ts" || tag === before.id),
  });
}

function compare({ node }: NodeRun, before: Before): FinaleResult {
  if (!node.isRunning) {
    return {
      answer: "down",
      reason: say("No container runs in the pod.", "Pod 里没有运行中的容器。"),
    };
  }
  const after = { id: node.container!.id, address: node.address };
  const [old, now] = [before, after].map(
    ({ id, address }) => `\`${shortenId(id)}\` (\`${address}\`)`,
  );
  if (after.id === before.id)
    return { answer: "same", reason: say(`${old} never stopped.`, `${old} 一直在运行。`) };
  return {
    answer: after.address === before.address ? "restarted" : "moved",
    reason: say(`${now} has replaced ${old}.`, `${now} 取代了 ${old}。`),
  };
}
