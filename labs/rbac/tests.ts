import { suite } from "@/lib/grader/harness/api";
import { authenticationTests } from "./behaviours/authentication";
import { bindingTests } from "./behaviours/bindings";
import { coversTests } from "./behaviours/covers";
import { aggregationTests, grantTests } from "./behaviours/giving";
import { grantingTests } from "./behaviours/granting";
import { resolvingTests } from "./behaviours/resolving";
import { ruleTests } from "./behaviours/rules";
import type { Modules } from "./behaviours/student";
import { unionTests } from "./behaviours/union";

export default suite<Modules>((lab) => {
  lab.group("rules", { en: "Stage 1: matching a rule", zh: "阶段 1：匹配规则" }, () =>
    ruleTests(lab),
  );
  lab.group("bindings", { en: "Stage 2: bindings", zh: "阶段 2：绑定" }, () => {
    bindingTests(lab);
    resolvingTests(lab);
    unionTests(lab);
  });
  lab.group("authn", { en: "Stage 3: authentication", zh: "阶段 3：认证" }, () =>
    authenticationTests(lab),
  );
  lab.group("giving", { en: "Stage 4: comparing rules", zh: "阶段 4：比较规则" }, () => {
    coversTests(lab);
  });
  lab.group("granting", { en: "Stage 5: granting permissions", zh: "阶段 5：授予权限" }, () => {
    grantTests(lab);
    grantingTests(lab);
    aggregationTests(lab);
  });
});
