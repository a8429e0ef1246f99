import { expectEach, nameCases } from "@/labs/world/testing/expect-each";
import { found, negative, summary } from "../play/fixtures";
import { Site } from "../play/site";
import { Bench } from "./bench";
import type { Builder, Context } from "./student";

/** Moves the Service at a random time, behind two caches. The old address must not outlive its TTL. */
export async function forgetsInTime(t: Context, seed: number, ttl: number): Promise<void> {
  const sim = t.sim({ seed });
  const site = new Site(sim, () => t.afresh(), { caches: [{}, {}], ttl });
  await site.lookUp("web");
  // The pod's cache starts again, and fetches the entry from the other cache late in its life.
  const restart = sim.random.int(ttl / 2, ttl - 3);
  await sim.advance(restart * 1_000);
  sim.process("cache").crash();
  sim.process("cache").restart();
  const before = await site.lookUp("web");
  site.setAddress("10.96.0.99");
  const after = await site.lookUpAt(ttl + 2);
  expectEach(
    t,
    [before.result, after.result, site.served.length],
    {
      en: `A cache must return only the rest of an entry's lifetime as the TTL. coredns answered at 0 s with a TTL of ${ttl}, through two of your caches. At ${restart} s the pod's cache restarted, the pod asked again, and web moved to 10.96.0.99`,
      zh: `缓存返回的 TTL 只能是条目剩余的有效期。coredns 在 0 s 时作答，TTL 为 ${ttl}，中间经过你的两层缓存。${restart} s 时，靠近 Pod 的缓存重启，Pod 又查了一次，随后 web 换到了 10.96.0.99`,
    },
    [
      { en: `The result at ${restart} s`, zh: `${restart} s 时的结果` },
      { en: `The result at ${ttl + 2} s`, zh: `${ttl + 2} s 时的结果` },
      { en: "Queries that reached coredns", zh: "到达 coredns 的查询数" },
    ],
  ).toEqual(["10.96.0.5", "10.96.0.99", 2]);
}

