import { suite } from "@/lib/grader/harness/api";
import { choiceTests } from "./behaviours/choice";
import { costTests } from "./behaviours/cost";
import { decidingTests } from "./behaviours/deciding";
import { dryRunTests } from "./behaviours/dry-run";
import { eligibilityTests } from "./behaviours/eligibility";
import { executorTests } from "./behaviours/executor";
import type { Modules } from "./behaviours/student";
import { tellingTests } from "./behaviours/telling";
import { victimsTests } from "./behaviours/victims";

export default suite<Modules>((lab) => {
  lab.group("cost", { en: "Stage 1: how important is a pod?", zh: "阶段 1：Pod 有多重要" }, () =>
    costTests(lab),
  );
  lab.group(
    "victims",
    { en: "Stage 2: the victims on one node", zh: "阶段 2：单个节点上的牺牲者" },
    () => victimsTests(lab),
  );
  lab.group("choice", { en: "Stage 3: choose the node", zh: "阶段 3：选择哪个节点" }, () => {
    dryRunTests(lab);
    choiceTests(lab);
  });
  lab.group(
    "plugin",
    { en: "Stage 4: decide whether to preempt", zh: "阶段 4：决定是否抢占" },
    () => {
      eligibilityTests(lab);
      decidingTests(lab);
    },
  );
  lab.group("telling", { en: "Stage 5: remove the victims", zh: "阶段 5：移走牺牲者" }, () => {
    tellingTests(lab);
    executorTests(lab);
  });
});
