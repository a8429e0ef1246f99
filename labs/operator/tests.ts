import { suite } from "@/lib/grader/harness/api";
import { deleteTests } from "./behaviours/delete";
import { faultsTests } from "./behaviours/faults";
import { firstTests } from "./behaviours/first";
import { growTests } from "./behaviours/grow";
import { lostTests } from "./behaviours/lost";
import { ownedTests } from "./behaviours/owned";
import { shrinkTests } from "./behaviours/shrink";
import { statusTests } from "./behaviours/status";
import type { Modules } from "./behaviours/student";
import { upgradeTests } from "./behaviours/upgrade";

export default suite<Modules>((lab) => {
  lab.group("owned", { en: "Stage 1: owner references", zh: "阶段 1：归属关系" }, () =>
    ownedTests(lab),
  );
  lab.group("first", { en: "Stage 2: the first member", zh: "阶段 2：第一个成员" }, () =>
    firstTests(lab),
  );
  lab.group("grow", { en: "Stage 3: scaling up", zh: "阶段 3：增加成员" }, () => growTests(lab));
  lab.group("shrink", { en: "Stage 4: scaling down", zh: "阶段 4：减少成员" }, () =>
    shrinkTests(lab),
  );
  lab.group("status", { en: "Stage 5: the status", zh: "阶段 5：状态" }, () => statusTests(lab));
  lab.group("lost", { en: "Stage 6: a lost disk", zh: "阶段 6：磁盘丢失" }, () => lostTests(lab));
  lab.group("upgrade", { en: "Stage 7: upgrades", zh: "阶段 7：升级" }, () => upgradeTests(lab));
  lab.group("delete", { en: "Stage 8: backup before deletion", zh: "阶段 8：删除前备份" }, () =>
    deleteTests(lab),
  );
  lab.group(
    "faults",
    { en: "Stage 9: failures and stale caches", zh: "阶段 9：故障与缓存过期" },
    () => faultsTests(lab),
  );
});
