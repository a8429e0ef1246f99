import { suite } from "@/lib/grader/harness/api";
import { chartTests } from "./behaviours/charts";
import { mergeTests } from "./behaviours/cluster";
import { rollbackHistoryTests, upgradeHistoryTests } from "./behaviours/histories";
import { hookTests } from "./behaviours/hooks";
import { rollbackTests, upgradeTests } from "./behaviours/releases";
import { stages } from "./behaviours/stages";
import type { Modules } from "./behaviours/student";
import { templateTests } from "./behaviours/templates";
import { defaultTests, valueTests } from "./behaviours/values";

export default suite<Modules>((lab) => {
  lab.group("values", stages.values, () => valueTests(lab));
  lab.group("defaults", stages.defaults, () => defaultTests(lab));
  lab.group("template", stages.template, () => templateTests(lab));
  lab.group("chart", stages.chart, () => chartTests(lab));
  lab.group("merge", stages.merge, () => mergeTests(lab));
  lab.group("hooks", stages.hooks, () => hookTests(lab));
  lab.group("upgrade", stages.upgrade, () => {
    upgradeTests(lab);
    upgradeHistoryTests(lab);
  });
  lab.group("rollback", stages.rollback, () => {
    rollbackTests(lab);
    rollbackHistoryTests(lab);
  });
});
