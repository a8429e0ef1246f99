import type { Lease, Node } from "@reconcile/api";
import { scene, type Message } from "@/lib/contract/scene";
import type { WrittenText } from "@/lib/contract/text";
import { Simulation } from "@/lib/sim";
import { Table } from "../play/table";
import { NodeReporter } from "../solution/kubelet";

export default scene({
  layout: ["lease kubelet node"],
  places: {
    lease: { kind: "store", label: { en: "Lease (small)", zh: "Lease（小）" } },
    kubelet: { kind: "process", label: "kubelet" },
    node: { kind: "store", label: { en: "Node (large)", zh: "Node（大）" } },
  },
  links: ["kubelet > lease", "kubelet > node"],
  async run({ show, drain }) {
    const sim = new Simulation({ seed: 1, drain });
    const writes = { lease: 0, node: 0 };
    const nodes = new Table<Node>("nodes", () => writes.node++);
    const leases = new Table<Lease>("leases", () => writes.lease++);
    let isDiskFull = false;

    sim.spawn("kubelet", ({ clock }) =>
      new NodeReporter(
        {
          clock,
          nodes: nodes.client(() => {}),
          leases: leases.client(() => {}),
          measure: () => ({
            allocatable: {},
            conditions: [{ type: "DiskPressure", status: isDiskFull ? "True" : "False" }],
          }),
          warn: () => {},
        },
        { metadata: { name: "n1" } },
      ).run(),
    );

    const step = async (seconds: number, say: WrittenText) => {
      const before = { ...writes };
      await sim.advance(1000 * seconds + 1 - sim.now);
      const send = (["lease", "node"] as const).flatMap((to): Message[] =>
        writes[to] > before[to]
          ? [{ from: "kubelet", to, label: `+${writes[to] - before[to]}` }]
          : [],
      );
      const count = (n: number) => ({ note: { en: `writes: ${n}`, zh: `写入 ${n} 次` } });
      const places = { lease: count(writes.lease), node: count(writes.node) };
      show(say, places, { send, time: 1000 * seconds });
    };

    await step(0, {
      en: "The kubelet starts, and creates its Node and its Lease.",
      zh: "kubelet 启动，创建自己的 Node 和 Lease。",
    });
    await step(10, {
      en: "Nothing has changed, so it only renews the Lease.",
      zh: "机器没有变化，只续约 Lease。",
    });

    isDiskFull = true;
    await step(20, {
      en: "The disk is nearly full. That is news, so it also posts the status.",
      zh: "磁盘快满了。状态有变，于是连 Node 的 status 一起上报。",
    });

    await step(310, {
      en: "Almost five minutes pass without news, and without a write to the Node.",
      zh: "将近五分钟没有新情况，Node 一次也没有写。",
    });
    await step(320, {
      en: "The kubelet renews the Lease every ten seconds, but posts an unchanged status only after five minutes.",
      zh: "kubelet 每十秒续约一次 Lease；status 如果没有变化，满五分钟才上报一次。",
    });
  },
});
