import type { TypedRateLimiter } from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import { RecordedRuns } from "./runs";
import { retryScenario } from "./retries";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

const rateLimiting = (
  t: Context,
  makeLimiter: (clock: Simulation["clock"]) => TypedRateLimiter<string>,
  measured = false,
) =>
  new Scene(
    t,
    (config) =>
      new t.student.rate_limiting.RateLimitingQueue<string>(makeLimiter(config.clock), config),
    { measured },
  );

export function rateLimitedTests(lab: Builder): void {
  lab.test(
    "rate.add-rate-limited",
    {
      en: "addRateLimited() adds the item after the limiter's delay",
      zh: "addRateLimited() 在限速器允许时加入元素",
    },
    async (t) => {
      const scene = rateLimiting(
        t,
        () => new t.student.rate_limiters.ItemExponentialFailureRateLimiter<string>(10, 1000),
      );
      const runs = new RecordedRuns(scene);
      for (let i = 0; i < 3; i++) {
        scene.act('addRateLimited("api")', (queue) => queue.addRateLimited("api"));
        await scene.run();
      }
      t.expect(runs.list, {
        en: "api fails three times, each time as soon as a worker gets it. The delay begins at 10 ms and doubles. When the worker got api",
        zh: "api 失败三次，每次都在刚被取走之后；从 10 ms 起翻倍。worker 何时得到 api",
      }).toEqual(["10 ms: api", "30 ms: api", "70 ms: api"]);
      t.expect(scene.queue.numRequeues("api"), {
        en: "numRequeues(api) of the queue",
        zh: "队列的 numRequeues(api)",
      }).toBe(3);
      scene.act('addRateLimited("api") twice', (queue) => {
        queue.addRateLimited("api");
        queue.addRateLimited("api");
      });
      await scene.run();
      t.expect(
        { runs: runs.list.slice(3), numRequeues: scene.queue.numRequeues("api") },
        {
          en: "At 70 ms, api fails two more times, for delays of 80 and 160 ms. Both failures count, and the earlier time wins",
          zh: "70 ms 时 api 又连续失败两次，延迟分别是 80 和 160 ms。两次失败都要计数，时间取较早的",
        },
      ).toEqual({ runs: ["150 ms: api"], numRequeues: 5 });
      const prompt = rateLimiting(
        t,
        (clock) => new t.student.rate_limiters.BucketRateLimiter<string>(clock, 10, 1),
        true,
      );
      prompt.act('addRateLimited("api")', (queue) => queue.addRateLimited("api"));
      prompt.expectLen(1, {
        en: "right after addRateLimited(api), if the limiter returns 0",
        zh: "限速器返回 0 时，刚调用 addRateLimited(api) 之后",
      });
      t.expect(prompt.metrics.retries, {
        en: "Retries that the metrics counted for one addRateLimited(api)",
        zh: "调用一次 addRateLimited(api)，指标记录的重试次数",
      }).toBe(1);
    },
  );

  lab.test(
    "rate.forget",
    {
      en: "forget() resets the limiter, and affects nothing else",
      zh: "forget() 只重置限速器，不影响其他",
    },
    async (t) => {
      const scene = rateLimiting(
        t,
        () => new t.student.rate_limiters.ItemExponentialFailureRateLimiter<string>(10, 1000),
      );
      const retry = () =>
        scene.act('addRateLimited("api")', (queue) => queue.addRateLimited("api"));
      scene.add("api");
      await scene.gets(1);
      retry();
      scene.act('forget("api")', (queue) => queue.forget("api"));
      t.expect(scene.queue.numRequeues("api"), {
        en: "numRequeues(api) after forget(api)",
        zh: "forget(api) 之后的 numRequeues(api)",
      }).toBe(0);
      scene.add("api");
      scene.expectLen(0, {
        en: "after forget(api) and add(api). A worker still has api, because forget(api) does not replace done(api)",
        zh: "forget(api) 不等于 done(api)：api 还在 worker 手里",
      });
      scene.done("api");
      const runs = new RecordedRuns(scene);
      await scene.run();
      t.expect(runs.list, {
        en: "api was added again, and done(api) called at 0 ms; a retry is waiting until 10 ms. forget(api) must cancel neither. When a worker got api",
        zh: "api 在 0 ms 再次加入，随后 done(api)；另有一次重试等到 10 ms。forget(api) 两者都不取消。worker 何时得到 api",
      }).toEqual(["0 ms: api", "10 ms: api"]);
      retry();
      await scene.run();
      t.expect(runs.list.at(-1), {
        en: "When the next retry of api came, which was requested at 10 ms. Its delay must start at 10 ms again",
        zh: "10 ms 时 api 的下一次重试，重新从 10 ms 开始",
      }).toBe("20 ms: api");
    },
  );

  lab.test(
    "rate.storm",
    {
      en: "If many items fail at once, their retries are spread out: first the burst, then 10 a second",
      zh: "大量元素同时失败时，重试会错开：先放行突发部分，然后每秒 10 个",
    },
    async (t) => {
      const scene = rateLimiting(t, (clock) =>
        t.student.rate_limiters.defaultControllerRateLimiter<string>(clock),
      );
      const runs = new RecordedRuns(scene);
      scene.act("addRateLimited() of 120 items", (queue) => {
        for (let i = 0; i < 120; i++) queue.addRateLimited(`item-${i}`);
      });
      await scene.run();
      const byTime = new Map<string, number>();
      for (const run of runs.list) {
        const [time = ""] = run.split(":");
        byTime.set(time, (byTime.get(time) ?? 0) + 1);
      }
      const expected = new Map([
        ["5 ms", 100],
        ...Array.from({ length: 20 }, (_, i) => [`${(i + 1) * 100} ms`, 1] as const),
      ]);
      t.expect(byTime, {
        en: "120 items fail at 0 ms. How many of them a worker got, and when",
        zh: "120 个元素在 0 ms 时失败。worker 在哪个时刻得到了多少个",
      }).toEqual(expected);
    },
  );

  lab.test(
    "rate.controller",
    {
      en: "In a controller, failing items are tried again after longer and longer delays, until they succeed",
      zh: "在控制器中：失败的元素重试间隔越来越长，直到成功",
    },
    (t) => t.seeds(2, (seed) => retryScenario(t, seed)),
  );
}
