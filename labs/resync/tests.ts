import { suite } from "@/lib/grader/harness/api";
import { faultTests } from "./behaviours/faults";
import { handlerTests } from "./behaviours/handlers";
import { informerTests } from "./behaviours/informer";
import { listenerTests } from "./behaviours/listener";
import { queueTests, reflectorTests } from "./behaviours/parts";
import { processorTests } from "./behaviours/processor";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("queue", { en: "Stage 1: what a resync does", zh: "阶段 1：resync 做什么" }, () => {
    queueTests(lab);
    reflectorTests(lab);
  });
  lab.group(
    "processor",
    { en: "Stage 2: schedule resyncs per handler", zh: "阶段 2：为每个处理函数安排 resync" },
    () => {
      listenerTests(lab);
      processorTests(lab);
    },
  );
  lab.group("informer", { en: "Stage 3: the shared informer", zh: "阶段 3：共享 Informer" }, () => {
    informerTests(lab);
    handlerTests(lab);
    faultTests(lab);
  });
});
