import type { Container } from "@reconcile/api";
import { scene, type Item } from "@/lib/contract/scene";
import { podOf, type NodeWorld } from "../behaviours/node";
import { liveNode } from "./shared/live-node";
import { links, places } from "./shared/places";

/** The time until the app answers its first probe, in ms. */
const warmUp = 35_000;

export default scene({
  layout: ["kubelet running exited"],
  places,
  links,
  controls: {
    probes: {
      label: { en: "Probes", zh: "探针" },
      options: [
        { value: "liveness", label: { en: "liveness only", zh: "只有存活探针" } },
        { value: "startup", label: { en: "with a startup probe", zh: "加上启动探针" } },
      ],
    },
  },
  async run({ show }, { probes }) {
    const app: Container = {
      name: "app",
      image: "web:1",
      livenessProbe: {},
      ...(probes === "startup" && { startupProbe: { failureThreshold: 12 } }),
    };
    let ok = false as boolean;
    const node: NodeWorld = liveNode(
      podOf("web", {}, { spec: { containers: [app] } }),
      async () => {
        const [container] = await node.runtime.listContainers({ state: "CONTAINER_RUNNING" });
        ok = container !== undefined && node.sim.now - container.createdAt >= warmUp;
        return ok ? "success" : "failure";
      },
    );

    const draw = async () => {
      const running: Item[] = [];
      const exited: Item[] = [];
      let meter = 0;
      for (const { metadata, state, createdAt } of await node.runtime.listContainers()) {
        const label = `app #${metadata.attempt + 1}`;
        if (state === "CONTAINER_RUNNING") {
          meter = Math.min(1, (node.sim.now - createdAt) / warmUp);
          running.push({ label, tone: meter < 1 ? "warn" : "ok", from: "kubelet" });
        } else exited.push({ label, tone: "fail" });
      }
      const note = meter < 1 ? { en: "loading", zh: "加载中" } : { en: "serving", zh: "正常服务" };
      return { running: { items: running, meter, note }, exited };
    };

    await node.sim.run({ until: 1_000 });
    show(
      {
        en: `The app needs ${warmUp / 1_000} s to load. The kubelet probes it every 10 s.`,
        zh: `应用加载需要 ${warmUp / 1_000} 秒。kubelet 每 10 秒探测一次。`,
      },
      await draw(),
      { time: 0 },
    );

    let restarts = 0;
    let failures = 0;
    for (let time = 10_000; time <= 60_000; time += 10_000) {
      await node.sim.run({ until: time + 1_000 });
      const state = await draw();
      const killed = state.exited.length > restarts;
      failures = ok || killed ? 0 : failures + 1;
      restarts = state.exited.length;

      const captions = {
        killed: {
          en: "The liveness probe fails for the third time in a row. The kubelet replaces the container, and loading starts over.",
          zh: "存活探针连续第三次失败。kubelet 替换容器，加载从头再来。",
        },
        liveness: {
          en: `The app is still loading, so the liveness probe fails (${failures} of 3).`,
          zh: `应用还在加载，存活探针失败（${failures}/3）。`,
        },
        startup: {
          en: `The startup probe fails (${failures} of 12). The liveness probe does not run yet.`,
          zh: `启动探针失败（${failures}/12）。存活探针还不会执行。`,
        },
        started: {
          en: "The startup probe succeeds. The liveness probe takes over, and it can be strict.",
          zh: "启动探针成功了。从此由存活探针接手，它可以设得很严格。",
        },
      };

      show(killed ? captions.killed : ok ? captions.started : captions[probes], state, {
        time,
        send: [{ from: "kubelet", to: "running", label: probes, tone: ok ? "ok" : "fail" }],
      });
      if (ok) break;
    }

    return { restarts };
  },
});
