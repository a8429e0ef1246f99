import { hostSequences, messageSequences, searchSequences } from "./choosing";
import { fitSequences, taintSequences } from "./filters";
import { affinitySequences, spreadSequences } from "./neighbors";
import { normalizeSequences, scorerSequences, totalSequences } from "./scores";
import type { Builder } from "../student";

/** The seeded sequences of each stage. They come last, after the tests of single rules. */
export const sequenceTests = {
  filter(lab: Builder): void {
    lab.test(
      "filter.taint-sequences",
      {
        en: "Random taints and tolerations reject the right nodes",
        zh: "面对随机的污点和容忍度，被拒绝的节点都正确",
      },
      (t) => taintSequences(t, { count: 6, length: 10 }, false),
    );
  },
  normalize(lab: Builder): void {
    lab.test(
      "score.normalize-sequences",
      { en: "Random scores are normalized exactly", zh: "面对随机的分数，归一化的结果都精确" },
      (t) => normalizeSequences(t, { count: 8, length: 12 }),
    );
    lab.test(
      "score.taint-sequences",
      {
        en: "Random taints and tolerations give the right scores",
        zh: "面对随机的污点和容忍度，分数都正确",
      },
      (t) => taintSequences(t, { count: 4, length: 10, skip: 10 }, true),
    );
  },
  fit(lab: Builder): void {
    lab.test(
      "filter.fit-sequences",
      {
        en: "Random requests at the edge of what is left reject the right nodes",
        zh: "随机的请求量贴近剩余量时，被拒绝的节点都正确",
      },
      (t) => fitSequences(t, { count: 7, length: 7 }),
    );
  },
  total(lab: Builder): void {
    lab.test(
      "score.total-sequences",
      { en: "Random plugins add up to the right totals", zh: "面对随机的插件，总分都正确" },
      (t) => totalSequences(t, { count: 45, length: 4 }),
    );
  },
  select(lab: Builder): void {
    lab.test(
      "choose.tie-sequences",
      { en: "Ties of any size are broken fairly", zh: "无论多少个节点并列，选择都是公平的" },
      (t) => hostSequences(t, { count: 1, length: 0 }),
    );
  },
  message(lab: Builder): void {
    lab.test(
      "choose.message-sequences",
      { en: "Random diagnoses get the right message", zh: "面对随机的诊断结果，消息都正确" },
      (t) => messageSequences(t, { count: 30, length: 3 }),
    );
  },
  score(lab: Builder): void {
    lab.test(
      "score.sequences",
      {
        en: "Scores are exact for random, large and uneven amounts",
        zh: "面对随机的、很大的和不规整的数量，分数都精确",
      },
      (t) => scorerSequences(t, { count: 8, length: 12 }),
    );
  },
  neighbours(lab: Builder): void {
    lab.test(
      "spread.sequences",
      {
        en: "Random constraints and unusual labels reject the right nodes",
        zh: "随机的约束加上少见的标签，被拒绝的节点都正确",
      },
      (t) => spreadSequences(t, { count: 40, length: 5 }),
    );
  },
  affinity(lab: Builder): void {
    lab.test(
      "affinity.sequences",
      {
        en: "Random terms and unusual labels reject the right nodes",
        zh: "随机的规则加上少见的标签，被拒绝的节点都正确",
      },
      (t) => affinitySequences(t, { count: 50, length: 5 }),
    );
  },
  choose(lab: Builder): void {
    lab.test(
      "choose.search-sequences",
      {
        en: "A series of searches follows the rules while the cluster changes size",
        zh: "集群规模不断变化，连续的查找仍遵守各条规则",
      },
      (t) => searchSequences(t, { count: 6, length: 6 }),
    );
  },
};