export function cacheTests(lab: Builder): void {
  lab.test(
    "cache.hit",
    { en: "A repeated question doesn't reach the upstream", zh: "重复的问题不再发往上游" },
    async (t) => {
      const bench = new Bench(t.sim(), t.student);
      const results = [await bench.at(0), await bench.at(0), bench.queries];
      expectEach(
        t,
        results,
        {
          en: "The same question was asked twice",
          zh: "同一个问题问了两次",
        },
        [
          { en: "The first response", zh: "第一次的响应" },
          { en: "The second response", zh: "第二次的响应" },
          { en: "Queries sent upstream", zh: "发往上游的查询数" },
        ],
      ).toEqual(["NOERROR, A 10.96.0.5, ttl 30", "NOERROR, A 10.96.0.5, ttl 30", 1]);
    },
  );

  lab.test(
    "cache.key",
    { en: "An entry belongs to one name and one type", zh: "一个条目只对应一个名字和一种类型" },
    async (t) => {
      const bench = new Bench(t.sim(), t.student);
      await bench.at(0, "web.", "A");
      const steps = [
        ["WEB.", "A", 1],
        ["web.", "AAAA", 2],
        ["db.", "A", 3],
        ["web.", "A", 3],
      ] as const;
      for (const [name, type, queries] of steps) {
        await bench.at(0, name, type);
        t.expect(bench.queries, {
          en: `The first question was "A web.". After "${type} ${name}", the total of upstream queries is wrong.`,
          zh: `第一个问题是“A web.”。问过“${type} ${name}”之后，发往上游的查询总数不对。`,
        }).toBe(queries);
      }
    },
  );

  lab.test(
    "cache.expiry",
    { en: "An entry expires after its TTL", zh: "条目在 TTL 之后过期" },
    async (t) => {
      const bench = new Bench(t.sim(), t.student);
      await bench.at(1_000);
      bench.response = found("10.96.0.99");
      const steps = [
        [20_000, "10.96.0.5"],
        [30_999, "10.96.0.5"],
        [31_000, "10.96.0.99"],
      ] as const;
      for (const [time, address] of steps) {
        t.expect(summary(await bench.responseAt(time)), {
          en: `10.96.0.5 was cached at 1000 ms for 30 s, and then the address changed. The response at ${time} ms is wrong.`,
          zh: `10.96.0.5 在 1000 ms 时写入缓存，有效期 30 s，随后地址变了。${time} ms 时的响应不对。`,
        }).toBe(`NOERROR, A ${address}`);
      }
    },
  );

  lab.test(
    "cache.negative",
    { en: "Negative responses are cached too", zh: "否定响应也要缓存" },
    async (t) => {
      for (const rcode of ["NXDOMAIN", "NOERROR"] as const) {
        const bench = new Bench(t.sim(), t.student);
        bench.response = negative(rcode, 20);
        await bench.at(0);
        bench.response = found("10.96.0.5");
        const results = [await bench.responseAt(19_000), await bench.responseAt(20_000)];
        t.expect(results.map(summary), {
          en: `At 0 s the upstream said ${rcode} without answers, with a TTL of 20. Then the record was created. The responses at 19 s and 20 s are wrong.`,
          zh: `0 s 时上游返回了不带记录的 ${rcode}，TTL 为 20，随后记录被创建了出来。19 s 和 20 s 时的响应不对。`,
        }).toEqual([rcode, "NOERROR, A 10.96.0.5"]);
      }
    },
  );

  lab.test(
    "cache.two-caches",
    { en: "Two caches in a row don't double the TTL", zh: "两层缓存不会让 TTL 翻倍" },
    (t) => t.seeds(2, (seed) => forgetsInTime(t, seed, 30)),
  );

  lab.test(
    "cache.countdown",
    { en: "The TTL counts down from the response's arrival", zh: "TTL 从响应到达时开始倒数" },
    async (t) => {
      const bench = new Bench(t.sim(), t.student);
      bench.delay = 2_000;
      await bench.at(0);
      const steps = [
        [12_000, 20],
        [12_700, 20],
        [22_000, 10],
        [31_900, 1],
      ] as const;
      for (const [time, ttl] of steps) {
        t.expect(await bench.at(time), {
          en: `The cache asked at 0 ms, and a response with a TTL of 30 arrived at 2000 ms. The response at ${time} ms is wrong.`,
          zh: `缓存在 0 ms 时发出查询，TTL 为 30 的响应在 2000 ms 时到达。${time} ms 时的响应不对。`,
        }).toBe(`NOERROR, A 10.96.0.5, ttl ${ttl}`);
      }
    },
  );

  lab.test(
    "cache.limits",
    { en: "The options limit an entry's lifetime", zh: "配置项限定条目的有效期" },
    async (t) => {
      const cases = [
        [found("10.96.0.5", 300), 5, 60],
        [found("10.96.0.5", 40), 5, 40],
        [found("10.96.0.5", 0), 5, 5],
        [negative("NXDOMAIN", 300), 5, 10],
        [negative("NOERROR", 300), 5, 10],
        [negative("NXDOMAIN", 1), 5, 5],
        [negative("NXDOMAIN", 1), 20, 10],
      ] as const;
      for (const [response, minTtl, ttl] of cases) {
        const bench = new Bench(t.sim(), t.student, { minTtl, maxTtl: 60, maxNegativeTtl: 10 });
        bench.response = response;
        const first = await bench.responseAt(0);
        await bench.at(ttl * 1_000 - 1);
        const early = bench.queries;
        await bench.at(ttl * 1_000);
        expectEach(
          t,
          [first?.ttl, early, bench.queries],
          {
            en: `minTtl is ${minTtl}, maxTtl 60 and maxNegativeTtl 10. The upstream says "${summary(response)}" with a TTL of ${response.ttl}`,
            zh: `minTtl 为 ${minTtl}，maxTtl 为 60，maxNegativeTtl 为 10。上游返回“${summary(response)}”，TTL 为 ${response.ttl}`,
          },
          [
            { en: "The TTL of your first response", zh: "你第一次响应的 TTL" },
            {
              en: `Queries sent upstream until just before ${ttl} s`,
              zh: `快到 ${ttl} s 时发往上游的查询总数`,
            },
            { en: `Queries sent upstream until ${ttl} s`, zh: `${ttl} s 整时发往上游的查询总数` },
          ],
        ).toEqual([ttl, 1, 2]);
      }
    },
  );

  lab.test(
    "cache.failure",
    { en: "A SERVFAIL is kept for five seconds", zh: "SERVFAIL 只保留五秒" },
    async (t) => {
      for (const limits of [{ minTtl: 20 }, { maxTtl: 2, maxNegativeTtl: 2 }]) {
        const bench = new Bench(t.sim(), t.student, limits);
        bench.response = negative("SERVFAIL", 0);
        const first = await bench.at(0);
        bench.response = found("10.96.0.5");
        expectEach(
          t,
          [first, await bench.at(4_000), summary(await bench.responseAt(5_000))],
          {
            en: `The upstream said SERVFAIL at 0 s, and then recovered. The options are ${JSON.stringify(limits)}`,
            zh: `上游在 0 s 时返回 SERVFAIL，随后恢复。配置为 ${JSON.stringify(limits)}`,
          },
          nameCases([0, 4, 5], { en: "The response at # s", zh: "# s 时的响应" }),
        ).toEqual(["SERVFAIL, ttl 5", "SERVFAIL, ttl 1", "NOERROR, A 10.96.0.5"]);
      }
    },
  );

  lab.test(
    "cache.silence",
    { en: "A missing response is not cached", zh: "没有响应时，什么也不缓存" },
    async (t) => {
      const bench = new Bench(t.sim(), t.student);
      bench.response = undefined;
      const first = await bench.at(0);
      bench.response = found("10.96.0.5");
      expectEach(
        t,
        [first, await bench.at(1)],
        {
          en: "The first query to the upstream was lost",
          zh: "发往上游的第一次查询丢失了",
        },
        [
          { en: "The response to that query", zh: "这次查询的响应" },
          { en: "The response to the next one", zh: "下一次查询的响应" },
        ],
      ).toEqual(["no response", "NOERROR, A 10.96.0.5, ttl 30"]);
    },
  );

  lab.test(
    "cache.outage",
    { en: "The cache hides an outage until the entry expires", zh: "缓存掩盖故障，直到条目过期" },
    async (t) => {
      const site = new Site(t.sim(), () => t.afresh(), { caches: [{}] });
      await site.lookUp("web");
      const heal = site.cut();
      const results = [await site.lookUpAt(10), await site.lookUpAt(29), await site.lookUpAt(31)];
      heal();
      results.push(await site.lookUpAt(45));
      t.expect(
        results.map(({ result }) => result),
        {
          en: "web was cached at 0 s for 30 s. Then coredns was cut off, and it returned before 45 s. The pod's results at 10 s, 29 s, 31 s and 45 s are wrong.",
          zh: "web 在 0 s 时写入缓存，有效期 30 s。随后 coredns 被隔离，45 s 之前恢复。Pod 在 10 s、29 s、31 s 和 45 s 得到的结果不对。",
        },
      ).toEqual(["10.96.0.5", "10.96.0.5", "server-failure", "10.96.0.5"]);
    },
  );
}
