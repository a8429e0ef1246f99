import { suite } from "@/lib/grader/harness/api";
import { accountingTests } from "./behaviours/accounting";
import { dispatchErrorTests, dispatchTests } from "./behaviours/dispatch";
import { impersonationTests } from "./behaviours/impersonation";
import { infoTests } from "./behaviours/info";
import { limitTests } from "./behaviours/limits";
import { orderTests } from "./behaviours/order";
import { routeTests, bodyTests } from "./behaviours/routes";
import { whoTests } from "./behaviours/who";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("info", { en: "Stage 1: parsing the request", zh: "阶段 1：解析请求" }, () =>
    infoTests(lab),
  );
  lab.group(
    "filters",
    { en: "Stage 2: authentication and authorization", zh: "阶段 2：认证与授权" },
    () => {
      whoTests(lab);
    },
  );
  lab.group("impersonation", { en: "Stage 3: impersonation", zh: "阶段 3：用户伪装" }, () => {
    impersonationTests(lab);
  });
  lab.group(
    "limits",
    { en: "Stage 4: limits, timeouts and auditing", zh: "阶段 4：限流、超时与审计" },
    () => {
      limitTests(lab);
      accountingTests(lab);
    },
  );
  lab.group("order", { en: "Stage 5: filter order", zh: "阶段 5：过滤器的顺序" }, () =>
    orderTests(lab),
  );
  lab.group("routes", { en: "Stage 6: routing", zh: "阶段 6：路由" }, () => {
    routeTests(lab);
    dispatchTests(lab);
  });
  lab.group("bodies", { en: "Stage 7: bodies and errors", zh: "阶段 7：请求体与错误" }, () => {
    bodyTests(lab);
    dispatchErrorTests(lab);
  });
});
