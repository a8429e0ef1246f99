import type { Pod, TopologySpreadConstraint } from "@reconcile/api";
import { node, pod, selects, zoneKey } from "@/labs/world/manifests";
import { scene, type PlaceState } from "@/lib/contract/scene";
import { decide } from "./shared/cluster";

const zones = ["a", "b", "c"];

export default scene({
  layout: ["pending pending pending", "a b c"],
  phone: ["pending", "a", "b", "c"],
  places: {
    pending: { kind: "queue", label: "Pending", slots: 6 },
    a: { kind: "node", label: { en: "Zone a", zh: "可用区 a" } },
    b: { kind: "node", label: { en: "Zone b", zh: "可用区 b" } },
    c: { kind: "node", label: { en: "Zone c", zh: "可用区 c" } },
  },
  controls: {
    zone: {
      label: { en: "Zone c", zh: "可用区 c" },
      options: [
        { value: "tainted", label: { en: "tainted", zh: "有污点" } },
        { value: "honored", label: { en: "tainted, with Honor", zh: "有污点，设置 Honor" } },
        { value: "healthy", label: { en: "healthy", zh: "正常" } },
      ],
    },
  },
  run({ show }, { zone }) {
    const isTainted = (name: string) => name === "c" && zone !== "healthy";
    const nodes = zones.map((name) =>
      node(name, { zone: name, taints: isTainted(name) ? ["maintenance:NoSchedule"] : [] }),
    );
    const constraint: TopologySpreadConstraint = {
      maxSkew: 1,
      topologyKey: zoneKey,
      whenUnsatisfiable: "DoNotSchedule",
      nodeTaintsPolicy: zone === "honored" ? "Honor" : "Ignore",
      ...selects("app=web"),
    };
    const labels = { app: "web" };
    const replicas = ["w1", "w2", "w3", "w4", "w5", "w6"];
    const running: Pod[] = [];
    const stateOf = (name: string): PlaceState => ({
      items: replicas.filter((_, index) => running[index]?.spec?.nodeName === name),
      ...(isTainted(name) ? { tone: "warn", note: { en: "tainted", zh: "有污点" } } : {}),
    });
    const places = () => ({
      pending: replicas.slice(running.length),
      ...Object.fromEntries(zones.map((name) => [name, stateOf(name)])),
    });

    show({ en: "Six replicas, with `maxSkew: 1`.", zh: "六个副本，`maxSkew: 1`。" }, places());

    for (const name of replicas) {
      const next = pod(name, { labels, spec: { topologySpreadConstraints: [constraint] } });
      const { chosen } = decide(nodes, running, next);
      if (chosen === undefined) {
        show(
          {
            en: `\`${name}\` would put zone a or b two pods ahead of zone c. It stays pending, like the rest.`,
            zh: `\`${name}\` 无论去 a 还是 b，都会比 c 多出两个。它和剩下的副本只能等待。`,
          },
          { pending: { items: replicas.slice(running.length), tone: "fail" } },
        );
        break;
      }
      running.push(pod(name, { labels, on: chosen }));
      show(
        { en: `\`${name}\` goes to zone ${chosen}.`, zh: `\`${name}\` 去了可用区 ${chosen}。` },
        places(),
      );
    }

    if (running.length === replicas.length) {
      show(
        {
          en: "All six replicas run, spread evenly over the zones that can take them.",
          zh: "六个副本都在运行，均匀地分布在能接收它们的可用区里。",
        },
        places(),
      );
    }
    return { scheduled: running.length, pending: replicas.length - running.length };
  },
});
