import { suite } from "@/lib/grader/harness/api";
import { acquireTests } from "./behaviours/acquire";
import { clusterTests } from "./behaviours/cluster";
import { leadTests } from "./behaviours/lead";
import { lockTests } from "./behaviours/lock";
import { quorumTests } from "./behaviours/quorum";
import { releaseTests } from "./behaviours/release";
import { runTests } from "./behaviours/running";
import type { Modules } from "./behaviours/student";
import { tryTests } from "./behaviours/tries";
import { versionTests } from "./behaviours/versions";

export default suite<Modules>((lab) => {
  lab.group(
    "quorum",
    { en: "Stage 1: why three and not four", zh: "阶段 1：为什么是三个，不是四个" },
    () => quorumTests(lab),
  );
  lab.group("lock", { en: "Stage 2: a lock made of an object", zh: "阶段 2：用对象做锁" }, () =>
    lockTests(lab),
  );
  lab.group("acquire", { en: "Stage 3: one try", zh: "阶段 3：一次尝试" }, () => {
    acquireTests(lab);
    tryTests(lab);
  });
  lab.group(
    "lead",
    { en: "Stage 4: leading, and losing it", zh: "阶段 4：获得与失去领导权" },
    () => {
      leadTests(lab);
      runTests(lab);
    },
  );
  lab.group("release", { en: "Stage 5: giving it back", zh: "阶段 5：主动交还" }, () =>
    releaseTests(lab),
  );
  lab.group(
    "cluster",
    { en: "Stage 6: a component that runs several times", zh: "阶段 6：运行多个副本的组件" },
    () => clusterTests(lab),
  );
  lab.group(
    "versions",
    { en: "Stage 7: who leads during an upgrade", zh: "阶段 7：升级期间由谁领导" },
    () => versionTests(lab),
  );
});
