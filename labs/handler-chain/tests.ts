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
  lab.group("info", { en: "Stage 1: what the request wants", zh: "阶段 1：请求要做什么" }, () =>
    infoTests(lab),
  );
  lab.group(
    "filters",
    { en: "Stage 2: who is asking, and may they?", zh: "阶段 2：请求来自谁，有没有权限" },
    () => {
      whoTests(lab);
    },
  );
  lab.group(
    "impersonation",
    { en: "Stage 3: acting as another user", zh: "阶段 3：以其他用户的身份操作" },
    () => {
      impersonationTests(lab);
    },
  );
  lab.group(
    "limits",
    { en: "Stage 4: limits, timeouts and records", zh: "阶段 4：限流、超时与审计" },
    () => {
      limitTests(lab);
      accountingTests(lab);
    },
  );
  lab.group("order", { en: "Stage 5: the order", zh: "阶段 5：顺序" }, () => orderTests(lab));
  lab.group("routes", { en: "Stage 6: the resource", zh: "阶段 6：资源" }, () => {
    routeTests(lab);
    dispatchTests(lab);
  });
  lab.group("bodies", { en: "Stage 7: bodies and errors", zh: "阶段 7：请求体与错误" }, () => {
    bodyTests(lab);
    dispatchErrorTests(lab);
  });
});
