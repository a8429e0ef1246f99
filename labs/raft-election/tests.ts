import { suite } from "@/lib/grader/harness/api";
import { campaignTests } from "./behaviours/campaigns";
import { clusterTests } from "./behaviours/clusters";
import { leadingTests } from "./behaviours/leading";
import { sequenceTests } from "./behaviours/sequences";
import type { Modules } from "./behaviours/student";
import { tallyTests } from "./behaviours/tally";
import { termTests } from "./behaviours/terms";
import { votingTests } from "./behaviours/voting";

export default suite<Modules>((lab) => {
  lab.group("vote", { en: "Stage 1: one vote per term", zh: "阶段 1：一个任期一票" }, () => {
    votingTests(lab);
    sequenceTests.vote(lab);
  });
  lab.group("campaign", { en: "Stage 2: getting elected", zh: "阶段 2：竞选" }, () => {
    campaignTests(lab);
    tallyTests(lab);
    sequenceTests.campaign(lab);
  });
  lab.group("lead", { en: "Stage 3: leading and following", zh: "阶段 3：领导与跟随" }, () => {
    leadingTests(lab);
    termTests(lab);
    sequenceTests.lead(lab);
  });
  lab.group(
    "cluster",
    { en: "Stage 4: a cluster under faults", zh: "阶段 4：会出故障的集群" },
    () => clusterTests(lab),
  );
});
