import { suite } from "@/lib/grader/harness/api";
import { schedules } from "./behaviours/clusters";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";

/** The hidden tests: further schedules. Titles name behaviours, nothing computed. */
export default suite<Modules>((lab) => {
  lab.group(
    "cluster",
    { en: "Stage 9: a cluster under faults", zh: "阶段 9：会出故障的集群" },
    () => {
      lab.test(
        "hidden.five",
        {
          en: "Five servers under faults: at most one leader per term, and a leader once the faults end",
          zh: "五台服务器：故障中保持安全，故障后选出 Leader",
        },
        (t) => schedules(t, { servers: 5, count: 20, faults: 16 }),
      );
      lab.test(
        "hidden.network",
        {
          en: "Four servers elect safely despite partitions and lost, delayed or duplicated messages",
          zh: "四台服务器：丢包、延迟、重复和分区之下，选举仍然安全",
        },
        (t) => schedules(t, { servers: 4, count: 24, faults: 12, kinds: ["network", "partition"] }),
      );
      lab.test(
        "hidden.crashes",
        {
          en: "Three servers elect safely despite crashing just as they send a vote",
          zh: "三台服务器：在选票发出的那一刻崩溃，选举仍然安全",
        },
        (t) =>
          schedules(t, { servers: 3, count: 20, faults: 6, ambush: { chance: 0.4, down: 20 } }),
      );
    },
  );

  hiddenCases(lab);
});
