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
  lab.group("quorum", { en: "Stage 1: etcd quorum", zh: "阶段 1：etcd 的多数派" }, () =>
    quorumTests(lab),
  );
  lab.group("lock", { en: "Stage 2: a Lease as a lock", zh: "阶段 2：用 Lease 做锁" }, () =>
    lockTests(lab),
  );
  lab.group(
    "acquire",
    { en: "Stage 3: acquire or renew the lease", zh: "阶段 3：获取或续约" },
    () => {
      acquireTests(lab);
      tryTests(lab);
    },
  );
  lab.group("lead", { en: "Stage 4: the election loop", zh: "阶段 4：选主循环" }, () => {
    leadTests(lab);
    runTests(lab);
  });
  lab.group("release", { en: "Stage 5: release the lease", zh: "阶段 5：主动释放 Lease" }, () =>
    releaseTests(lab),
  );
  lab.group(
    "cluster",
    { en: "Stage 6: never two leaders", zh: "阶段 6：绝不能有两个 Leader" },
    () => clusterTests(lab),
  );
  lab.group(
    "versions",
    { en: "Stage 7: who leads during an upgrade", zh: "阶段 7：升级期间由谁领导" },
    () => versionTests(lab),
  );
});
