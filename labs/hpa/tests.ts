import { suite } from "@/lib/grader/harness/api";
import { decideStage, decideTests } from "./behaviours/decide";
import { historyTests } from "./behaviours/history";
import { limitTests } from "./behaviours/limits";
import { missingTests } from "./behaviours/missing";
import { podTests } from "./behaviours/pods";
import { ratioTests } from "./behaviours/ratio";
import { stabilizeTests } from "./behaviours/stabilize";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("ratio", { en: "Stage 1: the ratio", zh: "阶段 1：比值" }, () => ratioTests(lab));
  lab.group("pods", { en: "Stage 2: which pods count", zh: "阶段 2：哪些 Pod 算数" }, () =>
    podTests(lab),
  );
  lab.group("missing", { en: "Stage 3: missing metrics", zh: "阶段 3：处理缺失的指标" }, () =>
    missingTests(lab),
  );
  lab.group("stabilize", { en: "Stage 4: stabilization", zh: "阶段 4：稳定窗口" }, () =>
    stabilizeTests(lab),
  );
  lab.group("limits", { en: "Stage 5: rate limits", zh: "阶段 5：限速" }, () => limitTests(lab));
  lab.group("decide", decideStage, () => {
    decideTests(lab);
    historyTests(lab);
  });
});
