import { suite } from "@/lib/grader/harness/api";
import { codecTests } from "./behaviours/codec";
import { defaultingTests } from "./behaviours/defaulting";
import { pruningTests } from "./behaviours/pruning";
import { statusTests } from "./behaviours/status";
import { structuralTests } from "./behaviours/structural";
import type { Modules } from "./behaviours/student";
import { validationTests } from "./behaviours/validation";
import { versionTests } from "./behaviours/versions";

export default suite<Modules>((lab) => {
  lab.group("pruning", { en: "Stage 1: pruning", zh: "阶段 1：裁剪未知字段" }, () =>
    pruningTests(lab),
  );
  lab.group("defaulting", { en: "Stage 2: defaults", zh: "阶段 2：默认值" }, () =>
    defaultingTests(lab),
  );
  lab.group("validation", { en: "Stage 3: validation", zh: "阶段 3：校验" }, () =>
    validationTests(lab),
  );
  lab.group("structural", { en: "Stage 4: structural schemas", zh: "阶段 4：结构化 schema" }, () =>
    structuralTests(lab),
  );
  lab.group("versions", { en: "Stage 5: versions", zh: "阶段 5：版本与转换" }, () =>
    versionTests(lab),
  );
  lab.group(
    "status",
    { en: "Stage 6: status and generation", zh: "阶段 6：status 与 generation" },
    () => statusTests(lab),
  );
  lab.group("codec", { en: "Stage 7: the codec", zh: "阶段 7：编解码" }, () => codecTests(lab));
});
