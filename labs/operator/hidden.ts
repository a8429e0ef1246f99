import { suite } from "@/lib/grader/harness/api";
import { randomFaults } from "./behaviours/random-faults";
import type { Modules } from "./behaviours/student";

/** Run on the server only. */
export default suite<Modules>((lab) => {
  lab.group("faults", { en: "Stage 9: whatever fails", zh: "阶段 9：各种故障" }, () => {
    lab.test(
      "hidden.more-faults",
      { en: "More crashes, cuts and slow networks", zh: "更多的崩溃、断网和网络缓慢" },
      (t) => randomFaults(t, 4),
    );
  });
});
