import { suite } from "@/lib/grader/harness/api";
import type { Modules } from "./behaviours/student";
import { figureActions, startScenario } from "./scenario";

const scenarios = [
  ["life", 25_000, { en: "A pod starts and is deleted", zh: "Pod 启动，然后被删除" }],
  ["crashing", 40_000, { en: "A container keeps crashing", zh: "容器反复崩溃" }],
  ["hanging", 25_000, { en: "A liveness probe fails", zh: "存活探针失败" }],
  ["memory", 30_000, { en: "The node runs out of memory", zh: "节点内存不足" }],
] as const;

export default suite<Modules>((lab) => {
  lab.group("preview", { en: "Watch a pod run", zh: "看 Pod 运行" }, () => {
    for (const [id, until, title] of scenarios) {
      lab.test(id, title, async (t) => {
        const sim = t.sim({ network: { delay: 20 } });
        startScenario(sim, () => t.afresh().new_kubelet.newKubelet, figureActions[id]);
        await sim.run({ until });
      });
    }
  });
});
