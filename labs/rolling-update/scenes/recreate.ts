import { scene } from "@/lib/contract/scene";
import type { WrittenText } from "@/lib/contract/text";
import { draw, layout, places, replicas, rollOut, type Counts } from "./shared/two-sets";

function describe({ old, new: started }: Counts): WrittenText {
  if (old > 0) return { en: `${old} pods serve version 1.`, zh: `${old} 个 Pod 运行着版本 1。` };
  if (started === 0) {
    return {
      en: "All old pods are stopped. The service is down.",
      zh: "旧 Pod 全部停止，服务中断。",
    };
  }
  return {
    en: "The old pods are gone, and the new ones are still starting. The service is down.",
    zh: "旧 Pod 已经停掉，新 Pod 还在启动，服务处于中断状态。",
  };
}

export default scene({
  layout,
  places: {
    ...places,
    old: { kind: "set", label: { en: "Old pods", zh: "旧 Pod" } },
    new: { kind: "set", label: { en: "New pods", zh: "新 Pod" } },
  },
  run({ show }) {
    for (const counts of rollOut({ type: "Recreate" })) {
      show(describe(counts), draw(counts));
      if (counts.new === replicas) return;
    }
  },
});
