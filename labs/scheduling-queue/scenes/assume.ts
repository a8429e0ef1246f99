import type { Pod } from "@reconcile/api";
import { MapCycleState } from "@/labs/scheduler/framework/cycle_state";
import { ParsedPodInfo } from "@/labs/scheduler/framework/pod_info";
import { Snapshot } from "@/labs/scheduler/framework/snapshot";
import { Fit } from "@/labs/scheduler/solution/fit";
import { node, pod } from "@/labs/world/manifests";
import { scene, type Item, type PlaceState } from "@/lib/contract/scene";
import { Cache } from "../solution/scheduler_cache";

const capacity = 4;

export default scene({
  layout: ["queue cycle binding", ". cache api"],
  phone: ["queue .", "cycle cache", "binding api"],
  places: {
    queue: { kind: "queue", label: { en: "Queue", zh: "队列" }, slots: 2 },
    cycle: { kind: "process", label: { en: "Scheduling cycle", zh: "调度周期" } },
    binding: { kind: "process", label: { en: "Binding cycles", zh: "绑定周期" } },
    cache: { kind: "store", label: { en: "Cache", zh: "缓存" } },
    api: { kind: "store", label: { en: "API server", zh: "API Server" } },
  },
  links: ["queue > cycle", "cycle > binding", "cycle - cache", "binding > api", "api > cache"],
  controls: {
    assume: {
      label: { en: "After choosing", zh: "选定节点后" },
      options: [
        { value: false, label: { en: "just bind", zh: "直接绑定" } },
        { value: true, label: "assume" },
      ],
    },
  },
  run({ show }, { assume }) {
    const cache = new Cache(new Snapshot(), (one) => new ParsedPodInfo(one));
    const info = cache.addNode(node("n1", { cpu: String(capacity) }));
    const requested = () => info.requested.milliCPU / 1000;
    const cached = (): PlaceState => ({
      items: info.pods.map(({ pod: one }): Item => {
        const label = one.metadata?.name ?? "";
        return {
          id: `cached-${label}`,
          label,
          tone: cache.isAssumedPod(one) ? "faded" : undefined,
        };
      }),
      note: `n1: ${requested()} / ${capacity} CPU`,
      tone: requested() > capacity ? "fail" : undefined,
    });
    const waiting = ["web", "db"];
    const chosen: Pod[] = [];
    const binding: string[] = [];

    show(
      {
        en: "Two pods request 3 CPUs each. The only node has 4.",
        zh: "两个 Pod 各请求 3 个 CPU，唯一的节点有 4 个。",
      },
      { queue: [...waiting], cache: cached() },
    );

    for (const [index, name] of waiting.entries()) {
      const next = pod(name, { cpu: "3", on: "n1" });
      const free = capacity - requested();
      show(
        {
          en: `It is the turn of \`${name}\`. The cache shows ${free} of ${capacity} CPUs free.`,
          zh: `轮到 \`${name}\`。缓存显示还有 ${free} 个 CPU 空闲。`,
        },
        { queue: waiting.slice(index + 1), cycle: [name] },
      );

      if (new Fit().filter(new MapCycleState(), next, info) !== undefined) {
        show(
          { en: `\`${name}\` is refused, and has to wait.`, zh: `\`${name}\` 被拒绝，只能等待。` },
          { cycle: [], queue: [{ label: name, tone: "warn" }] },
        );
        continue;
      }

      if (assume) cache.assumePod(next);
      chosen.push(next);
      binding.push(name);
      show(
        assume
          ? {
              en: `\`${name}\` fits. It is entered in the cache before its binding starts.`,
              zh: `\`${name}\` 放得下。先记入缓存，再开始绑定。`,
            }
          : {
              en: `\`${name}\` fits, and its binding starts in the background.`,
              zh: `\`${name}\` 放得下，在后台开始绑定。`,
            },
        { cycle: [], binding: [...binding], cache: cached() },
      );
    }

    show(
      { en: "Only now does the API server hear of it.", zh: "直到这时，API Server 才得知结果。" },
      { binding: [], api: binding },
    );
    for (const one of chosen) cache.addPod(one);

    show(
      requested() > capacity
        ? {
            en: `The informer reports both pods, too late. They request ${requested()} CPUs on a node that has ${capacity}.`,
            zh: `Informer 送来了两个 Pod，可惜晚了：n1 已经许出去 ${requested()} 个 CPU。`,
          }
        : {
            en: "The informer confirms `web`, which the cache had assumed. `db` waits, and n1 is not overcommitted.",
            zh: "Informer 确认了缓存里 assume 的 `web`。`db` 还在等待，n1 没有超额分配。",
          },
      { cache: cached() },
      { send: [{ from: "api", to: "cache", label: binding.join(", ") }] },
    );
    return { requested: requested() };
  },
});
