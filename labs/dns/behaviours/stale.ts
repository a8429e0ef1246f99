import { expectEach, nameCases } from "@/labs/world/testing/expect-each";
import { found, negative, summary } from "../play/fixtures";
import { Site } from "../play/site";
import { Bench } from "./bench";
import type { Builder, Context } from "./student";

/** The seconds between the pod's lookups, and the zone's TTL. */
const period = 5;
const ttl = 10;

/** Lets coredns fail twice, and moves the Service while it is away. */
export async function outlastsOutages(t: Context, seed: number): Promise<void> {
  const sim = t.sim({ seed });
  const site = new Site(sim, () => t.afresh(), { caches: [{ serveStale: 60 }], ttl });
  const coredns = sim.process("coredns");
  const next = () => site.lookUpAt(sim.now / 1_000 + period);
  let known = (await site.lookUp("web")).result;
  for (const round of [1, 2]) {
    const isCrash = sim.random.int(0, 1) === 0;
    if (isCrash) coredns.crash();
    const heal = isCrash ? () => coredns.restart() : site.cut();
    const address = `10.96.${round}.${sim.random.int(2, 250)}`;
    site.setAddress(address);
    for (let left = sim.random.int(3, 8); left > 0; left--) {
      const { result, start, end } = await next();
      expectEach(
        t,
        [result, end - start < 100 ? "at once" : "after a wait"],
        {
          en: "coredns is away for less than the 60 s of serveStale. The pod should get the last known address at once.",
          zh: "coredns 失联的时间不到 serveStale 规定的 60 s，Pod 应当立即得到最后已知的地址。",
        },
        [
          { en: "The result", zh: "查询结果" },
          { en: "When it came", zh: "结果何时到达" },
        ],
      ).toEqual([known, "at once"]);
    }
    heal();
    await next();
    t.expect((await next()).result, {
      en: "web moved while coredns was away. The second lookup after its return should have the new address.",
      zh: "web 在 coredns 失联期间换了地址。coredns 恢复后的第二次查询应当得到新地址。",
    }).toBe((known = address));
  }
}

export function staleTests(lab: Builder): void {
  lab.test(
    "stale.serves",
    { en: "An expired entry is served with a TTL of 0", zh: "过期的条目以 TTL 0 返回" },
    async (t) => {
      for (const response of [found("10.96.0.5"), negative("NXDOMAIN")]) {
        const bench = new Bench(t.sim(), t.student, { serveStale: 60, minTtl: 5 });
        bench.response = response;
        await bench.at(0);
        bench.response = undefined;
        for (const time of [30_000, 50_000]) {
          t.expect(await bench.at(time), {
            en: `The entry expired at 30000 ms, the upstream is silent, and serveStale is 60. The response at ${time} ms is wrong.`,
            zh: `条目在 30000 ms 时过期，上游没有响应，serveStale 为 60。${time} ms 时的响应不对。`,
          }).toBe(`${summary(response)}, ttl 0`);
        }
      }
    },
  );

  lab.test(
    "stale.no-wait",
    { en: "The client doesn't wait for the upstream", zh: "客户端不必等待上游" },
    async (t) => {
      const sim = t.sim();
      const bench = new Bench(sim, t.student, { serveStale: 60 });
      await bench.at(0);
      [bench.response, bench.delay] = [undefined, 2_000];
      await bench.at(40_000);
      t.expect(sim.now - 40_000, {
        en: "The entry has expired, and the upstream takes 2000 ms to time out. The client waited this many ms.",
        zh: "条目已经过期，上游要 2000 ms 才超时。客户端等待的毫秒数如下。",
      }).toBe(0);
    },
  );

  lab.test(
    "stale.refresh",
    { en: "A stale hit refreshes the entry in the background", zh: "命中过期条目时，在后台刷新它" },
    async (t) => {
      for (const latest of [found("10.96.0.99"), negative("NXDOMAIN")]) {
        const bench = new Bench(t.sim(), t.student, { serveStale: 60, maxNegativeTtl: 20 });
        await bench.at(0);
        await bench.at(20_000);
        [bench.response, bench.delay] = [latest, 1_000];
        expectEach(
          t,
          [await bench.at(40_000), await bench.at(45_000), bench.queries],
          {
            en: `The entry was hit at 20 s, and expired at 30 s. The upstream now says "${summary(latest)}" with a TTL of 30, and takes 1 s. maxNegativeTtl is 20`,
            zh: `条目在 20 s 时被命中过，30 s 时过期。上游现在返回“${summary(latest)}”，TTL 为 30，耗时 1 s；maxNegativeTtl 为 20`,
          },
          [
            ...nameCases([40, 45], { en: "The response at # s", zh: "# s 时的响应" }),
            { en: "Queries sent upstream", zh: "发往上游的查询数" },
          ],
        ).toEqual([
          "NOERROR, A 10.96.0.5, ttl 0",
          `${summary(latest)}, ttl ${latest.answers.length > 0 ? 26 : 16}`,
          2,
        ]);
      }
      const bench = new Bench(t.sim(), t.student, { serveStale: 60 });
      bench.response = negative("NXDOMAIN");
      await bench.at(0);
      bench.response = found("10.96.0.5");
      expectEach(
        t,
        [await bench.at(40_000), await bench.at(45_000)],
        {
          en: "An NXDOMAIN expired at 30 s, and the name now exists, with a TTL of 30",
          zh: "一条 NXDOMAIN 在 30 s 时过期，现在名字已经存在，TTL 为 30",
        },
        nameCases([40, 45], { en: "The response at # s", zh: "# s 时的响应" }),
      ).toEqual(["NXDOMAIN, ttl 0", "NOERROR, A 10.96.0.5, ttl 25"]);
    },
  );

  lab.test(
    "stale.window",
    { en: "Staleness has a limit", zh: "过期数据的使用有期限" },
    async (t) => {
      const bench = new Bench(t.sim(), t.student, { serveStale: 60 });
      await bench.at(0);
      bench.response = undefined;
      const results = [await bench.at(60_000), await bench.at(89_999), await bench.at(90_000)];
      bench.response = found("10.96.0.99");
      expectEach(
        t,
        [...results, await bench.at(91_000)],
        {
          en: "The entry expired at 30 s, and serveStale is 60. The upstream is silent until 91 s",
          zh: "条目在 30 s 时过期，serveStale 为 60，上游直到 91 s 才恢复",
        },
        nameCases([60, 89.999, 90, 91], { en: "The response at # s", zh: "# s 时的响应" }),
      ).toEqual([
        "NOERROR, A 10.96.0.5, ttl 0",
        "NOERROR, A 10.96.0.5, ttl 0",
        "no response",
        "NOERROR, A 10.96.0.99, ttl 30",
      ]);
    },
  );

  lab.test(
    "stale.random",
    { en: "No lookup fails, whenever coredns does", zh: "无论 coredns 何时出故障，查询都不失败" },
    (t) => t.seeds(2, (seed) => outlastsOutages(t, seed)),
  );
}
