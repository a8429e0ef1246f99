/** The student deletes the pod, and creates it again. */
import { say, joinSentences } from "@/cluster/tools/why/words";
import type { FinaleResult } from "../../protocol";
import type { ChapterScript } from "../../script";
import { applyCommand, podNode } from "../manifest";
import { pageIsGone, requestPage, showResponse, waitForRule } from "../request";
import { patience, type NodeRun } from "../run";
import { showMount, waitForAddress } from "../start";

export const replacePod: ChapterScript<NodeRun> = {
  ask: () => ({
    place: "pod",
    say: say(
      "You delete the pod, and apply the manifest again. The claim and the Service stay, and the new pod gets the same node.",
      "删掉 Pod，再重新应用同一份清单。PVC 和 Service 都还在，新 Pod 也会分到同一个节点。",
    ),
    victims: [
      {
        id: "pod",
        label: say("Only the pod", "只删 Pod"),
        action: say("Delete the pod", "删除 Pod"),
      },
      {
        id: "kubelet",
        label: say("Also the kubelet, while it unmounts", "卸载到一半时再杀掉 kubelet"),
        action: say("Delete the pod", "删除 Pod"),
      },
    ],
    ask: say("What does the new pod get from the old one?", "新 Pod 会继承旧 Pod 的什么？"),
    answers: [
      { id: "both", label: say("The IP address and the page.", "IP 地址和页面。") },
      { id: "page", label: say("Only the page.", "只有页面。") },
      { id: "address", label: say("Only the IP address.", "只有 IP 地址。") },
      { id: "neither", label: say("Neither of them.", "两样都没有。") },
    ],
  }),

  async play(run, victim) {
    const start = run.now;
    const old = run.node.address!;
    await run.type("kubectl delete pod web --wait=false");
    await showStop(run);
    if (victim === "kubelet") await interruptUnmount(run);
    await showUnmount(run);
    await run.type(applyCommand);
    await showMount(run);
    const address = await showNewAddress(run, start, old);
    await waitForRule(run);
    const hasPage = await requestPage(run);
    run.settle(comparePods(old, address, hasPage));
    run.check(hasPage, pageIsGone);
    showResponse(run, {
      title: say("The new pod serves the old page", "新 Pod 返回了原来的页面"),
      say: say(
        "The page is on the disk, which belongs to the claim. The client uses the Service's IP address, so it needn't know the pod's.",
        "页面存在磁盘上，而磁盘属于 PVC。客户端用的是 Service 的 IP 地址，不需要知道 Pod 的地址。",
      ),
    });
  },
};

async function showStop(run: NodeRun): Promise<void> {
  const { node } = run;
  const isStopped = (): boolean => !node.isRunning && !node.address;
  // The pod's grace period is 30 seconds.
  await run.expect(30 + patience, isStopped, say("The pod was not stopped", "Pod 没有停止"));
  run.addStop({
    part: "cri",
    place: "cri",
    title: say("stopped the container and the sandbox", "停止了容器和沙箱"),
    say: say(
      "The container may exit by itself within its grace period. Then the runtime takes the sandbox off the network.",
      "容器可以在宽限期内自行退出。随后，运行时把沙箱从网络里移除。",
    ),
    send: [
      { from: "kubelet", to: "cri", label: "stop" },
      { from: "cri", to: "cni", label: "DEL" },
    ],
    decisions: run.decisionsOf("cri"),
  });
}

const stayedMounted = say("The disk was not released", "磁盘没有释放");

async function interruptUnmount(run: NodeRun): Promise<void> {
  const { node } = run;
  const { mounts } = node;
  await run.expect(patience, () => node.mounts < mounts, stayedMounted);
  run.live.faults.kill(podNode);
  for (const lab of ["kubelet", "csi"]) run.supervisor.forgetWaiting(lab);
  run.addStop({
    place: "kubelet",
    isFault: true,
    title: say("The kubelet dies between two calls", "kubelet 在两次调用之间退出了"),
    say: say(
      "The pod's mount is gone, but the node still has the disk mounted. Only a record on the node says what is left to undo.",
      "Pod 的挂载点已经没了，但磁盘还挂载在节点上。还剩哪些步骤要撤销，只有节点上的一条记录知道。",
    ),
    decisions: run.decisionsOf("csi"),
  });
}

async function showUnmount(run: NodeRun): Promise<void> {
  const { node } = run;
  const shown = run.decisionsOf("csi").length;
  const isReleased = (): boolean =>
    !node.pod && node.mounts === 0 && !node.hasAttachment && !node.disk?.isAttached;
  await run.expect(patience, isReleased, stayedMounted);
  run.addStop({
    part: "csi",
    place: "csi",
    title: say("unmounted and detached the disk", "卸载并分离了磁盘"),
    say: say(
      "The steps are undone in reverse order, because detaching a mounted disk can lose data. The disk itself stays as long as its claim does.",
      "撤销的顺序和挂载时相反，因为分离一块还挂载着的磁盘可能丢数据。只要 PVC 还在，磁盘本身就会保留。",
    ),
    send: [{ from: "kubelet", to: "csi", label: "unpublish" }],
    decisions: run.decisionsOf("csi").slice(shown),
  });
}

/**
 * @param start the time at which the old pod was deleted
 * @param old its address
 */
async function showNewAddress(run: NodeRun, start: number, old: string): Promise<string> {
  const address = await waitForAddress(run);
  run.addStop({
    part: "cni",
    place: "cni",
    title: say(`gave the new pod \`${address}\``, `给新 Pod 分配了 \`${address}\``),
    say: say(
      "The old address is free again, but rules and clients may still use it.",
      "旧地址已经释放，但规则和客户端可能还在用它。",
    ),
    ifCorrect:
      address === old
        ? undefined
        : say(
            "So host-local continues after the last address that it gave out.",
            "所以 host-local 会从上一次分配的地址往后找。",
          ),
    send: [{ from: "cri", to: "cni", label: "ADD" }],
    decisions: run.decisionsOf("cni", start),
  });
  return address;
}

function comparePods(old: string, address: string, hasPage: boolean): FinaleResult {
  const answers = address === old ? ["address", "both"] : ["neither", "page"];
  return {
    answer: answers[Number(hasPage)]!,
    reason: joinSentences(
      say(
        `The old pod had \`${old}\`, and the new one has \`${address}\`.`,
        `旧 Pod 的地址是 \`${old}\`，新 Pod 的是 \`${address}\`。`,
      ),
      hasPage
        ? say("The page is still there.", "页面还在。")
        : say("The page is lost.", "页面丢了。"),
    ),
  };
}
