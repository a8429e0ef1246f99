import { suite } from "@/lib/grader/harness/api";
import { affinityTests } from "./behaviours/affinity";
import { endToEndTests, selectTests } from "./behaviours/choosing";
import { otherResourceTests, podLimitTests, requestTests } from "./behaviours/fit";
import { messageTests } from "./behaviours/message";
import { normalizeTests, scorerTests } from "./behaviours/scoring";
import { searchTests } from "./behaviours/search";
import { sequenceTests } from "./behaviours/sequences";
import { spreadTests } from "./behaviours/spread";
import { spreadCountTests } from "./behaviours/spread-counts";
import type { Modules } from "./behaviours/student";
import { taintCountTests, taintScoreTests, taintTests } from "./behaviours/taints";
import { totalTests, weightTests } from "./behaviours/weighing";

export default suite<Modules>((lab) => {
  lab.group(
    "filter",
    { en: "Stage 1: rule out tainted nodes", zh: "阶段 1：排除有污点的节点" },
    () => {
      taintTests(lab);
      sequenceTests.filter(lab);
    },
  );
  lab.group(
    "taint-count",
    { en: "Stage 2: score a node by its taints", zh: "阶段 2：按污点给节点打分" },
    () => {
      taintCountTests(lab);
    },
  );
  lab.group("normalize", { en: "Stage 3: normalize the scores", zh: "阶段 3：归一化分数" }, () => {
    normalizeTests(lab);
    taintScoreTests(lab);
    sequenceTests.normalize(lab);
  });
  lab.group(
    "requests",
    { en: "Stage 4: rule out nodes without room", zh: "阶段 4：排除资源不足的节点" },
    () => {
      requestTests(lab);
    },
  );
  lab.group(
    "pod-limit",
    { en: "Stage 5: limit the number of pods", zh: "阶段 5：限制 Pod 的数量" },
    () => {
      podLimitTests(lab);
    },
  );
  lab.group("fit", { en: "Stage 6: check the other resources", zh: "阶段 6：检查其他资源" }, () => {
    otherResourceTests(lab);
    sequenceTests.fit(lab);
  });
  lab.group("weights", { en: "Stage 7: add up the scores", zh: "阶段 7：计算总分" }, () => {
    weightTests(lab);
  });
  lab.group(
    "total",
    { en: "Stage 8: normalize before adding up", zh: "阶段 8：先归一化，再求和" },
    () => {
      totalTests(lab);
      sequenceTests.total(lab);
    },
  );
  lab.group("select", { en: "Stage 9: choose the best node", zh: "阶段 9：选出最好的节点" }, () => {
    selectTests(lab);
    sequenceTests.select(lab);
  });
  lab.group(
    "message",
    { en: "Stage 10: explain why no node fits", zh: "阶段 10：说明为什么没有节点可用" },
    () => {
      messageTests(lab);
      sequenceTests.message(lab);
    },
  );
  lab.group(
    "score",
    { en: "Stage 11: score a node by its resources", zh: "阶段 11：按资源给节点打分" },
    () => {
      scorerTests(lab);
      sequenceTests.score(lab);
    },
  );
  lab.group("neighbours", { en: "Stage 12: spread pods out", zh: "阶段 12：让 Pod 分散开" }, () => {
    spreadTests(lab);
    spreadCountTests(lab);
    sequenceTests.neighbours(lab);
  });
  lab.group("affinity", { en: "Stage 13: pod affinity", zh: "阶段 13：Pod 亲和与反亲和" }, () => {
    affinityTests(lab);
    sequenceTests.affinity(lab);
  });
  lab.group(
    "choose",
    { en: "Stage 14: search a large cluster", zh: "阶段 14：在大集群里查找节点" },
    () => {
      searchTests(lab);
      endToEndTests(lab);
      sequenceTests.choose(lab);
    },
  );
});
