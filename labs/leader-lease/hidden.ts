import { suite } from "@/lib/grader/harness/api";
import { schedules } from "./behaviours/cluster";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";

/** The hidden tests: further schedules. Titles name behaviours, nothing computed. */
export default suite<Modules>((lab) => {
  lab.group(
    "cluster",
    { en: "Stage 6: never two leaders", zh: "阶段 6：绝不能有两个 Leader" },
    () => {
      lab.test(
        "hidden.restless",
        {
          en: "Under crashes, partitions and shutdowns there is at most one leader, and eventually exactly one",
          zh: "候选者崩溃、断网、被停止：绝不会有两个 Leader，最后总有一个",
        },
        (t) => schedules(t, 8, true),
      );
    },
  );

  hiddenCases(lab);
});
