import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { delaying } from "./behaviours/delaying";
import { rounded } from "./behaviours/metrics";
import { plain } from "./behaviours/queue";
import { rateLimiting } from "./behaviours/rate-limited";
import { RecordedRuns } from "./behaviours/runs";
import type { Builder } from "./behaviours/student";

/** The visible rules with other names and numbers, for the stages that have no random calls in hidden.ts. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "two-sets",
    {
      en: "Other items are merged, and held back while a worker has them",
      zh: "换用其他元素，同样会去重，处理期间也不会排队",
    },
    async (t, same) => {
      const scene = plain(t);
      scene.add("mail", "cron", "mail", "ledger");
      same(await scene.gets(2), ["mail", "cron"]);
      scene.add("cron", "cache", "cron");
      same(scene.queue.len(), 2);
      scene.done("mail", "cron");
      same(await scene.gets(3), ["ledger", "cache", "cron"]);
      same(scene.queue.len(), 0);
    },
  );

  hiddenCase(
    lab,
    "waiting",
    { en: "Waiting workers get other items", zh: "换用其他元素，等待中的 worker 同样能取到" },
    async (t, same) => {
      const scene = plain(t);
      const asked = [scene.ask(), scene.ask(), scene.ask()];
      const results = (): string[] => asked.map((get) => get.now()).sort();
      await scene.advance(730);
      scene.add("mail");
      await scene.settle();
      scene.add("mail", "cron");
      await scene.settle();
      same(results(), ["cron", "mail", "waiting"]);
      scene.done("mail");
      await scene.settle();
      same(results(), ["cron", "mail", "mail"]);
    },
  );

  hiddenCase(
    lab,
    "closing",
    { en: "A queue with other items shuts down", zh: "换用其他元素，队列同样能关闭" },
    async (t, same) => {
      const scene = plain(t);
      scene.add("mail", "cron", "ledger");
      await scene.gets(1);
      scene.queue.shutDown();
      scene.add("spam");
      same(await scene.gets(3), ["cron", "ledger", "shutdown"]);
    },
  );

  hiddenCase(
    lab,
    "shutdown",
    {
      en: "A queue with other items drains and shuts down",
      zh: "换用其他元素，队列同样能排空并关闭",
    },
    async (t, same) => {
      const scene = plain(t);
      scene.add("mail", "cron", "ledger", "cache");
      await scene.gets(3);
      scene.add("cron");
      const drain = scene.begin("shutDownWithDrain()", (queue) => queue.shutDownWithDrain());
      scene.add("spam", "mail");
      scene.done("mail", "cron");
      same(await scene.gets(3), ["cache", "cron", "shutdown"]);
      scene.done("cache", "cron");
      await scene.settle();
      same(drain.now(), "waiting");
      scene.done("ledger");
      await scene.settle();
      same(drain.now(), "resolved");
    },
  );

  hiddenCase(
    lab,
    "timer",
    { en: "Other delays end on time", zh: "换用其他时长，延迟同样准时结束" },
    async (t, same) => {
      const { scene, addAfter } = delaying(t);
      const runs = new RecordedRuns(scene);
      addAfter("mail", 730);
      await scene.advance(40);
      addAfter("cron", 170);
      addAfter("ledger", -2);
      await scene.run();
      same(runs.list, ["40 ms: ledger", "210 ms: cron", "730 ms: mail"]);
    },
  );

  hiddenCase(
    lab,
    "backoff",
    {
      en: "The limiters that count failures follow other settings",
      zh: "换用其他参数，按失败次数计算的延迟同样正确",
    },
    (t, same) => {
      const { ItemExponentialFailureRateLimiter, ItemFastSlowRateLimiter } =
        t.student.rate_limiters;
      const failures = ["mail", "mail", "cron", "mail", "mail"];
      const exponential = new ItemExponentialFailureRateLimiter<string>(7, 45);
      same(
        failures.map((item) => exponential.when(item)),
        [7, 14, 7, 28, 45],
      );
      const fastSlow = new ItemFastSlowRateLimiter<string>(13, 870, 2);
      same(
        failures.map((item) => fastSlow.when(item)),
        [13, 13, 13, 870, 870],
      );
    },
  );

  hiddenCase(
    lab,
    "retry",
    {
      en: "The queue uses another limiter's delays",
      zh: "换用其他限速器，队列同样按它给出的延迟重试",
    },
    async (t, same) => {
      const scene = rateLimiting(t, () => ({
        when: (item) => item.length * 37,
        forget() {},
        numRequeues: () => 0,
      }));
      const runs = new RecordedRuns(scene);
      scene.queue.addRateLimited("ledger");
      scene.queue.addRateLimited("mail");
      await scene.run();
      same(runs.list, ["148 ms: mail", "222 ms: ledger"]);
    },
  );

  hiddenCase(
    lab,
    "bucket",
    { en: "The token bucket follows other settings", zh: "换用其他参数，令牌桶同样正确" },
    async (t, same) => {
      const sim = t.sim();
      const bucket = new t.student.rate_limiters.BucketRateLimiter<string>(sim.clock, 4, 2);
      const nextDelay = (): number => rounded(bucket.when("mail"));
      same([nextDelay(), nextDelay(), nextDelay()], [0, 0, 250]);
      await sim.advance(375);
      same([nextDelay(), nextDelay()], [125, 375]);
    },
  );
}
