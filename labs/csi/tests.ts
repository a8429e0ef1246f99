import { suite } from "@/lib/grader/harness/api";
import { attachTests } from "./behaviours/attach";
import { crashTests } from "./behaviours/crash";
import { createTests } from "./behaviours/create";
import { orderTests } from "./behaviours/order";
import { publishTests } from "./behaviours/publish";
import { refuseTests } from "./behaviours/refuse";
import { stageTests } from "./behaviours/stage";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group(
    "create",
    { en: "Stage 1: one disk for each name", zh: "阶段 1：一个名称一块磁盘" },
    () => createTests(lab),
  );
  lab.group("refuse", { en: "Stage 2: rejecting requests", zh: "阶段 2：拒绝无法满足的请求" }, () =>
    refuseTests(lab),
  );
  lab.group("attach", { en: "Stage 3: attaching a disk to a node", zh: "阶段 3：挂接到节点" }, () =>
    attachTests(lab),
  );
  lab.group(
    "stage",
    { en: "Stage 4: staging a volume on a node", zh: "阶段 4：在节点上暂存卷" },
    () => stageTests(lab),
  );
  lab.group(
    "publish",
    { en: "Stage 5: publishing a volume to a pod", zh: "阶段 5：把卷发布给 Pod" },
    () => publishTests(lab),
  );
  lab.group("order", { en: "Stage 6: setup and teardown", zh: "阶段 6：准备与回收" }, () =>
    orderTests(lab),
  );
  lab.group(
    "crash",
    { en: "Stage 7: a crash between two calls", zh: "阶段 7：两个调用之间崩溃" },
    () => crashTests(lab),
  );
});
