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
  lab.group("estimate", { en: "Stage 1: how many nodes", zh: "阶段 1：要几个节点" }, () =>
    estimateTests(lab),
  );
  lab.group("expand", { en: "Stage 2: which kind", zh: "阶段 2：要哪种节点" }, () =>
    expandTests(lab),
  );
  lab.group("up", { en: "Stage 3: scaling up", zh: "阶段 3：扩容" }, () => upTests(lab));
  lab.group("drain", { en: "Stage 4: pods that keep a node", zh: "阶段 4：阻止缩容的 Pod" }, () => {
    drainTests(lab);
    drainOrderTests(lab);
  });
  lab.group("down", { en: "Stage 5: unneeded nodes", zh: "阶段 5：多余的节点" }, () =>
    downTests(lab),
  );
  lab.group("timers", { en: "Stage 6: when to remove them", zh: "阶段 6：何时删除" }, () =>
    timerTests(lab),
  );
  lab.group("karpenter", { en: "Stage 7: Karpenter's way", zh: "阶段 7：Karpenter 的做法" }, () =>
    karpenterTests(lab),
  );
});
