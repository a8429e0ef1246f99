import { suite } from "@/lib/grader/harness/api";
import { ruleSequences } from "./behaviours/sequences/matching";
import { mutatingSequences } from "./behaviours/sequences/mutating";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";

/** The hidden tests: further seeds and cases. */
export default suite<Modules>((lab) => {
  lab.group("matching", { en: "Stage 5: a webhook's rules", zh: "阶段 5：webhook 的规则" }, () => {
    lab.test(
      "hidden.any-rule",
      {
        en: "Other random rules match the right requests",
        zh: "换一组随机的规则，匹配的请求仍然正确",
      },
      (t) => ruleSequences(t, { count: 2, length: 12, skip: 100 }),
    );
  });
  lab.group("mutating", { en: "Stage 9: mutating webhooks", zh: "阶段 9：变更型 webhook" }, () => {
    lab.test(
      "hidden.any-webhooks",
      {
        en: "Other random webhooks are called again by the rules",
        zh: "换一组随机的 webhook，仍按规则再次调用",
      },
      (t) => mutatingSequences(t, { count: 2, length: 4, skip: 100 }),
    );
  });

  hiddenCases(lab);
});
