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
      en: "After any error but Expired, the watch continues from the last version",
      zh: "Expired 之外的错误发生后，从最后的版本继续 watch",
    },
    async (t) => {
      const cases: [Delivery, Text][] = [
        [undefined, { en: "ends", zh: "结束了" }],
        [
          { type: "ERROR", object: newInternalError("etcd is down").status },
          { en: "brings an ERROR event with code 500", zh: "收到了 code 为 500 的 ERROR 事件" },
        ],
        [new Error("connection reset"), { en: "rejects in next()", zh: "在 next() 里抛出了错误" }],
      ];
      for (const [delivery, what] of cases) {
        const bench = await Bench.start(t);
        const reader = await bench.watch({ resourceVersion: "2" });
        bench.storage.bookmark(9);
        bench.storage.deliver(delivery);
        await bench.sim.advance(500);
        t.expect(await bench.list({ resourceVersion: "0" }), {
          en: `The watch of the storage ${what.en} after a bookmark with version 9. A list with version "0" half a second later`,
          zh: `对存储的 watch 在版本 9 的 bookmark 之后${what.zh}。半秒后版本 "0" 的 list`,
        }).toBe("[web@2] as of 9");
        bench.storage.write("web");
        await bench.sim.advance(1_000);
        t.expect(
          { requests: retries(bench), events: reader.lines },
          {
            en: `The watch of the storage ${what.en} after a bookmark with version 9, then web@10 is written. The cacher's next requests, and the events of a client's watch`,
            zh: `对存储的 watch 在版本 9 的 bookmark 之后${what.zh}，随后写入 web@10。cacher 接下来的请求，以及客户端的 watch 收到的事件`,
          },
        ).toEqual({ requests: ["watch from 9 at 1 s"], events: ["MODIFIED web@10"] });
      }
    },
  );

  lab.test(
    "break.expired-event",
    {
      en: "An Expired event ends every watch at once, and the next list comes after retryPeriod",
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
        en: "The watch of the storage brings an ERROR event with Expired",
        zh: "对存储的 watch 收到了 Expired 的 ERROR 事件",
      };
      t.expect(
        readers.map(({ lines }) => lines),
        {
          en: `${what.en}. What two clients have read half a second later`,
          zh: `${what.zh}。半秒后两个客户端各自读到的内容`,
        },
      ).toEqual([["end"], ["end"]]);
      t.expect((await bench.watch({ resourceVersion: "2" })).lines[0], {
        en: `${what.en}. A new watch before the cache has listed again`,
        zh: `${what.zh}。缓存重新 list 之前新开的 watch`,
      }).toBe("refused: TooManyRequests (429)");
      await bench.sim.advance(1_000);
      t.expect(retries(bench), {
        en: `${what.en}. The cacher's next requests`,
        zh: `${what.zh}。cacher 接下来的请求`,
      }).toEqual(["list at 1 s", "watch from 2 at 1 s"]);
    },
  );

  lab.test(
    "break.any-call",
    {
      en: "The cache recovers whichever call to the storage fails",
      zh: "对存储的任何一次调用失败，缓存都能恢复",
    },
    (t) => {
      return t.failEachCall(async (calls) => {
        const bench = await Bench.start(t, {
          prepare: (storage) =>
            calls.wrap("storage", storage, () => newInternalError("etcd is down")),
        });
        await bench.sim.advance(500);
        if (calls.failed === "storage.getList")
          t.expect(bench.storage.requests.length, {
            en: "The number of requests to the storage in the next 500 ms, while retryPeriod has not passed",
            zh: "之后 500 ms 内（retryPeriod 还没到）对存储的请求数",
          }).toBe(0);
        await bench.sim.advance(1_000);
        const reader = await bench.watch({ resourceVersion: "2" });
        bench.storage.deliver(undefined);
        bench.storage.write("web");
        await bench.sim.advance(2_500);
        t.expect(reader.lines, {
          en: "A client watches from 2. The watch of the storage ends, and web@3 is written. What the client has read 2.5 s later",
          zh: "客户端从 2 开始 watch。对存储的 watch 结束了，随后写入 web@3。2.5 s 后客户端读到的内容",
        }).toEqual(["MODIFIED web@3"]);
      });
    },
  );
}
