import type { Node } from "@reconcile/api";
import { scene } from "@/lib/contract/scene";
import type { WrittenText } from "@/lib/contract/text";
import { nameOf, readyCondition } from "../solution/nodes";
import { draw, startFleet, steps } from "./shared/fleet";

const names = ["n1", "n2", "n3", "n4", "n5", "n6"];

/** The obvious design: every node that is not ready is tainted. */
const obvious = () => ({
  plan: (nodes: readonly Node[]) =>
    new Set(nodes.filter((node) => readyCondition(node)?.status !== "True").map(nameOf)),
});

export default scene({
  layout: ["ready unknown", "evicted tainted"],
  places: steps,
  controls: {
    controller: {
      label: { en: "Controller", zh: "控制器" },
      options: [
        { value: "kubernetes", label: "Kubernetes" },
        { value: "obvious", label: { en: "Taints every silent node", zh: "失联就打污点" } },
      ],
    },
  },
  /** Returns the number of nodes whose pods were evicted. */
  async run({ show }, { controller }) {
    const isObvious = controller === "obvious";
    const { sim, fleet } = await startFleet({
      zones: { a: names },
      ...(isObvious && { planner: obvious }),
    });
    const start = sim.now;

    const at = async (seconds: number, say: WrittenText) => {
      await sim.advance(start + 1000 * seconds - sim.now);
      show(say, draw(fleet), { time: 1000 * seconds });
    };

    fleet.set("cut", names);
    await at(0, {
      en: "Six healthy nodes lose their connection to the API server.",
      zh: "六个健康的节点与 API Server 断开了连接。",
    });

    await at(52, {
      en: "Their heartbeats were not in step, so some are marked before the others.",
      zh: "各节点的心跳并不同步，所以有的先被标记，有的后被标记。",
    });

    await at(
      57,
      isObvious
        ? {
            en: "The first nodes are tainted, and the rest are marked.",
            zh: "先被标记的节点被打上污点，其余节点也被标记了。",
          }
        : {
            en: "In the next round, the rest are marked too.",
            zh: "到了下一轮，其余节点也被标记了。",
          },
    );

    await at(
      62,
      isObvious
        ? {
            en: "Every pod in the cluster is now counting down.",
            zh: "集群里所有 Pod 都在倒计时。",
          }
        : {
            en: "With no ready node, the controller allows no NoExecute taint at all.",
            zh: "没有就绪的节点，控制器不允许任何 NoExecute 污点存在。",
          },
    );

    await at(
      400,
      isObvious
        ? {
            en: "Every pod is deleted in the API. The nodes don't know yet.",
            zh: "所有 Pod 都在 API 中被删除了，只是节点还不知道。",
          }
        : {
            en: "The controller waits, and the pods keep running.",
            zh: "控制器继续等待，Pod 照常运行。",
          },
    );

    await sim.advance(start + 600_000 - sim.now);
    fleet.set("up", names);
    await at(
      630,
      isObvious
        ? {
            en: "The network is repaired. The kubelets learn of the deletions, and stop every container.",
            zh: "网络修好了。kubelet 得知 Pod 已被删除，于是停掉了所有容器。",
          }
        : {
            en: "The network is repaired. The nodes report again, with all their pods.",
            zh: "网络修好了。节点重新上报，Pod 一个没少。",
          },
    );
    return fleet.where(({ evicted }) => evicted).length;
  },
});
