import { suite } from "@/lib/grader/harness/api";
import { countingTests, timeoutTests } from "./behaviours/campaigns";
import { clusterTests } from "./behaviours/clusters";
import { followingTests, heartbeatTests } from "./behaviours/leading";
import { sequenceTests } from "./behaviours/sequences";
import type { Modules } from "./behaviours/student";
import { tallyTests } from "./behaviours/tally";
import { stepDownTests, termTests } from "./behaviours/terms";
import { ballotTests, persistenceTests, upToDateTests } from "./behaviours/voting";

export default suite<Modules>((lab) => {
  lab.group("ballot", { en: "Stage 1: one vote per term", zh: "阶段 1：一个任期一票" }, () =>
    ballotTests(lab),
  );
  lab.group("persistence", { en: "Stage 2: surviving a crash", zh: "阶段 2：崩溃后不忘投票" }, () =>
    persistenceTests(lab),
  );
  lab.group(
    "vote",
    { en: "Stage 3: refusing an outdated log", zh: "阶段 3：拒绝落后的日志" },
    () => {
      upToDateTests(lab);
      sequenceTests.vote(lab);
    },
  );
  lab.group("timeout", { en: "Stage 4: starting an election", zh: "阶段 4：发起选举" }, () =>
    timeoutTests(lab),
  );
  lab.group("campaign", { en: "Stage 5: counting votes", zh: "阶段 5：计票" }, () => {
    countingTests(lab);
    tallyTests(lab);
    sequenceTests.campaign(lab);
  });
  lab.group("heartbeat", { en: "Stage 6: sending heartbeats", zh: "阶段 6：发送心跳" }, () =>
    heartbeatTests(lab),
  );
  lab.group("follow", { en: "Stage 7: following a leader", zh: "阶段 7：跟随 Leader" }, () => {
    followingTests(lab);
    termTests(lab);
  });
  lab.group("lead", { en: "Stage 8: stepping down", zh: "阶段 8：退位" }, () => {
    stepDownTests(lab);
    sequenceTests.lead(lab);
  });
  lab.group(
    "cluster",
    { en: "Stage 9: a cluster under faults", zh: "阶段 9：会出故障的集群" },
    () => clusterTests(lab),
  );
});
