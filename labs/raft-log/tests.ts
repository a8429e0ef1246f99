import { suite } from "@/lib/grader/harness/api";
import { replicateTests } from "./behaviours/answers";
import { retryTests, storeTests } from "./behaviours/apply";
import { majorityTests } from "./behaviours/commit";
import { figureEightTests } from "./behaviours/figure-eight";
import { firstWriteTest } from "./behaviours/first-write";
import { acknowledgeTests, followCommitTests, rejectionHintTests } from "./behaviours/follower";
import { proposeTests, sendTests } from "./behaviours/leader";
import { appendTests, findConflictTests } from "./behaviours/log";
import { visibleOrdeals } from "./behaviours/ordeals";
import { backUpTests, matchTests } from "./behaviours/progress";
import { lostMessageTests, repairTests } from "./behaviours/repair";
import { ordeals } from "./behaviours/schedules";
import { sentSnapshotTests } from "./behaviours/sent-snapshot";
import { sequenceTests } from "./behaviours/sequences";
import { snapshotTests } from "./behaviours/snapshot";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("append", { en: "Stage 1: appending entries", zh: "阶段 1：追加条目" }, () =>
    appendTests(lab),
  );
  lab.group(
    "acknowledge",
    { en: "Stage 2: responding to the leader", zh: "阶段 2：响应 Leader" },
    () => acknowledgeTests(lab),
  );
  lab.group(
    "follow-commit",
    { en: "Stage 3: following the leader's commit index", zh: "阶段 3：跟随 Leader 提交" },
    () => followCommitTests(lab),
  );
  lab.group(
    "follower",
    { en: "Stage 4: saying where the logs may match", zh: "阶段 4：提示日志可能一致的位置" },
    () => {
      findConflictTests(lab);
      rejectionHintTests(lab);
      sequenceTests.follower(lab);
    },
  );
  lab.group("match", { en: "Stage 5: recording acknowledgments", zh: "阶段 5：记录确认" }, () =>
    matchTests(lab),
  );
  lab.group(
    "majority",
    { en: "Stage 6: committing by majority", zh: "阶段 6：按多数派提交" },
    () => {
      majorityTests(lab);
      sequenceTests.majority(lab);
    },
  );
  lab.group(
    "progress",
    { en: "Stage 7: backing up after a rejection (given)", zh: "阶段 7：被拒绝后回退（已给出）" },
    () => {
      backUpTests(lab);
      sequenceTests.progress(lab);
    },
  );
  lab.group("propose", { en: "Stage 8: proposing a command", zh: "阶段 8：提议命令" }, () =>
    proposeTests(lab),
  );
  lab.group(
    "send",
    { en: "Stage 9: sending entries (given)", zh: "阶段 9：发送条目（已给出）" },
    () => sendTests(lab),
  );
  lab.group(
    "replicate",
    { en: "Stage 10: acting on acknowledgments (given)", zh: "阶段 10：处理确认（已给出）" },
    () => replicateTests(lab),
  );
  lab.group(
    "repair",
    {
      en: "Stage 11: repairing a follower's log (given)",
      zh: "阶段 11：修复 Follower 的日志（已给出）",
    },
    () => repairTests(lab),
  );
  lab.group(
    "leader",
    { en: "Stage 12: resending lost messages (given)", zh: "阶段 12：重发丢失的消息（已给出）" },
    () => {
      lostMessageTests(lab);
      figureEightTests(lab);
      sequenceTests.leader(lab);
      lab.test(
        "leader.faults",
        {
          en: "Under faults: logs match, and every leader has all committed entries",
          zh: "随机故障：各份日志匹配，每个 Leader 都有已提交的条目",
        },
        (t) => ordeals(t, visibleOrdeals["leader.faults"]),
      );
    },
  );
  lab.group(
    "store",
    { en: "Stage 13: executing committed entries", zh: "阶段 13：执行已提交的条目" },
    () => {
      storeTests(lab);
      firstWriteTest(lab);
    },
  );
  lab.group(
    "apply",
    { en: "Stage 14: executing a retry only once", zh: "阶段 14：重试只执行一次" },
    () => {
      retryTests(lab);
      sequenceTests.apply(lab);
      lab.test(
        "apply.faults",
        {
          en: "Under faults: all state machines agree, and clients see a single store",
          zh: "随机故障：各状态机一致，在客户端看来就像只有一个存储",
        },
        (t) => ordeals(t, visibleOrdeals["apply.faults"]),
      );
    },
  );
  lab.group("snapshot", { en: "Stage 15: snapshots", zh: "阶段 15：快照" }, () => {
    snapshotTests(lab);
    sequenceTests.snapshot(lab);
  });
  lab.group("sending", { en: "Stage 16: sending a snapshot", zh: "阶段 16：发送快照" }, () => {
    sentSnapshotTests(lab);
    sequenceTests.sending(lab);
    lab.test(
      "snapshot.faults",
      {
        en: "Under faults, with snapshots: all state machines agree, and clients see a single store",
        zh: "随机故障加快照：各状态机一致，在客户端看来就像只有一个存储",
      },
      (t) => ordeals(t, visibleOrdeals["snapshot.faults"]),
    );
  });
});
