import { suite } from "@/lib/grader/harness/api";
import { messageSequences, searchSequences } from "./behaviours/sequences/choosing";
import { taintSequences } from "./behaviours/sequences/filters";
import { affinitySequences } from "./behaviours/sequences/neighbors";
import { scorerSequences } from "./behaviours/sequences/scores";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";

/** These tests run only on the server. They repeat visible checks with other data. */
export default suite<Modules>((lab) => {
  lab.group("score", { en: "Stage 3: score a node", zh: "阶段 3：给节点打分" }, () => {
    lab.test(
      "hidden.scorers",
      {
        en: "Scores are exact for other random amounts",
        zh: "换一组随机的数量，分数仍然精确",
      },
      (t) => scorerSequences(t, { count: 6, length: 12, skip: 100 }),
    );

    lab.test(
      "hidden.scores",
      {
        en: "Other random taints and tolerations give the right scores",
        zh: "换一组随机的污点和容忍度，分数仍然正确",
      },
      (t) => taintSequences(t, { count: 2, length: 10, skip: 100 }, true),
    );
  });

  lab.group("affinity", { en: "Stage 6: pod affinity", zh: "阶段 6：Pod 亲和与反亲和" }, () => {
    lab.test(
      "hidden.filters",
      {
        en: "Other random affinity terms reject the right nodes",
        zh: "换一组随机的亲和规则，被拒绝的节点仍然正确",
      },
      (t) => affinitySequences(t, { count: 20, length: 5, skip: 100 }),
    );
  });

  lab.group(
    "choose",
    { en: "Stage 7: choose a node, or explain why none fits", zh: "阶段 7：选出节点，或说明原因" },
    () => {
      lab.test(
        "hidden.messages",
        {
          en: "Other random diagnoses get the right message",
          zh: "换一组随机的诊断结果，消息仍然正确",
        },
        (t) => messageSequences(t, { count: 10, length: 3, skip: 100 }),
      );

      lab.test(
        "hidden.search",
        {
          en: "Other series of searches follow the rules",
          zh: "换一组连续的查找，仍遵守各条规则",
        },
        (t) => searchSequences(t, { count: 3, length: 6, skip: 100 }),
      );
    },
  );

  hiddenCases(lab);
});
