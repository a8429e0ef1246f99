import { suite } from "@/lib/grader/harness/api";
import { backoffTests } from "./behaviours/backoff";
import { deletionTests, deltaTests, severalPopsTests } from "./behaviours/delta-fifo";
import {
  refusedVersionTests,
  relistTests,
  stopTests,
  watchFailureTests,
} from "./behaviours/failures";
import { faultTests } from "./behaviours/faults";
import { listenerTests, processDeltasTests } from "./behaviours/handlers";
import { indexerTests, storeTests } from "./behaviours/indexer";
import { informerTests } from "./behaviours/informer";
import { listErrorTests, stopTimingTests, watchErrorTests } from "./behaviours/recovery";
import { eventTests, listWatchTests, resumeTests } from "./behaviours/reflector";
import { hasSyncedTests, replaceTests } from "./behaviours/replace";
import { sequenceTests } from "./behaviours/sequences";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("list-watch", { en: "Stage 1: list and watch", zh: "阶段 1：list 与 watch" }, () => {
    listWatchTests(lab);
  });
  lab.group("events", { en: "Stage 2: events", zh: "阶段 2：事件" }, () => {
    eventTests(lab);
  });
  lab.group("resume", { en: "Stage 3: resuming a watch", zh: "阶段 3：续上 watch" }, () => {
    resumeTests(lab);
    sequenceTests.resume(lab);
  });
  lab.group("reflector", { en: "Stage 4: backoff", zh: "阶段 4：退避" }, () => {
    backoffTests(lab);
    sequenceTests.backoff(lab);
  });
  lab.group("relist", { en: "Stage 5: listing again", zh: "阶段 5：重新 list" }, () => {
    relistTests(lab);
  });
  lab.group(
    "refused-version",
    { en: "Stage 6: a refused version", zh: "阶段 6：版本被拒绝" },
    () => {
      refusedVersionTests(lab);
      listErrorTests(lab);
    },
  );
  lab.group(
    "watch-failures",
    { en: "Stage 7: watch again, or relist?", zh: "阶段 7：重新 watch 还是重新 list" },
    () => {
      watchFailureTests(lab);
      watchErrorTests(lab);
    },
  );
  lab.group("failures", { en: "Stage 8: stopping", zh: "阶段 8：停止" }, () => {
    stopTests(lab);
    stopTimingTests(lab);
    sequenceTests.failures(lab);
  });
  lab.group("deltas", { en: "Stage 9: the delta queue", zh: "阶段 9：DeltaFIFO" }, () => {
    deltaTests(lab);
  });
  lab.group("deletions", { en: "Stage 10: deletions", zh: "阶段 10：删除" }, () => {
    deletionTests(lab);
  });
  lab.group("tombstones", { en: "Stage 11: tombstones", zh: "阶段 11：墓碑" }, () => {
    replaceTests(lab);
    severalPopsTests(lab);
  });
  lab.group("queue", { en: "Stage 12: hasSynced", zh: "阶段 12：hasSynced 标志" }, () => {
    hasSyncedTests(lab);
    sequenceTests.queue(lab);
  });
  lab.group("store", { en: "Stage 13: the store", zh: "阶段 13：本地缓存" }, () => {
    storeTests(lab);
  });
  lab.group(
    "process-deltas",
    { en: "Stage 14: from deltas to handler calls", zh: "阶段 14：从 delta 到处理函数的调用" },
    () => {
      processDeltasTests(lab);
      sequenceTests.processDeltas(lab);
    },
  );
  lab.group("handlers", { en: "Stage 15: slow handlers", zh: "阶段 15：慢的处理函数" }, () => {
    listenerTests(lab);
    sequenceTests.listener(lab);
  });
  lab.group("indexer", { en: "Stage 16: indexes", zh: "阶段 16：索引" }, () => {
    indexerTests(lab);
    sequenceTests.indexer(lab);
  });
  lab.group("informer", { en: "Stage 17: the informer", zh: "阶段 17：Informer" }, () => {
    informerTests(lab);
    faultTests(lab);
  });
});
