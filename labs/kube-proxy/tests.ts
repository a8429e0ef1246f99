import { suite } from "@/lib/grader/harness/api";
import { addressTests } from "./behaviours/addresses";
import { affinityTests } from "./behaviours/affinity";
import { endpointTests } from "./behaviours/endpoints";
import { flowTests } from "./behaviours/flows";
import { installTests } from "./behaviours/install";
import { policyTests } from "./behaviours/policies";
import type { Modules } from "./behaviours/student";
import { writeTests } from "./behaviours/writes";

export default suite<Modules>((lab) => {
  lab.group("endpoints", { en: "Stage 1: choosing endpoints", zh: "阶段 1：选择端点" }, () =>
    endpointTests(lab),
  );
  lab.group("affinity", { en: "Stage 2: session affinity", zh: "阶段 2：会话保持" }, () =>
    affinityTests(lab),
  );
  lab.group("policies", { en: "Stage 3: traffic policies", zh: "阶段 3：流量策略" }, () =>
    policyTests(lab),
  );
  lab.group(
    "addresses",
    { en: "Stage 4: the Service's addresses", zh: "阶段 4：Service 的各个地址" },
    () => addressTests(lab),
  );
  lab.group("install", { en: "Stage 5: installing the rules", zh: "阶段 5：把规则写入内核" }, () =>
    installTests(lab),
  );
  lab.group(
    "writes",
    { en: "Stage 6: writing only what has changed", zh: "阶段 6：增量同步" },
    () => writeTests(lab),
  );
  lab.group("updates", { en: "Stage 7: stale UDP flows", zh: "阶段 7：失效的 UDP 连接" }, () =>
    flowTests(lab),
  );
});
