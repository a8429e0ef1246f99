import { suite } from "@/lib/grader/harness/api";
import { ordeals } from "./behaviours/schedules";
import type { Modules } from "./behaviours/student";
import { hiddenCases, hiddenOrdeals } from "./hidden-cases";

/** The hidden tests: further fault schedules. */
export default suite<Modules>((lab) => {
  lab.group(
    "leader",
    { en: "Stage 12: resending lost messages (given)", zh: "阶段 12：重发丢失的消息（已给出）" },
    () => {
      lab.test(
        "hidden.leader-faults",
        {
          en: "More faults: logs match, and every leader has all committed entries",
          zh: "更多随机故障：各份日志匹配，每个 Leader 都有已提交的条目",
        },
        (t) => ordeals(t, hiddenOrdeals["hidden.leader-faults"]),
      );
    },
  );
  lab.group(
    "apply",
    { en: "Stage 14: executing a retry only once", zh: "阶段 14：重试只执行一次" },
    () => {
      lab.test(
        "hidden.apply-faults",
        {
          en: "More faults: all state machines agree, and clients see a single store",
          zh: "更多随机故障：各状态机一致，在客户端看来就像只有一个存储",
        },
        (t) => ordeals(t, hiddenOrdeals["hidden.apply-faults"]),
      );
    },
  );
  lab.group("sending", { en: "Stage 16: sending a snapshot", zh: "阶段 16：发送快照" }, () => {
    lab.test(
      "hidden.snapshot-faults",
      {
        en: "More faults, with snapshots: all state machines agree, and clients see a single store",
        zh: "更多随机故障加快照：各状态机一致，在客户端看来就像只有一个存储",
      },
      (t) => ordeals(t, hiddenOrdeals["hidden.snapshot-faults"]),
    );
  });

  hiddenCases(lab);
});
