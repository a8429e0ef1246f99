import type { Pod } from "@reconcile/api";
import { expired, tooManyRequests, unavailable } from "@/labs/world/pod-watch/api-server";
import { Scene } from "@/labs/world/pod-watch/scene";
import type { Builder } from "./student";
import { Heard, andThen, watching } from "./watching";

export function failureTests(lab: Builder): void {
  lab.test(
    "reflector.expired",
    {
      en: "If the server no longer has the version, the Reflector lists again",
      zh: "服务端已清理这个版本之后的历史：重新 list",
    },
    async (t) => {
      const it = await watching(t);
      const { requests, heard } = await andThen(
        it,
        "the watch fails with 410 Expired; web was updated, db deleted",
        () => {
          it.scene.server.fail(expired);
          it.storage.update("web");
          it.storage.delete("db");
          it.storage.compact();
        },
        4_000,
      );
      t.expect(requests, {
        en: 'The watch got an ERROR event with 410 Expired, and the history was compacted at 104. The list must ask for the last known version (102), not for "0". The requests',
        zh: '收到 ERROR 事件 410 Expired；历史已压缩到 104。list 要求不早于已知版本（102），绝不能用 "0"。各个请求',
      }).toEqual(['list from "102"', 'watch from "104"']);
      t.expect(heard, { en: "The calls to the store", zh: "存储得到的内容" }).toEqual([
        "replace [web@103] at 104",
      ]);
    },
  );

  lab.test(
    "reflector.list-expired",
    {
      en: "If the list gets a 410 too, the newest state is listed at once",
      zh: "连 list 都返回 410 时，立即 list 最新状态",
    },
    async (t) => {
      const it = await watching(t);
      const begin = it.scene.sim.now;
      const { requests } = await andThen(
        it,
        "the watch fails with 410, and the list too",
        () => {
          it.storage.update("web");
          it.storage.compact();
          it.scene.plan.list.push(expired);
          it.scene.server.fail(expired);
        },
        1_700,
      );
      t.expect(requests, {
        en: `The watch got a 410, and so did the list. After one backoff (at most 1.6 s) there must be no second one: a list with version "" returns the newest state. Requests in the 1.7 s after ${begin} ms`,
        zh: `watch 返回 410，接着 list 也返回 410。只退避一次（至多 1.6 s），不再等第二次：从 "" list 得到最新状态。${begin} ms 之后 1.7 s 内的请求`,
      }).toEqual(['list from "103"', 'list from ""', 'watch from "103"']);
      const later = await andThen(
        it,
        "much later the watch fails with 410 once more",
        () => it.scene.server.fail(expired),
        4_000,
      );
      t.expect(later.requests[0], {
        en: 'Later another watch gets a 410. The list must ask for the last known version again, because "" was only for that one time. The first request',
        zh: '后来又有一个 watch 以 410 失败。list 仍然要求最后已知的版本："" 只用那一次。第一个请求',
      }).toBe('list from "103"');
    },
  );

  lab.test(
    "reflector.lagging",
    {
      en: "If a server lags behind, the store must not go back to an older state",
      zh: "落后的服务端不能让存储倒退",
    },
    async (t) => {
      const it = await watching(t);
      const { requests, heard } = await andThen(
        it,
        "the next server has seen nothing since 101",
        () => {
          it.storage.update("web");
          it.scene.sim.at(it.scene.sim.now + 10, () => {
            it.scene.plan.cacheVersion = 101;
            it.scene.server.fail(expired);
          });
        },
        4_000,
      );
      t.expect(heard, {
        en: "The Reflector has seen web@103. The API server that answers now has only reached 101, and refuses a request for 103 (504, Too large resource version). The calls to the store",
        zh: "Reflector 已知 web@103。现在响应的 API Server 只读到 101，收到要求 103 的请求会拒绝（504，Too large resource version）。存储得到的内容",
      }).toEqual(["update web@103", "replace [db@102, web@103] at 103"]);
      t.expect(requests.slice(0, 2), { en: "The requests", zh: "请求" }).toEqual([
        'list from "103"',
        'list from ""',
      ]);
    },
  );

  lab.test(
    "reflector.list-fails",
    {
      en: "If a list fails, the Reflector tries again after longer and longer delays",
      zh: "list 失败后重试，间隔越来越长",
    },
    async (t) => {
      const scene = new Scene(
        t.sim(),
        (world) => new t.student.reflector.Reflector<Pod>({ ...world, store: new Heard() }),
      );
      scene.plan.list.push(...Array.from({ length: 20 }, () => unavailable));
      await scene.sim.advance(60_000);
      const times = scene.requestTimes;
      const gaps = times.slice(1).map((time, i) => time - (times[i] ?? 0));
      const wrong = gaps.map((gap, i) =>
        gap >= 800 * 2 ** i && gap <= 1_600 * 2 ** i + 50 ? "fits" : `${gap} ms`,
      );
      t.expect(times.length >= 5 && times.length <= 7, {
        en: `Whether the number of requests is right. The server refused every list (503) for a minute, so there should be 5 to 7. They came at ${times.slice(0, 12).map(Math.round).join(", ")} ms`,
        zh: `服务端一分钟内拒绝了所有 list（503）：请求数是否在 5 到 7 之间。请求时间：${times.slice(0, 12).map(Math.round).join("、")} ms`,
      }).toBe(true);
      t.expect(wrong.slice(0, 4), {
        en: "The delays between these requests: 800 ms at first, doubled each time, and each extended by up to 100%",
        zh: "请求之间的间隔：从 800 ms 起每次翻倍，再拉长至多 100%",
      }).toEqual(["fits", "fits", "fits", "fits"]);
    },
  );

  lab.test(
    "reflector.watch-refused",
    {
      en: "If a watch cannot be opened, the Reflector tries again from the same version",
      zh: "watch 打不开时，从同一版本重试",
    },
    async (t) => {
      for (const refusal of [tooManyRequests, "lost"] as const) {
        const it = await watching(t);
        const { requests } = await andThen(
          it,
          "the watch ends; the next two are refused",
          () => {
            it.storage.update("web");
            it.scene.plan.watch.push(refusal, refusal);
            it.scene.sim.at(it.scene.sim.now + 10, () => it.scene.server.disconnect());
          },
          6_000,
        );
        const why =
          refusal === "lost"
            ? { en: "The connection failed twice", zh: "连接失败了两次" }
            : {
                en: "The server answered 429, Too many requests, twice",
                zh: "两次返回 429 Too many requests",
              };
        t.expect(requests, {
          en: `${why.en}. The version is still good, and a list would only add to the load. Requests in 6 s`,
          zh: `${why.zh}：版本仍然有效，再 list 只会加重负担。6 s 内的请求`,
        }).toEqual(['watch from "103"', 'watch from "103"', 'watch from "103"']);
      }
    },
  );

  lab.test(
    "reflector.busy",
    { en: "After a 429 during a watch, the Reflector waits", zh: "watch 中途收到 429：等待后继续" },
    async (t) => {
      const it = await watching(t);
      const { requests } = await andThen(
        it,
        "an ERROR event: 429",
        () => it.scene.server.fail(tooManyRequests),
        700,
      );
      t.expect(requests, {
        en: "Requests in the first 700 ms after an ERROR event with a 429. The first backoff is at least 800 ms",
        zh: "ERROR 事件 429 之后的头 700 ms 里的请求：退避从 800 ms 起",
      }).toEqual([]);
      await it.scene.sim.advance(2_000);
      t.expect(it.scene.takeRequests(), {
        en: "Requests after that: a watch from the same version, and no list",
        zh: "此后的请求：从同一版本 watch，不 list",
      }).toEqual(['watch from "102"']);
    },
  );

  lab.test(
    "reflector.very-short",
    {
      en: "If watches end right after they begin, the Reflector backs off",
      zh: "watch 一建立就结束时，不要立即重试",
    },
    async (t) => {
      const it = await watching(t);
      const { requests } = await andThen(
        it,
        "the server closes each watch at once",
        () => {
          it.scene.plan.shortWatches = true;
          it.scene.server.disconnect();
        },
        1_000,
      );
      // Second by second: hundreds of requests a second need not go on for ten.
      for (let second = 1; second < 10 && requests.length <= 14; second++) {
        await it.scene.sim.advance(1_000);
        requests.push(...it.scene.takeRequests());
      }
      t.expect(requests.length <= 14, {
        en: `Whether there were at most 14 requests in 10 s; there were ${requests.length}. A broken proxy closes each watch within a second, before any event. That counts as an error: back off, then list`,
        zh: `有故障的代理在一秒之内、还没有任何事件时就关闭 watch。这算错误：先退避，再 list。10 s 内的请求是否不超过 14 个；实际 ${requests.length} 个`,
      }).toBe(true);
      t.expect(requests.filter((line) => line.startsWith("list")).length > 0, {
        en: "Whether it listed again",
        zh: "是否重新 list 过",
      }).toBe(true);
    },
  );

  lab.test(
    "reflector.stop",
    {
      en: "After stop there are no more requests and no more calls to the store",
      zh: "stop 之后不再发送请求，也不再转交事件",
    },
    async (t) => {
      const it = await watching(t);
      const { requests, heard } = await andThen(
        it,
        "stop; then web is updated",
        () => {
          it.scene.subject.stop();
          it.storage.update("web");
        },
        5_000,
      );
      t.expect(requests, {
        en: "stop() was called during a watch. Requests in the next 5 s",
        zh: "watch 打开时调用了 stop()。之后 5 s 内的请求",
      }).toEqual([]);
      t.expect(heard, {
        en: "web@103 was written after stop(). The calls to the store",
        zh: "web@103 在 stop() 之后写入。存储得到的内容",
      }).toEqual([]);
      t.expect(it.scene.server.watches, {
        en: "How many watches are still open on the server",
        zh: "服务端仍为它打开的 watch 数",
      }).toBe(0);
    },
  );

  lab.test(
    "reflector.stop-waiting",
    { en: "stop ends a backoff, and run resolves", zh: "stop 会打断退避，run 随之结束" },
    async (t) => {
      const scene = new Scene(
        t.sim(),
        (world) => new t.student.reflector.Reflector<Pod>({ ...world, store: new Heard() }),
      );
      scene.plan.list.push(...Array.from({ length: 20 }, () => unavailable));
      const other = new t.student.reflector.Reflector<Pod>({
        listerWatcher: { list: () => new Promise(() => {}), watch: () => new Promise(() => {}) },
        clock: scene.sim.clock,
        random: scene.sim.random,
        store: new Heard(),
      });
      const ended: string[] = [];
      const third = new t.student.reflector.Reflector<Pod>({
        listerWatcher: {
          list: () => Promise.reject(new Error("no")),
          watch: () => new Promise(() => {}),
        },
        clock: scene.sim.clock,
        random: scene.sim.random,
        store: new Heard(),
      });
      void third.run().then(() => ended.push("the one that backs off"));
      void other.run().then(() => ended.push("the one whose list is not answered"));
      await scene.sim.advance(5_000);
      scene.takeRequests();
      scene.act("stop", () => {
        scene.subject.stop();
        other.stop();
        third.stop();
      });
      await scene.sim.advance(1);
      const soon = [...ended].sort();
      await scene.sim.advance(30_000);
      t.expect(scene.takeRequests(), {
        en: "stop() was called during a backoff. Requests in the next 30 s",
        zh: "退避期间调用了 stop()。之后 30 s 内的请求",
      }).toEqual([]);
      t.expect(soon, {
        en: "stop() was called on a Reflector in a backoff, and on one whose list is never answered. For which of them run() resolved at once",
        zh: "分别在退避期间、list 一直得不到响应时调用 stop()：哪些 run() 立即结束了",
      }).toEqual(["the one that backs off", "the one whose list is not answered"]);
    },
  );
}
