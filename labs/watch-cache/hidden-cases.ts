import type { Pod } from "@reconcile/api";
import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { Bench } from "./behaviours/bench";
import { cacheOf } from "./behaviours/cache";
import { cacheEvent, keyOf, pod, prefix, show } from "./behaviours/pods";
import type { Builder } from "./behaviours/student";
import { watcherOf } from "./behaviours/watcher-scene";

const gold = () => ({ labels: { plan: "gold" } });

/** The visible rules of each stage, with other names and numbers. hidden.ts covers the first and the last. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "cache",
    {
      en: "The cache follows other objects and versions",
      zh: "换用其他对象和版本，缓存同样保持一致",
    },
    async (t, same) => {
      const { sim, cache, replace, change, since } = cacheOf(t, {
        lowerBoundCapacity: 2,
        upperBoundCapacity: 2,
      });
      replace([pod("mail", 310), pod("cron", 280)], 400);
      let isFresh = false;
      void cache.waitUntilFresh(430).then(() => (isFresh = true));
      change("ADDED", pod("dns", 407));
      same(change("DELETED", pod("cron", 422)).prevObject?.metadata?.resourceVersion, "280");
      await sim.advance(10);
      same([since(400), isFresh], [[407, 422], false]);
      change("MODIFIED", pod("mail", 435));
      await sim.advance(10);
      same(
        [since(421), since(420), isFresh],
        [[422, 435], "410 too old resource version: 420 (421)", true],
      );
      same(cache.list(prefix).map(show), ["dns@407", "mail@435"]);
    },
  );

  hiddenCase(
    lab,
    "watcher",
    {
      en: "A watcher with another selector buffers the right events",
      zh: "换用其他选择器，watcher 缓冲的事件同样正确",
    },
    async (t, same) => {
      const selected = ({ metadata }: Pod) => metadata?.labels?.plan === "gold";
      const { watcher, read } = watcherOf(t, { resourceVersion: 400, chanSize: 2, selected });

      const events = [
        cacheEvent("ADDED", pod("dns", 399, gold())),
        cacheEvent("MODIFIED", pod("mail", 407, gold()), { before: pod("mail", 310) }),
        cacheEvent("ADDED", pod("ledger", 415)),
        cacheEvent("MODIFIED", pod("cron", 422), { before: pod("cron", 280, gold()) }),
        cacheEvent("ADDED", pod("spam", 435, gold())),
      ];
      same(
        events.map((event) => watcher.add(event)),
        [true, true, true, true, false],
      );
      same(await read(2), ["ADDED mail@407", "DELETED cron@422"]);

      for (const version of [410, 450]) watcher.addBookmark(pod("", version), version);
      watcher.close();
      same(await read(), ["BOOKMARK @450", "end"]);

      const { nextBookmarkTime } = t.student.bookmarks;
      same(
        [
          nextBookmarkTime(731, 90_000),
          nextBookmarkTime(731, 44_400),
          nextBookmarkTime(43_000, 44_400),
        ],
        [60_731, 42_400, undefined],
      );
    },
  );

  hiddenCase(
    lab,
    "lists",
    {
      en: "Other lists are served by the cache or by the storage",
      zh: "其他 list 请求同样由缓存或存储正确处理",
    },
    async (t, same) => {
      const bench = await Bench.start(t);
      bench.storage.bookmark(400);
      bench.storage.write("mail", gold());
      bench.storage.write("cron");
      await bench.sim.advance(0);
      const before = bench.storage.requests.length;
      same(
        await bench.list({ resourceVersion: "401", labelSelector: "plan=gold" }),
        "[mail@401] as of 402",
      );
      same(
        await bench.list({ resourceVersion: "0", limit: 2 }),
        "[cron@402, mail@401, web@2] as of 402",
      );
      same(bench.storage.requests.length - before, 0);
      const mail = bench.cacher.get(keyOf("mail"), { resourceVersion: "402" });
      same(await bench.answer(mail, show), "mail@401");
      await bench.list({ resourceVersion: "401", limit: 70 });
      same(bench.storage.requests.length - before, 1);
    },
  );

  hiddenCase(
    lab,
    "watches",
    {
      en: "A watch from another version gets its events and ends on time",
      zh: "从其他版本开始的 watch 同样能收到事件，并按时结束",
    },
    async (t, same) => {
      const bench = await Bench.start(t);
      bench.storage.bookmark(400);
      for (const name of ["mail", "cron"]) bench.storage.write(name, gold());
      await bench.sim.advance(0);
      const reader = await bench.watch({
        resourceVersion: "401",
        labelSelector: "plan=gold",
        timeoutSeconds: 17,
      });
      await bench.sim.advance(16_500);
      bench.storage.write("mail");
      await bench.sim.advance(1_000);
      same(reader.lines, ["ADDED cron@402", "DELETED mail@403", "end"]);
    },
  );
}
