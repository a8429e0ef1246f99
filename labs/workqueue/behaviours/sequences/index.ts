import { limiterSequences } from "./limiters";
import { queueSequences } from "./queue";
import type { Builder } from "../student";

/** The seeded sequences of each stage. They come last, after the tests of single rules. */
export const sequenceTests = {
  queue(lab: Builder): void {
    lab.test(
      "queue.sequences",
      {
        en: "The queue follows its rules over random calls with unusual items",
        zh: "随机调用加上少见的元素，队列仍遵守各条规则",
      },
      (t) => queueSequences(t, { count: 3, length: 12 }, "queue"),
    );
  },
  shutdown(lab: Builder): void {
    lab.test(
      "queue.shutdown-sequences",
      {
        en: "Shutdowns and drains follow their rules over random calls",
        zh: "随机调用之下，关闭和排空仍遵守各条规则",
      },
      (t) => queueSequences(t, { count: 6, length: 11 }, "shutdown"),
    );
  },
  delaying(lab: Builder): void {
    lab.test(
      "delaying.sequences",
      {
        en: "Delays follow their rules over random calls with uneven durations",
        zh: "随机调用加上不规整的时长，延迟仍遵守各条规则",
      },
      (t) => queueSequences(t, { count: 3, length: 24 }, "delaying"),
    );
  },
  retry(lab: Builder): void {
    lab.test(
      "rate.queue-sequences",
      {
        en: "The rate-limited queue follows its rules over random calls",
        zh: "随机调用之下，限速队列仍遵守各条规则",
      },
      (t) => queueSequences(t, { count: 2, length: 14 }, "rate-limited"),
    );
  },
  limiters(lab: Builder): void {
    lab.test(
      "rate.limiter-sequences",
      {
        en: "Each limiter follows its rules with uneven rates and delays",
        zh: "换成不规整的速率和延迟，每个限速器仍遵守各条规则",
      },
      (t) => limiterSequences(t, { count: 3, length: 7 }),
    );
  },
};
