import { suite } from "@/lib/grader/harness/api";
import { downTests } from "./behaviours/down";
import { drainTests } from "./behaviours/drain";
import { drainOrderTests } from "./behaviours/drain-order";
import { estimateTests } from "./behaviours/estimate";
import { expandTests } from "./behaviours/expand";
import { karpenterTests } from "./behaviours/karpenter";
import type { Modules } from "./behaviours/student";
import { timerTests } from "./behaviours/timers";
import { upTests } from "./behaviours/up";

export default suite<Modules>((lab) => {
  lab.group(
    "estimate",
    { en: "Stage 1: estimate the number of nodes", zh: "阶段 1：估算节点数" },
    () => estimateTests(lab),
  );
  lab.group("expand", { en: "Stage 2: choose a node group", zh: "阶段 2：选择节点组" }, () =>
    expandTests(lab),
  );
  lab.group("up", { en: "Stage 3: scaling up", zh: "阶段 3：扩容" }, () => upTests(lab));
  lab.group(
    "drain",
    { en: "Stage 4: pods that block scale-down", zh: "阶段 4：阻止缩容的 Pod" },
    () => {
      drainTests(lab);
      drainOrderTests(lab);
    },
  );
  lab.group("down", { en: "Stage 5: unneeded nodes", zh: "阶段 5：多余的节点" }, () =>
    downTests(lab),
  );
  lab.group("timers", { en: "Stage 6: when to remove a node", zh: "阶段 6：何时删除节点" }, () =>
    timerTests(lab),
  );
  lab.group(
    "karpenter",
    { en: "Stage 7: Karpenter's approach", zh: "阶段 7：Karpenter 的做法" },
    () => karpenterTests(lab),
  );
});
