import { newInternalError, newResourceExpired } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { Bench, type Delivery } from "./bench";
import type { Builder } from "./student";

/** The requests that the storage has got since the first list and watch: `watch from 9 at 1 s`. */
function retries({ storage }: Bench): string[] {
  return storage.requests.slice(2).map(({ method, args, at }) => {
    const { resourceVersion } = args[1] as { resourceVersion?: string };
    return `${method === "watch" ? `watch from ${resourceVersion}` : "list"} at ${at / 1000} s`;
  });
}

/** Stage 6: each way in which the storage can fail. */
export function storageErrorTests(lab: Builder): void {
  lab.test(
    "break.other-errors",
    {
      en: "After any error other than Expired, the watch resumes from the last version",
      zh: "发生 Expired 以外的错误后，从最后的版本继续 watch",
    },
    async (t) => {
      const cases: [Delivery, Text][] = [
        [undefined, { en: "ends", zh: "结束了" }],
        [
          { type: "ERROR", object: newInternalError("etcd is down").status },
          { en: "delivers an ERROR event with code 500", zh: "收到了 code 为 500 的 ERROR 事件" },
        ],
        [new Error("connection reset"), { en: "throws from next()", zh: "在 next() 里抛出了错误" }],
      ];
      for (const [delivery, what] of cases) {
        const bench = await Bench.start(t);
        const reader = await bench.watch({ resourceVersion: "2" });
        bench.storage.bookmark(9);
        bench.storage.deliver(delivery);
        await bench.sim.advance(500);
        t.expect(await bench.list({ resourceVersion: "0" }), {
          en: `The storage watch ${what.en} after a bookmark with version 9. Half a second later, the cache should still serve a list with version "0"`,
          zh: `对存储的 watch 在版本 9 的 bookmark 之后${what.zh}。半秒后，缓存仍应能响应版本为 "0" 的 list`,
        }).toBe("[web@2] as of 9");
        bench.storage.write("web");
        await bench.sim.advance(1_000);
        t.expect(
          { requests: retries(bench), events: reader.lines },
          {
            en: `The storage watch ${what.en} after a bookmark with version 9, and then web@10 is written. The cacher should resume from 9 after 1 s, and the client should receive the change`,
            zh: `对存储的 watch 在版本 9 的 bookmark 之后${what.zh}，随后写入 web@10。Cacher 应在 1 秒后从版本 9 恢复，客户端应收到这次变化`,
          },
        ).toEqual({ requests: ["watch from 9 at 1 s"], events: ["MODIFIED web@10"] });
      }
    },
  );

  lab.test(
    "break.expired-event",
    {
      en: "An Expired event ends all watches immediately, and the cache relists after retryPeriod",
      zh: "Expired 事件立即结束所有 watch，retryPeriod 之后重新 list",
    },
    async (t) => {
      const bench = await Bench.start(t);
      const readers = [
        await bench.watch({ resourceVersion: "2" }),
        await bench.watch({ resourceVersion: "2" }),
      ];
      bench.storage.deliver({ type: "ERROR", object: newResourceExpired("too old").status });
      await bench.sim.advance(500);
      const what = {
        en: "The storage watch delivers an Expired ERROR event",
        zh: "对存储的 watch 收到了 Expired 的 ERROR 事件",
      };
      t.expect(
        readers.map(({ lines }) => lines),
        {
          en: `${what.en}. Within half a second, both clients' watches should end`,
          zh: `${what.zh}。半秒之内，两个客户端的 watch 都应结束`,
        },
      ).toEqual([["end"], ["end"]]);
      t.expect((await bench.watch({ resourceVersion: "2" })).lines[0], {
        en: `${what.en}. A new watch should get a 429 until the cache has relisted`,
        zh: `${what.zh}。缓存重新 list 之前，新的 watch 应得到 429`,
      }).toBe("refused: TooManyRequests (429)");
      await bench.sim.advance(1_000);
      t.expect(retries(bench), {
        en: `${what.en}. After 1 s, the cacher should relist and then watch`,
        zh: `${what.zh}。Cacher 应在 1 秒后重新 list，然后 watch`,
      }).toEqual(["list at 1 s", "watch from 2 at 1 s"]);
    },
  );

  lab.test(
    "break.any-call",
    {
      en: "The cache recovers from a failure in any storage call",
      zh: "对存储的任何一次调用失败，缓存都能恢复",
    },
    (t) => {
      return t.failEachCall(async (calls) => {
        const bench = await Bench.start(t, {
          prepare: (storage) =>
            calls.wrap("storage", storage, () => newInternalError("etcd is down")),
        });
        await bench.sim.advance(500);
        if (calls.failed === "storage.getList") {
          t.expect(bench.storage.requests.length, {
            en: "The cacher's list failed. It should not call the storage again before retryPeriod has passed. Requests in the next 500 ms",
            zh: "Cacher 的 list 失败了。retryPeriod 还没到，它不应再请求存储。随后 500 ms 内的请求数",
          }).toBe(0);
        }
        await bench.sim.advance(1_000);
        const reader = await bench.watch({ resourceVersion: "2" });
        bench.storage.deliver(undefined);
        bench.storage.write("web");
        await bench.sim.advance(2_500);
        t.expect(reader.lines, {
          en: "The storage watch ends, and web@3 is written. A client watching from 2 should receive it within 2.5 s",
          zh: "对存储的 watch 结束后写入了 web@3。从版本 2 开始 watch 的客户端应在 2.5 秒内收到它",
        }).toEqual(["MODIFIED web@3"]);
      });
    },
  );
}
