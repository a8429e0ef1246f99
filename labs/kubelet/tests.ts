import { suite } from "@/lib/grader/harness/api";
import { actionTests } from "./behaviours/actions";
import { conditionTests } from "./behaviours/conditions";
import { endingTests } from "./behaviours/ending";
import { evictionTests } from "./behaviours/eviction";
import { initTests } from "./behaviours/init";
import { initStateTests } from "./behaviours/init-states";
import { loopTests } from "./behaviours/loop";
import { phaseTests } from "./behaviours/phase";
import { probeTests } from "./behaviours/probes";
import { restartTests } from "./behaviours/restarts";
import { sourceTests } from "./behaviours/sources";
import type { Modules } from "./behaviours/student";
import { syncTests } from "./behaviours/sync";
import { wakingTests } from "./behaviours/waking";

export default suite<Modules>((lab) => {
  lab.group(
    "restarts",
    { en: "Stage 1: restart policy and back-off", zh: "阶段 1：重启策略与退避" },
    () => restartTests(lab),
  );
  lab.group(
    "actions",
    { en: "Stage 2: compute the pod's actions", zh: "阶段 2：计算 Pod 的动作" },
    () => actionTests(lab),
  );
  lab.group(
    "init",
    { en: "Stage 3: init containers and sidecars", zh: "阶段 3：Init 容器与 sidecar" },
    () => {
      initTests(lab);
      initStateTests(lab);
    },
  );
  lab.group("probes", { en: "Stage 4: probes", zh: "阶段 4：探针" }, () => probeTests(lab));
  lab.group("phase", { en: "Stage 5: the pod's phase", zh: "阶段 5：Pod 的 phase" }, () =>
    phaseTests(lab),
  );
  lab.group("conditions", { en: "Stage 6: conditions", zh: "阶段 6：condition" }, () =>
    conditionTests(lab),
  );
  lab.group("sync", { en: "Stage 7: carry out the actions", zh: "阶段 7：执行动作" }, () =>
    syncTests(lab),
  );
  lab.group("sources", { en: "Stage 8: pod sources", zh: "阶段 8：Pod 的来源" }, () =>
    sourceTests(lab),
  );
  lab.group("loop", { en: "Stage 9: the sync loop", zh: "阶段 9：同步循环" }, () => {
    loopTests(lab);
    wakingTests(lab);
  });
  lab.group("ending", { en: "Stage 10: graceful shutdown", zh: "阶段 10：优雅终止" }, () =>
    endingTests(lab),
  );
  lab.group("eviction", { en: "Stage 11: eviction", zh: "阶段 11：驱逐" }, () =>
    evictionTests(lab),
  );
});
