import { suite } from "@/lib/grader/harness/api";
import { backoffTests } from "./behaviours/backoff";
import { deltaFifoTests } from "./behaviours/delta-fifo";
import { failureTests } from "./behaviours/failures";
import { faultTests } from "./behaviours/faults";
import { listenerTests, processDeltasTests } from "./behaviours/handlers";
import { indexerTests } from "./behaviours/indexer";
import { informerTests } from "./behaviours/informer";
import { recoveryTests } from "./behaviours/recovery";
import { reflectorTests } from "./behaviours/reflector";
import { replaceTests } from "./behaviours/replace";
import { sequenceTests } from "./behaviours/sequences";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("indexer", { en: "Stage 1: the store", zh: "阶段 1：本地缓存" }, () => {
    indexerTests(lab);
    sequenceTests.indexer(lab);
  });
  lab.group("queue", { en: "Stage 2: the delta queue", zh: "阶段 2：DeltaFIFO" }, () => {
    deltaFifoTests(lab);
    replaceTests(lab);
    sequenceTests.queue(lab);
  });
  lab.group("reflector", { en: "Stage 3: list and watch", zh: "阶段 3：list 与 watch" }, () => {
    backoffTests(lab);
    reflectorTests(lab);
    sequenceTests.reflector(lab);
  });
  lab.group(
    "failures",
    { en: "Stage 4: when a list or a watch fails", zh: "阶段 4：list 或 watch 失败时" },
    () => {
      failureTests(lab);
      recoveryTests(lab);
      sequenceTests.failures(lab);
    },
  );
  lab.group(
    "handlers",
    { en: "Stage 5: from deltas to handler calls", zh: "阶段 5：从 delta 到处理函数的调用" },
    () => {
      processDeltasTests(lab);
      listenerTests(lab);
      sequenceTests.handlers(lab);
    },
  );
  lab.group("informer", { en: "Stage 6: the informer", zh: "阶段 6：Informer" }, () => {
    informerTests(lab);
    faultTests(lab);
  });
});
