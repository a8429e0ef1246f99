import { suite } from "@/lib/grader/harness/api";
import { addressTests } from "./behaviours/addresses";
import { affinityTests } from "./behaviours/affinity";
import { endpointTests } from "./behaviours/endpoints";
import { flowTests } from "./behaviours/flows";
import { policyTests } from "./behaviours/policies";
import type { Modules } from "./behaviours/student";
import { updateTests } from "./behaviours/updates";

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
  lab.group("updates", { en: "Stage 5: keeping up with changes", zh: "阶段 5：增量同步" }, () => {
    updateTests(lab);
    flowTests(lab);
  });
});
