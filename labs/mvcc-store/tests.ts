import { suite } from "@/lib/grader/harness/api";
import { compactionTests } from "./behaviours/compaction";
import { compareTests } from "./behaviours/compare";
import {
  generationTests,
  indexCompactionTests,
  pastTests,
  rangeTests,
} from "./behaviours/key-index";
import { leaseTests } from "./behaviours/lease";
import { slowWatchTests } from "./behaviours/slow-watch";
import { putTests, storeTests } from "./behaviours/store";
import type { Modules } from "./behaviours/student";
import { atomicTests, swapTests } from "./behaviours/txn";
import { refusedTxnTests } from "./behaviours/txn-limits";
import { liveWatchTests, watchTests } from "./behaviours/watch";

export default suite<Modules>((lab) => {
  lab.group("put", { en: "Stage 1: put and get", zh: "阶段 1：写入与读取" }, () => {
    putTests(lab);
  });
  lab.group("past", { en: "Stage 2: an old read", zh: "阶段 2：读取过去的状态" }, () => {
    pastTests(lab);
  });
  lab.group(
    "generations",
    { en: "Stage 3: a key's generations", zh: "阶段 3：key 的 generation" },
    () => {
      generationTests(lab);
    },
  );
  lab.group("ranges", { en: "Stage 4: ranges of keys", zh: "阶段 4：key 的范围" }, () => {
    rangeTests(lab);
  });
  lab.group("store", { en: "Stage 5: deleting keys", zh: "阶段 5：删除 key" }, () => {
    storeTests(lab);
  });
  lab.group("swap", { en: "Stage 6: compare and swap", zh: "阶段 6：比较并交换" }, () => {
    swapTests(lab);
    compareTests(lab);
  });
  lab.group("live", { en: "Stage 7: watching for changes", zh: "阶段 7：watch 新的改动" }, () => {
    liveWatchTests(lab);
  });
  lab.group(
    "watch",
    { en: "Stage 8: a watch from the past", zh: "阶段 8：从过去开始的 watch" },
    () => {
      watchTests(lab);
    },
  );
  lab.group("index", { en: "Stage 9: compacting one key", zh: "阶段 9：压缩单个 key" }, () => {
    indexCompactionTests(lab);
  });
  lab.group(
    "compaction",
    { en: "Stage 10: compacting the store", zh: "阶段 10：压缩整个 store" },
    () => {
      compactionTests(lab);
    },
  );
  lab.group("txn", { en: "Stage 11: all or nothing", zh: "阶段 11：事务的原子性" }, () => {
    atomicTests(lab);
  });
  lab.group("limits", { en: "Stage 12: invalid transactions", zh: "阶段 12：不合法的事务" }, () => {
    refusedTxnTests(lab);
  });
  lab.group(
    "slow",
    {
      en: "Stage 13: slow watchers, and how a watch ends",
      zh: "阶段 13：慢的 watcher，以及 watch 怎样结束",
    },
    () => {
      slowWatchTests(lab);
    },
  );
  lab.group("lease", { en: "Stage 14: leases", zh: "阶段 14：租约" }, () => {
    leaseTests(lab);
  });
});
