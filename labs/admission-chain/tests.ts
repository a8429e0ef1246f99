import { suite } from "@/lib/grader/harness/api";
import { callTests } from "./behaviours/calling";
import { mutateTests, secondRoundTests, validateTests } from "./behaviours/chain";
import { matchTests } from "./behaviours/matching";
import { mutatingTests } from "./behaviours/mutating";
import { policyTests } from "./behaviours/policy";
import { reviewTests } from "./behaviours/reviews";
import { roundTests } from "./behaviours/rounds";
import { ruleTests } from "./behaviours/rules";
import { selectingTests } from "./behaviours/selecting";
import { sequenceTests } from "./behaviours/sequences";
import type { Modules } from "./behaviours/student";
import { tolerationTests } from "./behaviours/tolerations";
import { validatingTests } from "./behaviours/validating";

export default suite<Modules>((lab) => {
  lab.group(
    "mutate",
    { en: "Stage 1: run the mutating plugins", zh: "阶段 1：运行变更插件" },
    () => {
      mutateTests(lab);
    },
  );
  lab.group(
    "validate",
    { en: "Stage 2: validate after all changes", zh: "阶段 2：全部变更之后再验证" },
    () => {
      validateTests(lab);
    },
  );
  lab.group("tolerations", { en: "Stage 3: a first plugin", zh: "阶段 3：第一个插件" }, () => {
    tolerationTests(lab);
    sequenceTests.tolerations(lab);
  });
  lab.group("chain", { en: "Stage 4: a second round", zh: "阶段 4：第二轮" }, () => {
    secondRoundTests(lab);
    sequenceTests.chain(lab);
  });
  lab.group("matching", { en: "Stage 5: a webhook's rules", zh: "阶段 5：webhook 的规则" }, () => {
    ruleTests(lab);
    sequenceTests.matching(lab);
  });
  lab.group("policy", { en: "Stage 6: the failure policy", zh: "阶段 6：失败策略" }, () => {
    policyTests(lab);
  });
  lab.group(
    "selecting",
    { en: "Stage 7: which webhooks are called", zh: "阶段 7：调用哪些 webhook" },
    () => {
      matchTests(lab);
      selectingTests(lab);
      sequenceTests.selecting(lab);
    },
  );
  lab.group("calling", { en: "Stage 8: calling a webhook", zh: "阶段 8：调用 webhook" }, () => {
    callTests(lab);
    reviewTests(lab);
    sequenceTests.calling(lab);
  });
  lab.group("mutating", { en: "Stage 9: mutating webhooks", zh: "阶段 9：变更型 webhook" }, () => {
    mutatingTests(lab);
    roundTests(lab);
    sequenceTests.mutating(lab);
  });
  lab.group(
    "validating",
    { en: "Stage 10: validating webhooks", zh: "阶段 10：验证型 webhook" },
    () => {
      validatingTests(lab);
      sequenceTests.validating(lab);
    },
  );
});
