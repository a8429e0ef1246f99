import type { TypedRateLimiter } from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import { RecordedRuns } from "./runs";
import { retryScenario } from "./retries";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

export const rateLimiting = (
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

export function retryTests(lab: Builder): void {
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
        en: '"api" failed three times, each time as soon as it was delivered. The delay should start at 10 ms and double. Items delivered to the worker, with times',
        zh: "api 失败了三次，每次都在刚被取走时。延迟应从 10 ms 起翻倍。worker 取到它的时刻",
      }).toEqual(["10 ms: api", "30 ms: api", "70 ms: api"]);
      t.expect(scene.queue.numRequeues("api"), {
        en: "The queue's numRequeues(api) should report the limiter's count",
        zh: "队列的 numRequeues(api) 应返回限速器的计数",
      }).toBe(3);
      scene.act('addRateLimited("api") twice', (queue) => {
        queue.addRateLimited("api");
        queue.addRateLimited("api");
      });
      await scene.run();
      t.expect(scene.queue.numRequeues("api"), {
        en: '"api" failed twice more. The limiter should count both failures, even though the item was already waiting. numRequeues(api)',
        zh: "api 又失败了两次。即使它已在等待，限速器也应记下这两次失败。numRequeues(api)",
      }).toBe(5);
      t.expect(runs.list.slice(3), {
        en: 'At 70 ms, "api" failed twice more, with delays of 80 and 160 ms. The earlier time should win. Later deliveries',
        zh: "70 ms 时 api 又失败了两次，延迟分别是 80 和 160 ms，应以较早的时间为准。此后的交付",
      }).toEqual(["150 ms: api"]);
      const prompt = rateLimiting(
        t,
        () => ({ when: () => 0, forget() {}, numRequeues: () => 0 }),
        true,
      );
      prompt.act('addRateLimited("api")', (queue) => queue.addRateLimited("api"));
      prompt.expectLen(1, {
        en: "right after addRateLimited(api) with a limiter that returns 0",
        zh: "限速器返回 0 时，刚调用 addRateLimited(api) 之后",
      });
      t.expect(prompt.metrics.retries, {
        en: "One addRateLimited(api) should count as one retry in the metrics",
        zh: "一次 addRateLimited(api) 应在指标里计为一次重试",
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
        en: "After forget(api), numRequeues(api) should be 0",
        zh: "forget(api) 之后，numRequeues(api) 应是 0",
      }).toBe(0);
      scene.add("api");
      scene.expectLen(0, {
        en: 'after forget(api) and add(api), while "api" is still being processed (forget does not replace done)',
        zh: "api 仍在处理时调用 forget(api) 和 add(api) 之后（forget 不能代替 done）",
      });
      scene.done("api");
      const runs = new RecordedRuns(scene);
      await scene.run();
      t.expect(runs.list, {
        en: '"api" was requeued at 0 ms, and also had a retry due at 10 ms. forget(api) should cancel neither. Items delivered to the worker, with times',
        zh: "api 在 0 ms 重新排队，另有一次重试在 10 ms 到期。forget(api) 不应取消其中任何一个。worker 取到它的时刻",
      }).toEqual(["0 ms: api", "10 ms: api"]);
      retry();
      await scene.run();
      t.expect(runs.list.at(-1), {
        en: "After forget(api), a retry requested at 10 ms should use the initial 10 ms delay. Last delivery",
        zh: "forget(api) 之后，10 ms 时请求的重试应重新使用 10 ms 的初始延迟。最后一次取到它的时刻",
      }).toBe("20 ms: api");
    },
  );
}

export function controllerTests(lab: Builder): void {
  lab.test(
    "rate.storm",
    {
      en: "If many items fail at once, their retries are spread out: first the burst, then 10 per second",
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
        en: "120 items failed at 0 ms. The first 100 should be retried together, and the rest 100 ms apart. Number of items delivered at each time",
        zh: "120 个元素在 0 ms 时失败。前 100 个应一起重试，其余依次间隔 100 ms。各时刻取到的个数",
      }).toEqual(expected);
    },
  );

  lab.test(
    "rate.controller",
    {
      en: "A controller retries failing items with growing delays until they succeed",
      zh: "在控制器中：失败的元素重试间隔越来越长，直到成功",
    },
    (t) => t.seeds(2, (seed) => retryScenario(t, seed)),
  );
}
