import { suite } from "@/lib/grader/harness/api";
import { applyTests } from "./behaviours/apply";
import { installTests } from "./behaviours/install";
import { templateTests, workloadTests } from "./behaviours/manifests";
import { orderTests } from "./behaviours/order";
import { planTests } from "./behaviours/plan";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("order", { en: "Stage 1: start order", zh: "阶段 1：启动顺序" }, () => orderTests(lab));
  lab.group("template", { en: "Stage 2: from process to pod", zh: "阶段 2：从进程到 Pod" }, () =>
    templateTests(lab),
  );
  lab.group("workload", { en: "Stage 3: choosing the workload", zh: "阶段 3：选择工作负载" }, () =>
    workloadTests(lab),
  );
  lab.group("plan", { en: "Stage 4: the whole plan", zh: "阶段 4：完整的部署计划" }, () =>
    planTests(lab),
  );
  lab.group("apply", { en: "Stage 5: an idempotent apply", zh: "阶段 5：幂等的 apply" }, () =>
    applyTests(lab),
  );
  lab.group("install", { en: "Stage 6: installing in waves", zh: "阶段 6：分批安装" }, () =>
    installTests(lab),
  );
});
