import { suite } from "@/lib/grader/harness/api";
import { environmentTests } from "./behaviours/environment";
import { fileTests, flagTests } from "./behaviours/parsing";
import { reloadTests, watchTests } from "./behaviours/reload";
import { resolveTests } from "./behaviours/resolve";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("flags", { en: "Stage 1: command-line flags", zh: "阶段 1：命令行参数" }, () =>
    flagTests(lab),
  );
  lab.group("file", { en: "Stage 2: the config file", zh: "阶段 2：配置文件" }, () =>
    fileTests(lab),
  );
  lab.group("environment", { en: "Stage 3: environment variables", zh: "阶段 3：环境变量" }, () =>
    environmentTests(lab),
  );
  lab.group("resolve", { en: "Stage 4: merging the sources", zh: "阶段 4：确定最终取值" }, () =>
    resolveTests(lab),
  );
  lab.group("reload", { en: "Stage 5: atomic reloads", zh: "阶段 5：配置的原子更新" }, () =>
    reloadTests(lab),
  );
  lab.group("watch", { en: "Stage 6: watching the file", zh: "阶段 6：监视配置文件" }, () =>
    watchTests(lab),
  );
});
