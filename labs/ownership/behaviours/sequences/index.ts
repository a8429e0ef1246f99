import { claimSequences } from "./claim";
import { collectSequences } from "./collect";
import { changeSequences, expectationSequences } from "./expectations";
import { finalizerSequences } from "./finalizers";
import { graphSequences } from "./graph";
import type { Builder } from "../student";

/** The seeded sequences of each stage. They come last, after the tests of single rules. */
export const sequenceTests = {
  graph(lab: Builder): void {
    lab.test(
      "graph.sequences",
      {
        en: "The graph follows its rules over random changes with unusual UIDs",
        zh: "随机的变更加上少见的 UID，图仍遵守各条规则",
      },
      (t) => graphSequences(t, { count: 3, length: 12 }),
    );
  },
  background(lab: Builder): void {
    lab.test(
      "background.sequences",
      {
        en: "collect follows the table for random owners and changes",
        zh: "面对随机的属主和变更，collect 仍遵守表格",
      },
      (t) => collectSequences(t, { count: 10, length: 3 }, false),
    );
  },
  policies(lab: Builder): void {
    lab.test(
      "policies.collect-sequences",
      {
        en: "collect follows the rules for random waiting owners and changes",
        zh: "面对随机的等待中的属主和变更，collect 仍遵守各条规则",
      },
      (t) => collectSequences(t, { count: 16, length: 3, skip: 50 }, true),
    );
    lab.test(
      "policies.finalizer-sequences",
      {
        en: "Finalizers are removed by the rules for random dependents",
        zh: "面对随机的依赖对象，finalizer 仍按规则移除",
      },
      (t) => finalizerSequences(t, { count: 10, length: 3 }),
    );
  },
  adoption(lab: Builder): void {
    lab.test(
      "adoption.sequences",
      {
        en: "claim follows the table for random candidates",
        zh: "面对随机的候选对象，claim 仍遵守表格",
      },
      (t) => claimSequences(t, { count: 12, length: 4 }),
    );
  },
  waiting(lab: Builder): void {
    lab.test(
      "expectations.sequences",
      {
        en: "Expectations follow their rules over random calls and pauses",
        zh: "随机的调用和等待之下，Expectations 仍遵守各条规则",
      },
      (t) => expectationSequences(t, { count: 6, length: 25 }),
    );
  },
  expectations(lab: Builder): void {
    lab.test(
      "expectations.change-sequences",
      {
        en: "changePods follows its rules for random mixes of outcomes",
        zh: "无论各个请求的结果如何组合，changePods 都遵守各条规则",
      },
      (t) => changeSequences(t, { count: 12, length: 6 }),
    );
  },
};
