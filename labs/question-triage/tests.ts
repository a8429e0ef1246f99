import { suite } from "@/lib/grader/harness/api";
import { missingTests, sectionTests } from "./behaviours/reading";
import type { Modules } from "./behaviours/student";
import { triageTests } from "./behaviours/triage";

export default suite<Modules>((lab) => {
  lab.group("sections", { en: "Stage 1: parsing a post", zh: "阶段 1：解析帖子" }, () =>
    sectionTests(lab),
  );
  lab.group(
    "missing",
    { en: "Stage 2: finding missing information", zh: "阶段 2：找出缺少的信息" },
    () => missingTests(lab),
  );
  lab.group("triage", { en: "Stage 3: labels and replies", zh: "阶段 3：标签与回复" }, () =>
    triageTests(lab),
  );
});
