import { suite } from "@/lib/grader/harness/api";
import { borrowTests } from "./behaviours/borrow";
import { classifyTests } from "./behaviours/classify";
import { fairTests } from "./behaviours/fair";
import { filterTests } from "./behaviours/filter";
import { passingTests } from "./behaviours/passing";
import { queueTests } from "./behaviours/queues";
import { shardTests } from "./behaviours/shard";
import { seatTests } from "./behaviours/seats";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("classify", { en: "Stage 1: classifying requests", zh: "阶段 1：给请求分类" }, () =>
    classifyTests(lab),
  );
  lab.group("shard", { en: "Stage 2: shuffle sharding", zh: "阶段 2：混洗分片" }, () =>
    shardTests(lab),
  );
  lab.group("queues", { en: "Stage 3: seats and queues", zh: "阶段 3：席位与队列" }, () =>
    queueTests(lab),
  );
  lab.group("fair", { en: "Stage 4: fair queuing", zh: "阶段 4：公平排队" }, () => fairTests(lab));
  lab.group("seats", { en: "Stage 5: multi-seat requests", zh: "阶段 5：多席位的请求" }, () =>
    seatTests(lab),
  );
  lab.group("borrow", { en: "Stage 6: borrowing seats", zh: "阶段 6：借用席位" }, () =>
    borrowTests(lab),
  );
  lab.group("filter", { en: "Stage 7: the filter", zh: "阶段 7：过滤器" }, () => {
    filterTests(lab);
    passingTests(lab);
  });
});
