import { suite } from "@/lib/grader/harness/api";
import { compactionTests } from "./behaviours/compaction";
import { compareTests } from "./behaviours/compare";
import { indexTests } from "./behaviours/key-index";
import { leaseTests } from "./behaviours/lease";
import { slowWatchTests } from "./behaviours/slow-watch";
import { storeTests } from "./behaviours/store";
import type { Modules } from "./behaviours/student";
import { txnTests } from "./behaviours/txn";
import { refusedTxnTests } from "./behaviours/txn-limits";
import { watchTests } from "./behaviours/watch";

export default suite<Modules>((lab) => {
  lab.group("index", { en: "Stage 1: the index of a key", zh: "阶段 1：单个 key 的索引" }, () =>
    indexTests(lab),
  );
  lab.group("store", { en: "Stage 2: the store", zh: "阶段 2：store" }, () => {
    storeTests(lab);
  });
  lab.group("compaction", { en: "Stage 3: compaction", zh: "阶段 3：压缩" }, () => {
    compactionTests(lab);
  });
  lab.group("txn", { en: "Stage 4: transactions", zh: "阶段 4：事务" }, () => {
    txnTests(lab);
    compareTests(lab);
  });
  lab.group("limits", { en: "Stage 5: invalid transactions", zh: "阶段 5：不合法的事务" }, () => {
    refusedTxnTests(lab);
  });
  lab.group("watch", { en: "Stage 6: watches", zh: "阶段 6：watch" }, () => {
    watchTests(lab);
  });
  lab.group(
    "slow",
    {
      en: "Stage 7: slow watchers, and how a watch ends",
      zh: "阶段 7：慢的 watcher，以及 watch 怎样结束",
    },
    () => {
      slowWatchTests(lab);
    },
  );
  lab.group("lease", { en: "Stage 8: leases", zh: "阶段 8：租约" }, () => leaseTests(lab));
});
