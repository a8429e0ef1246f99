import { suite } from "@/lib/grader/harness/api";
import { containerTests } from "./behaviours/containers";
import { endingTests } from "./behaviours/endings";
import { failureTests } from "./behaviours/failures";
import { pathTests } from "./behaviours/paths";
import { removalTests } from "./behaviours/removal";
import { sandboxTests } from "./behaviours/sandbox";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("sandbox", { en: "Stage 1: the sandbox", zh: "阶段 1：沙箱" }, () => sandboxTests(lab));
  lab.group(
    "containers",
    { en: "Stage 2: containers in the sandbox", zh: "阶段 2：沙箱里的容器" },
    () => containerTests(lab),
  );
  lab.group(
    "endings",
    { en: "Stage 3: errors, stopping and removing", zh: "阶段 3：错误、停止与删除" },
    () => {
      endingTests(lab);
      failureTests(lab);
    },
  );
  lab.group(
    "paths",
    { en: "Stage 4: one pod, two runtimes", zh: "阶段 4：一个 Pod，两种运行时" },
    () => pathTests(lab),
  );
  lab.group("removal", { en: "Stage 5: without the shim", zh: "阶段 5：移除 shim" }, () =>
    removalTests(lab),
  );
});
