import { node, pod } from "@/labs/world/manifests";
import { scene, type PlaceState } from "@/lib/contract/scene";
import { decide } from "./shared/cluster";

const capacity = 4;
const names = ["n1", "n2", "n3"];
const nodes = names.map((name) => node(name, { cpu: String(capacity) }));

interface Workload {
  readonly name: string;
  readonly on: string;
  readonly request: number;
  usage: number;
}

export default scene({
  layout: ["pending pending pending", "n1 n2 n3"],
  phone: ["pending", "n1", "n2", "n3"],
  places: {
    pending: {
      kind: "queue",
      label: { en: "New pods, 2 CPUs each", zh: "新 Pod，各需 2 个 CPU" },
      slots: 4,
    },
    n1: { kind: "node", label: "n1" },
    n2: { kind: "node", label: "n2" },
    n3: { kind: "node", label: "n3" },
  },
  controls: {
    measure: {
      label: { en: "The scheduler counts", zh: "调度器统计的是" },
      options: [
        { value: "usage", label: { en: "usage", zh: "实际用量" } },
        { value: "request", label: { en: "requests", zh: "请求" } },
      ],
    },
  },
  run({ show }, { measure }) {
    const running: Workload[] = [
      { name: "db", on: "n2", request: 2, usage: 2 },
      { name: "api", on: "n3", request: 1, usage: 1 },
    ];
    const pending = ["web-1", "web-2", "web-3", "web-4"];
    const podsOn = (name: string) => running.filter(({ on }) => on === name);
    const load = (name: string) => podsOn(name).reduce((sum, one) => sum + one[measure], 0);
    const stateOf = (name: string): PlaceState => ({
      items: podsOn(name).map((one) => one.name),
      note: { en: `${load(name)} of ${capacity} CPUs`, zh: `${load(name)} / ${capacity} 个 CPU` },
      meter: Math.min(1, load(name) / capacity),
      tone: load(name) > capacity ? "fail" : undefined,
    });
    const places = () => ({
      pending: [...pending],
      ...Object.fromEntries(names.map((name) => [name, stateOf(name)])),
    });

    show({ en: "Four pods arrive together.", zh: "四个 Pod 同时到来。" }, places());

    for (let name = pending.shift(); name !== undefined; name = pending.shift()) {
      // The reference reads only requests, so the other design gets usage in their place.
      const seen = running.map((one) => pod(one.name, { on: one.on, cpu: String(one[measure]) }));
      const { chosen: on = "" } = decide(nodes, seen, pod(name, { cpu: "2" }));
      running.push({ name, on, request: 2, usage: 0 });
      show(
        measure === "usage"
          ? {
              en: `\`${name}\` goes to ${on}. It has not started yet, so ${on} still looks idle.`,
              zh: `\`${name}\` 去了 ${on}。它还没启动，所以 ${on} 看起来依然空闲。`,
            }
          : {
              en: `\`${name}\` goes to ${on}. Its request counts at once.`,
              zh: `\`${name}\` 去了 ${on}，它的请求立刻入账。`,
            },
        places(),
      );
    }

    for (const one of running) one.usage = one.request;
    const highest = Math.max(...names.map(load));

    show(
      highest > capacity
        ? {
            en: `The pods start. They need ${highest} CPUs on a node that has ${capacity}.`,
            zh: `Pod 启动了。它们一共需要 ${highest} 个 CPU，节点却只有 ${capacity} 个。`,
          }
        : {
            en: "The pods start, and each finds the CPUs that it asked for.",
            zh: "Pod 启动了，每个都拿到了自己请求的 CPU。",
          },
      places(),
    );
    return { highest };
  },
});
