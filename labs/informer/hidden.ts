import { suite } from "@/lib/grader/harness/api";
import { informerFaults } from "./behaviours/faults";
import { queueSequences } from "./behaviours/sequences/queue";
import { storeSequences } from "./behaviours/sequences/store";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";
import { hiddenReflectorCases } from "./hidden-reflector-cases";

/** The hidden tests: further seeds and cases. */
export default suite<Modules>((lab) => {
  lab.group("indexer", { en: "Stage 16: indexes", zh: "阶段 16：索引" }, () => {
    lab.test(
      "hidden.indexer-random",
      {
        en: "The store follows its rules over other random calls",
        zh: "换一组随机调用，本地缓存仍遵守各条规则",
      },
      (t) => storeSequences(t, { count: 1, length: 15, skip: 100 }),
    );
  });
  lab.group("queue", { en: "Stage 12: hasSynced", zh: "阶段 12：hasSynced 标志" }, () => {
    lab.test(
      "hidden.queue-random",
      {
        en: "The queue follows its rules over other random calls",
        zh: "换一组随机调用，队列仍遵守各条规则",
      },
      (t) => queueSequences(t, { count: 1, length: 40, skip: 100 }),
    );
  });
  lab.group("informer", { en: "Stage 17: the informer", zh: "阶段 17：Informer" }, () => {
    lab.test(
      "hidden.faults",
      {
        en: "Under random faults, the store eventually matches the server",
        zh: "无论出什么故障，最终本地缓存与服务端一致",
      },
      (t) => informerFaults(t, { count: 4, faults: 6, compacts: true }),
    );
  });

  hiddenReflectorCases(lab);
  hiddenCases(lab);
});
