import { backoffSequences } from "./backoff";
import { deltaSequences, listenerSequences } from "./handlers";
import { queueSequences } from "./queue";
import { reflectorSequences } from "./reflector";
import { storeSequences } from "./store";
import type { Builder } from "../student";

/** The seeded sequences of each stage. They come last, after the tests of single rules. */
export const sequenceTests = {
  indexer(lab: Builder): void {
    lab.test(
      "indexer.sequences",
      {
        en: "The store follows its rules over random calls with unusual names",
        zh: "随机调用加上少见的名称，本地缓存仍遵守各条规则",
      },
      (t) => storeSequences(t, { count: 6, length: 20 }),
    );
  },
  queue(lab: Builder): void {
    lab.test(
      "fifo.sequences",
      {
        en: "The queue follows its rules over random calls",
        zh: "随机调用之下，队列仍遵守各条规则",
      },
      (t) => queueSequences(t, { count: 20, length: 12 }),
    );
  },
  backoff(lab: Builder): void {
    lab.test(
      "backoff.sequences",
      {
        en: "Backoff follows its rules with uneven settings and pauses",
        zh: "换成不规整的参数和间隔，Backoff 仍遵守各条规则",
      },
      (t) => backoffSequences(t, { count: 10, length: 6 }),
    );
  },
  resume(lab: Builder): void {
    lab.test(
      "reflector.sequences",
      {
        en: "The Reflector follows random watches, whatever their versions look like",
        zh: "无论版本号是什么样子，Reflector 都能跟上随机的 watch",
      },
      (t) => reflectorSequences(t, { count: 4, length: 7 }, false),
    );
  },
  failures(lab: Builder): void {
    lab.test(
      "reflector.failure-sequences",
      {
        en: "The Reflector recovers from random sequences of failures",
        zh: "Reflector 能从随机的连续失败中恢复",
      },
      (t) => reflectorSequences(t, { count: 8, length: 16 }, true),
    );
  },
  processDeltas(lab: Builder): void {
    lab.test(
      "process.sequences",
      {
        en: "processDeltas follows its rules for random deltas",
        zh: "面对随机的 delta，processDeltas 仍遵守各条规则",
      },
      (t) => deltaSequences(t, { count: 3, length: 8 }),
    );
  },
  listener(lab: Builder): void {
    lab.test(
      "listener.sequences",
      {
        en: "The listener follows its rules for random notifications",
        zh: "面对随机的通知，监听器仍遵守各条规则",
      },
      (t) => listenerSequences(t, { count: 8, length: 12 }),
    );
  },
};
