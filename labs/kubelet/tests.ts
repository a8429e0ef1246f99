import { suite } from "@/lib/grader/harness/api";
import { missingTests, replacementTests } from "./behaviours/actions";
import { conditionTests } from "./behaviours/conditions";
import { endingTests } from "./behaviours/ending";
import { evictionTests } from "./behaviours/eviction";
import { initTests } from "./behaviours/init";
import { initStateTests } from "./behaviours/init-states";
import { eventTests, kubeletRestartTests, loopTests } from "./behaviours/loop";
import { phaseTests } from "./behaviours/phase";
import { probeTests } from "./behaviours/probes";
import { restartTests } from "./behaviours/restarts";
import { sourceTests } from "./behaviours/sources";
import type { Modules } from "./behaviours/student";
import { startErrorTests, startTests } from "./behaviours/sync";
import { allSourcesTests, transitionTests, wakingTests } from "./behaviours/waking";

export default suite<Modules>((lab) => {
  lab.group(
    "restarts",
    { en: "Stage 1: restart policy and back-off", zh: "阶段 1：重启策略与退避" },
    () => restartTests(lab),
  );
  lab.group("missing", { en: "Stage 2: start what is missing", zh: "阶段 2：启动缺少的容器" }, () =>
    missingTests(lab),
  );
  lab.group("actions", { en: "Stage 3: replace a container", zh: "阶段 3：替换容器" }, () =>
    replacementTests(lab),
  );
  lab.group(
    "init",
    { en: "Stage 4: init containers and sidecars", zh: "阶段 4：Init 容器与 sidecar" },
    () => {
      initTests(lab);
      initStateTests(lab);
    },
  );
  lab.group("probes", { en: "Stage 5: probes", zh: "阶段 5：探针" }, () => probeTests(lab));
  lab.group("phase", { en: "Stage 6: the pod's phase", zh: "阶段 6：Pod 的 phase" }, () =>
    phaseTests(lab),
  );
  lab.group("conditions", { en: "Stage 7: conditions", zh: "阶段 7：condition" }, () =>
    conditionTests(lab),
  );
  lab.group("start", { en: "Stage 8: carry out the actions", zh: "阶段 8：执行动作" }, () =>
    startTests(lab),
  );
  lab.group(
    "sync",
    { en: "Stage 9: containers that cannot start", zh: "阶段 9：无法启动的容器" },
    () => startErrorTests(lab),
  );
  lab.group("sources", { en: "Stage 10: pod sources", zh: "阶段 10：Pod 的来源" }, () =>
    sourceTests(lab),
  );
  lab.group("relist", { en: "Stage 11: notice an exit", zh: "阶段 11：发现容器退出" }, () => {
    eventTests(lab);
    transitionTests(lab);
  });
  lab.group("wake", { en: "Stage 12: the sync loop", zh: "阶段 12：同步循环" }, () => {
    loopTests(lab);
    wakingTests(lab);
  });
  lab.group("loop", { en: "Stage 13: the kubelet restarts", zh: "阶段 13：kubelet 重启" }, () => {
    kubeletRestartTests(lab);
    allSourcesTests(lab);
  });
  lab.group("ending", { en: "Stage 14: graceful shutdown", zh: "阶段 14：优雅终止" }, () =>
    endingTests(lab),
  );
  lab.group("eviction", { en: "Stage 15: eviction", zh: "阶段 15：驱逐" }, () =>
    evictionTests(lab),
  );
});
