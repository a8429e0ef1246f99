import { suite } from "@/lib/grader/harness/api";
import { activationTests } from "./behaviours/activation";
import { backoffTests } from "./behaviours/backoff";
import { bindingTests, randomTests } from "./behaviours/binding";
import { cacheTests } from "./behaviours/cache";
import { changeTests } from "./behaviours/changes";
import { eventTests } from "./behaviours/events";
import { failureCaseTests } from "./behaviours/failure-cases";
import { gateTests } from "./behaviours/gates";
import { idleTests } from "./behaviours/idle";
import { moveTests } from "./behaviours/moves";
import { orderTests } from "./behaviours/order";
import { nominationTests } from "./behaviours/nominations";
import { requeueTests } from "./behaviours/requeue";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("order", { en: "Stage 1: pop pods in order", zh: "阶段 1：按顺序取出 Pod" }, () => {
    orderTests(lab);
  });
  lab.group(
    "backoff",
    { en: "Stage 2: back off after a failure", zh: "阶段 2：失败之后退避" },
    () => {
      backoffTests(lab);
    },
  );
  lab.group(
    "events",
    { en: "Stage 3: wait for a useful event", zh: "阶段 3：等待有帮助的事件" },
    () => {
      eventTests(lab);
      requeueTests(lab);
    },
  );
  lab.group(
    "flight",
    { en: "Stage 4: events during an attempt", zh: "阶段 4：调度期间发生的事件" },
    () => {
      moveTests(lab);
      idleTests(lab);
    },
  );
  lab.group(
    "changes",
    { en: "Stage 5: pods change while they wait", zh: "阶段 5：等待中的 Pod 会变化" },
    () => {
      gateTests(lab);
      changeTests(lab);
      activationTests(lab);
    },
  );
  lab.group("nominations", { en: "Stage 6: nominations", zh: "阶段 6：提名" }, () => {
    nominationTests(lab);
  });
  lab.group("cache", { en: "Stage 7: the scheduler's cache", zh: "阶段 7：调度器的缓存" }, () => {
    cacheTests(lab);
  });
  lab.group("binding", { en: "Stage 8: when a binding fails", zh: "阶段 8：绑定失败时" }, () => {
    bindingTests(lab);
    failureCaseTests(lab);
    randomTests(lab);
  });
});
