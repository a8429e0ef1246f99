import { suite } from "@/lib/grader/harness/api";
import { addressTests } from "./behaviours/addresses";
import { bridgeTests } from "./behaviours/bridge";
import { chainTests } from "./behaviours/chain";
import { checkTests } from "./behaviours/checks";
import { cleanupTests } from "./behaviours/cleanup";
import { rangeTests } from "./behaviours/ranges";
import { routeTests } from "./behaviours/routes";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("ranges", { en: "Stage 1: address ranges", zh: "阶段 1：地址范围" }, () =>
    rangeTests(lab),
  );
  lab.group(
    "addresses",
    { en: "Stage 2: an address for each container", zh: "阶段 2：每个容器一个地址" },
    () => addressTests(lab),
  );
  lab.group("bridge", { en: "Stage 3: the bridge", zh: "阶段 3：网桥" }, () => bridgeTests(lab));
  lab.group("cleanup", { en: "Stage 4: cleaning up", zh: "阶段 4：清理" }, () => cleanupTests(lab));
  lab.group("checks", { en: "Stage 5: CHECK and STATUS", zh: "阶段 5：CHECK 与 STATUS" }, () =>
    checkTests(lab),
  );
  lab.group("chain", { en: "Stage 6: a chain of plugins", zh: "阶段 6：插件链" }, () =>
    chainTests(lab),
  );
  lab.group("routes", { en: "Stage 7: routes to other nodes", zh: "阶段 7：跨节点路由" }, () =>
    routeTests(lab),
  );
});
