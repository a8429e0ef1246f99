import { suite } from "@/lib/grader/harness/api";
import { exitTests, waitingTests } from "./behaviours/containers";
import { exitRuleTests } from "./behaviours/exit-rules";
import { inspectTests } from "./behaviours/inspect";
import { schedulingTests, setupTests } from "./behaviours/pending";
import { podTests } from "./behaviours/pod";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group(
    "waiting",
    { en: "Stage 1: the container won't start", zh: "阶段 1：容器启动不了" },
    () => waitingTests(lab),
  );
  lab.group(
    "exit",
    { en: "Stage 2: the container keeps crashing", zh: "阶段 2：容器反复崩溃" },
    () => {
      exitTests(lab);
      exitRuleTests(lab);
    },
  );
  lab.group(
    "scheduling",
    { en: "Stage 3: the pod isn't scheduled", zh: "阶段 3：Pod 调度不上" },
    () => schedulingTests(lab),
  );
  lab.group("setup", { en: "Stage 4: volumes and network", zh: "阶段 4：卷与网络" }, () =>
    setupTests(lab),
  );
  lab.group("pod", { en: "Stage 5: one diagnosis per pod", zh: "阶段 5：给 Pod 下结论" }, () =>
    podTests(lab),
  );
  lab.group("inspect", { en: "Stage 6: the whole cluster", zh: "阶段 6：集群巡检" }, () =>
    inspectTests(lab),
  );
});
