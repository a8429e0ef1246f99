import { suite } from "@/lib/grader/harness/api";
import { messageSequences, searchSequences } from "./behaviours/sequences/choosing";
import { taintSequences } from "./behaviours/sequences/filters";
import { affinitySequences } from "./behaviours/sequences/neighbors";
import { normalizeSequences, scorerSequences } from "./behaviours/sequences/scores";
import type { Modules } from "./behaviours/student";
import { hiddenCases, otherTaintScores } from "./hidden-cases";

/** These tests run only on the server. They repeat visible checks with other data. */
export default suite<Modules>((lab) => {
  lab.group("normalize", { en: "Stage 3: normalize the scores", zh: "阶段 3：归一化分数" }, () => {
    lab.test(
      "hidden.normalize",
      {
        en: "Other random scores are normalized exactly",
        zh: "换一组随机的分数，归一化的结果仍然精确",
      },
      (t) => normalizeSequences(t, { count: 6, length: 12, skip: 100 }),
    );

    lab.test(
      "hidden.scores",
      {
        en: "Other random taints and tolerations give the right scores",
        zh: "换一组随机的污点和容忍度，分数仍然正确",
      },
      (t) => taintSequences(t, { count: 2, length: 10, skip: 100 }, true),
    );

    lab.test(
      "hidden.score-cases",
      { en: "Other taints give the right scores", zh: "换用其他污点，打分同样正确" },
      otherTaintScores,
    );
  });

  lab.group(
    "message",
    { en: "Stage 10: explain why no node fits", zh: "阶段 10：说明为什么没有节点可用" },
    () => {
      lab.test(
        "hidden.messages",
        {
          en: "Other random diagnoses get the right message",
          zh: "换一组随机的诊断结果，消息仍然正确",
        },
        (t) => messageSequences(t, { count: 10, length: 3, skip: 100 }),
      );
    },
  );

  lab.group(
    "score",
    { en: "Stage 11: score a node by its resources", zh: "阶段 11：按资源给节点打分" },
    () => {
      lab.test(
        "hidden.scorers",
        {
          en: "Scores are exact for other random amounts",
          zh: "换一组随机的数量，分数仍然精确",
        },
        (t) => scorerSequences(t, { count: 6, length: 12, skip: 100 }),
      );
    },
  );

  lab.group("affinity", { en: "Stage 13: pod affinity", zh: "阶段 13：Pod 亲和与反亲和" }, () => {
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
    { en: "Stage 14: search a large cluster", zh: "阶段 14：在大集群里查找节点" },
    () => {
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
