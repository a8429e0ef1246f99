import type { Text } from "@/lib/contract/text";
import { expectEach, numberCases } from "@/labs/world/testing/expect-each";
import { busy, pod, start } from "./requests";
import { json } from "./scene";
import type { Builder } from "./student";

export function limiterTests(lab: Builder): void {
  lab.test(
    "limiter.burst",
    {
      en: "A burst is sent immediately, and later requests are evenly spaced",
      zh: "突发请求立即发出，之后的请求间隔均匀",
    },
    async (t) => {
      const { scene, pods } = start(t, () => json(pod));
      await scene.call("13 requests at once", () =>
        Promise.all(Array.from({ length: 13 }, () => pods().do())),
      );
      t.expect(scene.times, {
        en: "With the default limits (qps 5, burst 10), the first 10 of 13 requests should go out immediately and the rest 200 ms apart. Arrival times in ms",
        zh: "默认限速（qps 5、burst 10）下，13 个请求中前 10 个应立即发出，其余间隔 200 ms。到达时刻（ms）",
      }).toEqual([...Array.from({ length: 10 }, () => 0), 200, 400, 600]);
    },
  );

  lab.test(
    "limiter.cap",
    {
      en: "The bucket refills while the client is idle, but never holds more tokens than its burst size",
      zh: "空闲时令牌会补充，但不超过 burst",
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
          en: "With qps 10 and burst 2, only two of four requests should go out immediately, even after an idle minute. Arrival times in ms",
          zh: "qps 为 10、burst 为 2 时，即使空闲了一分钟，四个请求中也只应有两个立即发出。到达时刻（ms）",
        },
      ).toEqual([0, 0, 100, 200]);
      const limiter = new t.student.rate_limiter.TokenBucketRateLimiter(scene.config.clock, 10, 2);
      expectEach(
        t,
        [limiter.tryAccept(), limiter.tryAccept(), limiter.tryAccept()],
        {
          en: "The bucket is full, with 2 tokens. Only the first two of three tryAccept() calls should succeed",
          zh: "桶里装满了 2 个令牌，连续三次 tryAccept() 只有前两次应成功",
        },
        numberCases(3, { en: "Call # of tryAccept()", zh: "第 # 次 tryAccept()" }),
      ).toEqual([true, true, false]);
    },
  );

  lab.test(
    "limiter.try-accept",
    {
      en: "tryAccept() succeeds only if a whole token is available",
      zh: "只有桶里有完整的令牌，tryAccept() 才会取走它",
    },
    async (t) => {
      const sim = t.sim();
      const limiter = new t.student.rate_limiter.TokenBucketRateLimiter(sim.clock, 0.5, 1);
      t.expect(limiter.qps(), {
        en: "qps() should return the configured rate, 0.5",
        zh: "qps() 应返回配置的速率 0.5",
      }).toBe(0.5);
      const expectAt = async (ms: number, expected: boolean, story: Text): Promise<void> => {
        await sim.advance(ms - sim.now);
        t.expect(limiter.tryAccept(), {
          en: `The bucket holds one token and gains one every 2 s. ${story.en}. tryAccept() returned the wrong result at ${ms} ms`,
          zh: `桶的容量为 1，每 2 秒补充一个令牌。${story.zh}。${ms} ms 时 tryAccept() 的结果不对`,
        }).toBe(expected);
      };
      await expectAt(0, true, { en: "The bucket is new", zh: "桶是新建的" });
      for (const ms of [500, 1000, 1500]) {
        await expectAt(ms, false, {
          en: "The token was taken at 0 ms",
          zh: "令牌已在 0 ms 时取走",
        });
      }
      await expectAt(2000, true, {
        en: "The token was taken at 0 ms, and three calls have failed since then",
        zh: "令牌在 0 ms 时取走，此后有三次调用被拒绝",
      });
      void limiter.wait();
      await expectAt(5000, false, {
        en: "A call to wait() has reserved the token due at 4000 ms",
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
        en: "The server asks for a retry after 1 s, but the next token is due at 2 s. The retry should wait for it. Arrival times in ms",
        zh: "服务端要求 1 秒后重试，但下一个令牌 2 秒时才产生，重试应等到那时。到达时刻（ms）",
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
          en: "There is one token every 2 s. Request a is told to retry after 1 s, and request b starts at 500 ms. The retry should ask for a token only after Retry-After, so request b should be sent before the retry",
          zh: "每 2 秒一个令牌。请求 a 被要求 1 秒后重试，请求 b 在 500 ms 时发起。重试应等完 Retry-After 才去取令牌，所以 b 应先发出",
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
        en: "There is one token every 2 s. A GET's connection fails, and its retry should also wait for a token. Arrival times in ms",
        zh: "每 2 秒一个令牌。GET 的连接失败后，重试同样应等待令牌。到达时刻（ms）",
      }).toEqual([0, 2000]);
    },
  );
}
