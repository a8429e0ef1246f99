import { suite } from "@/lib/grader/harness/api";
import { boundedTests, statusTests } from "./behaviours/bounds";
import { deletionTests, scalingTests } from "./behaviours/changes";
import { driftTests, missingTests } from "./behaviours/difference";
import { eventTests } from "./behaviours/events";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("missing", { en: "Stage 1: one is missing", zh: "阶段 1：少了一个" }, () =>
    missingTests(lab),
  );
  lab.group("drift", { en: "Stage 2: carry out the plan", zh: "阶段 2：执行计划" }, () =>
    driftTests(lab),
  );
  lab.group(
    "events",
    { en: "Stage 3: events that are lost or repeated", zh: "阶段 3：丢失和重复的事件" },
    () => eventTests(lab),
  );
  lab.group("scaling", { en: "Stage 4: scale up and down", zh: "阶段 4：扩容与缩容" }, () =>
    scalingTests(lab),
  );
  lab.group("deletion", { en: "Stage 5: handle deletions", zh: "阶段 5：处理删除中的对象" }, () =>
    deletionTests(lab),
  );
  lab.group("status", { en: "Stage 6: report status", zh: "阶段 6：上报状态" }, () =>
    statusTests(lab),
  );
  lab.group("bounded", { en: "Stage 7: limit each pass", zh: "阶段 7：限制每轮的操作数" }, () =>
    boundedTests(lab),
  );
});
