import { callSequences, validatingSequences } from "./calling";
import { chainSequences, tolerationSequences } from "./chain";
import { orderSequences, ruleSequences, selectionSequences } from "./matching";
import { mutatingSequences } from "./mutating";
import type { Builder } from "../student";

/** The seeded sequences of each stage. They come last, after the tests of single rules. */
export const sequenceTests = {
  chain(lab: Builder): void {
    lab.test(
      "chain.sequences",
      { en: "Random plugins are called by the rules", zh: "随机的插件都按规则被调用" },
      (t) => chainSequences(t, { count: 10, length: 4 }),
    );
  },
  tolerations(lab: Builder): void {
    lab.test(
      "tolerations.sequences",
      {
        en: "Pods with random tolerations get the right defaults",
        zh: "带有随机容忍度的 Pod 都得到正确的默认值",
      },
      (t) => tolerationSequences(t, { count: 3, length: 10 }),
    );
  },
  matching(lab: Builder): void {
    lab.test(
      "rules.sequences",
      { en: "Random rules match the right requests", zh: "随机的规则都匹配正确的请求" },
      (t) => ruleSequences(t, { count: 7, length: 12 }),
    );
  },
  selecting(lab: Builder): void {
    lab.test(
      "match.sequences",
      {
        en: "Random rules and selectors select the right requests",
        zh: "随机的规则和选择器都选中正确的请求",
      },
      (t) => selectionSequences(t, { count: 6, length: 8 }),
    );
    lab.test(
      "match.order-sequences",
      {
        en: "Configurations with unusual names are in the right order",
        zh: "名称少见的配置也排成正确的顺序",
      },
      (t) => orderSequences(t, { count: 3, length: 5 }),
    );
  },
  calling(lab: Builder): void {
    lab.test(
      "call.sequences",
      {
        en: "Random requests and responses are handled by the rules",
        zh: "随机的请求和响应都按规则处理",
      },
      (t) => callSequences(t, { count: 6, length: 5 }),
    );
  },
  mutating(lab: Builder): void {
    lab.test(
      "mutating.sequences",
      {
        en: "Random webhooks are called again by the rules",
        zh: "随机的 webhook 都按规则再次调用",
      },
      (t) => mutatingSequences(t, { count: 12, length: 4 }),
    );
  },
  validating(lab: Builder): void {
    lab.test(
      "validating.sequences",
      {
        en: "Random webhooks run in parallel, and the first error is reported",
        zh: "随机的 webhook 并行运行，报告的是最先到达的错误",
      },
      (t) => validatingSequences(t, { count: 3, length: 5 }),
    );
  },
};
