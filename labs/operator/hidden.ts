import { suite } from "@/lib/grader/harness/api";
import { randomFaults } from "./behaviours/random-faults";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";

/** The hidden tests. */
export default suite<Modules>((lab) => {
  lab.group(
    "faults",
    { en: "Stage 9: failures and stale caches", zh: "阶段 9：故障与缓存过期" },
    () => {
      lab.test(
        "hidden.more-faults",
        {
          en: "No data is lost under more crashes, partitions and slow networks",
          zh: "更多的崩溃、网络分区和高延迟下，数据仍不丢失",
        },
        // The visible test `faults.any` runs the first two schedules.
        (t) => randomFaults(t, 2, 2),
      );
    },
  );

  hiddenCases(lab);
});
