import type { Text } from "@/lib/contract/text";
import { busy, pod, start } from "./requests";
import { json } from "./scene";
import type { Builder } from "./student";

export function limiterTests(lab: Builder): void {
  lab.test(
    "limiter.burst",
    {
      en: "A burst is sent at once, and after that qps requests a second, evenly",
      zh: "先放过一批突发请求，之后每秒 qps 个，间隔均匀",
    },
    async (t) => {
      const { scene, pods } = start(t, () => json(pod));
      await scene.call("13 requests at once", () =>
        Promise.all(Array.from({ length: 13 }, () => pods().do())),
      );
      t.expect(scene.times, {
        en: "13 requests with the default limits (5 a second, burst 10). When they arrived, in ms",
        zh: "默认限速（每秒 5 个，突发 10 个）下同时发出 13 个请求：各请求到达的时刻（ms）",
      }).toEqual([...Array.from({ length: 10 }, () => 0), 200, 400, 600]);
    },
  );

  lab.test(
    "limiter.cap",
    {
      en: "The bucket fills up while the client is idle, but never above the burst",
      zh: "空闲会把令牌桶装满，但不会超过 burst",
    },
    async (t) => {
      const { scene, pods } = start(t, () => json(pod), { qps: 10, burst: 2 });
      await scene.sim.advance(60_000);
      await scene.call("4 requests after a minute of rest", () =>
        Promise.all(Array.from({ length: 4 }, () => pods().do())),
      );
      t.expect(
        scene.times.map((time) => time - 60_000),
        {
          en: "10 requests a second, burst 2. After an idle minute there are 4 requests. When they arrived, in ms",
          zh: "每秒 10 个、突发 2 个，空闲一分钟之后：4 个请求到达的时刻（ms）",
        },
      ).toEqual([0, 0, 100, 200]);
      const limiter = new t.student.rate_limiter.TokenBucketRateLimiter(scene.config.clock, 10, 2);
      t.expect([limiter.tryAccept(), limiter.tryAccept(), limiter.tryAccept()], {
        en: "tryAccept() three times on a full bucket of 2",
        zh: "对装满的、容量为 2 的桶连续调用三次 tryAccept()",
      }).toEqual([true, true, false]);
    },
  );

  lab.test(
    "limiter.try-accept",
    {
      en: "tryAccept() takes a token only if a whole one is there",
      zh: "只有桶里有完整的令牌，tryAccept() 才会取走它",
    },
    async (t) => {
      const sim = t.sim();
      const limiter = new t.student.rate_limiter.TokenBucketRateLimiter(sim.clock, 0.5, 1);
      t.expect(limiter.qps(), {
        en: "qps() of a bucket with qps 0.5 and burst 1",
        zh: "qps 为 0.5、burst 为 1 的桶，qps() 的返回值",
      }).toBe(0.5);
      const expectAt = async (ms: number, expected: boolean, story: Text): Promise<void> => {
        await sim.advance(ms - sim.now);
        t.expect(limiter.tryAccept(), {
          en: `One token every 2 s, burst 1. ${story.en}. tryAccept() at ${ms} ms`,
          zh: `每 2 秒一个令牌，突发 1 个。${story.zh}。${ms} ms 时 tryAccept() 的结果`,
        }).toBe(expected);
      };
      await expectAt(0, true, { en: "The bucket is new", zh: "桶是新建的" });
      for (const ms of [500, 1000, 1500])
        await expectAt(ms, false, {
          en: "The token was taken at 0 ms",
          zh: "令牌已在 0 ms 时取走",
        });
      await expectAt(2000, true, {
        en: "The token was taken at 0 ms, and three calls were refused since then",
        zh: "令牌在 0 ms 时取走，此后有三次调用被拒绝",
      });
      void limiter.wait();
      await expectAt(5000, false, {
        en: "A wait() has taken the token that arrived at 4000 ms",
        zh: "4000 ms 时产生的令牌已被 wait() 预支",
      });
      await expectAt(60_000, true, { en: "The bucket has been idle", zh: "桶空闲了很久" });
      await expectAt(60_000, false, {
        en: "The bucket has been idle, and one token was just taken",
        zh: "桶空闲了很久，刚刚取走了一个令牌",
      });
    },
  );

  lab.test(
    "limiter.retries",
    { en: "A retry needs a token too", zh: "重试也要消耗令牌" },
    async (t) => {
      const { scene, pods } = start(t, (_, n) => (n === 0 ? busy("1") : json(pod)), {
        qps: 0.5,
        burst: 1,
      });
      await scene.call("a request that is told to come back", () => pods().do());
      t.expect(scene.times, {
        en: "One request every 2 s, burst 1. The server asks for a retry after 1 s, but the next token comes only after 2 s. When the requests arrived, in ms",
        zh: "每 2 秒一个、突发 1 个；服务端要求 1 秒后重试，而令牌还要再等一秒。各请求到达的时刻（ms）",
      }).toEqual([0, 2000]);
      const queued = start(t, (_, n) => (n === 0 ? busy("1") : json(pod)), { qps: 0.5, burst: 1 });
      await queued.scene.call("get a, and get b 500 ms later", () =>
        Promise.all([
          queued.pods().name("a").do(),
          queued.scene.sim.clock.sleep(500).then(() => queued.pods().name("b").do()),
        ]),
      );
      t.expect(
        queued.scene.lines.map((line, i) => `${queued.scene.times[i]} ms: ${line.at(-1)}`),
        {
          en: "One request every 2 s, burst 1. The request for a is told to retry after 1 s, and one for b is made at 500 ms. The retry asks for its token only after Retry-After. What arrived, and when",
          zh: "每 2 秒一个、突发 1 个。a 的请求被要求 1 秒后重试，500 ms 时又发起 b 的请求。重试要等完 Retry-After 才去取令牌。各请求到达的时刻",
        },
      ).toEqual(["0 ms: a", "2000 ms: b", "4000 ms: a"]);
      const broken = start(
        t,
        (_, n) => {
          if (n === 0) throw new Error("the server panics");
          return json(pod);
        },
        { qps: 0.5, burst: 1 },
      );
      await broken.scene.call("get, and the connection is reset", () => broken.pods().do());
      t.expect(broken.scene.times, {
        en: "One request every 2 s, burst 1. The connection of a GET fails, and its retry needs a token too. When the requests arrived, in ms",
        zh: "每 2 秒一个、突发 1 个。GET 的连接失败，它的重试同样需要令牌。各请求到达的时刻（ms）",
      }).toEqual([0, 2000]);
    },
  );
}
