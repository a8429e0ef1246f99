import { suite } from "@/lib/grader/harness/api";
import { afterFilterTests } from "./behaviours/after-filter";
import { bindingTests } from "./behaviours/binding";
import { cycleTests } from "./behaviours/cycles";
import { extenderCallTests } from "./behaviours/extender-calls";
import { extenderTests } from "./behaviours/extending";
import { failureTests } from "./behaviours/failures";
import { filteringTests } from "./behaviours/filtering";
import { nominatedTests } from "./behaviours/nominated";
import { filterCodeTests, reserveCodeTests } from "./behaviours/points";
import { reservingTests } from "./behaviours/reserving";
import type { Modules } from "./behaviours/student";
import { undoTests } from "./behaviours/undoing";

export default suite<Modules>((lab) => {
  lab.group("filter", { en: "Stage 1: filtering", zh: "阶段 1：过滤" }, () => {
    filteringTests(lab);
    nominatedTests(lab);
    afterFilterTests(lab);
    filterCodeTests(lab);
  });
  lab.group(
    "reserve",
    { en: "Stage 2: reserve, permit, bind", zh: "阶段 2：预留、许可、绑定" },
    () => {
      reservingTests(lab);
      bindingTests(lab);
      reserveCodeTests(lab);
    },
  );
  lab.group("cycle", { en: "Stage 3: the two cycles", zh: "阶段 3：两个周期" }, () => {
    cycleTests(lab);
  });
  lab.group("failures", { en: "Stage 4: when something fails", zh: "阶段 4：出错时" }, () => {
    failureTests(lab);
    undoTests(lab);
  });
  lab.group(
    "extender",
    { en: "Stage 5: the same policy as an extender", zh: "阶段 5：用 Extender 实现同样的策略" },
    () => {
      extenderTests(lab);
      extenderCallTests(lab);
    },
  );
});
