import { suite } from "@/lib/grader/harness/api";
import { resyncFaults } from "./behaviours/faults";
import { randomPeriods } from "./behaviours/random-periods";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";

/** The hidden tests: further seeds and cases, and comparison with the reference. Titles name behaviours, nothing computed. */
export default suite<Modules>((lab) => {
  lab.group(
    "processor",
    { en: "Stage 2: schedule resyncs per handler", zh: "阶段 2：为每个处理函数安排 resync" },
    () => {
      lab.test(
        "hidden.periods",
        {
          en: "With random periods, the same handlers are due as in the reference solution",
          zh: "随机周期下，到期的处理函数与参考实现一致",
        },
        (t) => t.seeds(3, (seed) => randomPeriods(t, seed)),
      );
    },
  );
  lab.group("informer", { en: "Stage 3: the shared informer", zh: "阶段 3：共享 Informer" }, () => {
    lab.test(
      "hidden.faults",
      {
        en: "Under random faults, a resync never delivers an older version",
        zh: "无论出什么故障，resync 都不会带回旧版本",
      },
      (t) => resyncFaults(t, { count: 3, faults: 6, compacts: true }),
    );
  });

  hiddenCases(lab);
});
