import type { Pod } from "@reconcile/api";
import { expired, tooManyRequests, unavailable } from "@/labs/world/pod-watch/api-server";
import { Scene } from "@/labs/world/pod-watch/scene";
import { pod } from "./frozen-pod";
import { Scripted } from "./scripted";
import type { Builder } from "./student";
import { Heard, andThen, watching } from "./watching";

export function relistTests(lab: Builder): void {
  lab.test(
    "reflector.expired",
    {
      en: "The Reflector relists when its version has expired",
      zh: "版本过期后，Reflector 重新 list",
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
        en: 'The watch failed with 410 Expired. The Reflector should relist from its last known version (102), not "0", and then watch from the new list\'s version',
        zh: 'watch 以 410 Expired 失败。Reflector 应以最后已知的版本（102）而不是 "0" 重新 list，再从新 list 的版本开始 watch',
      }).toEqual(['list from "102"', 'watch from "104"']);
      t.expect(heard, {
        en: "The Reflector should pass the new list to store.replace",
        zh: "Reflector 应把新的 list 交给 store.replace",
      }).toEqual(["replace [web@103] at 104"]);

      const events = [
        { type: "ADDED", object: pod("web", 11) },
        { type: "ERROR", object: expired },
      ] as const;
      const failed = new Scripted(t, [{ version: "10" }, { events }]);
      await failed.sim.advance(5_000);
      t.expect(failed.requests.slice(2), {
        en: "A watch sends web@11, and fails with 410 at 0 ms. After one backoff, which is 800 ms here, the Reflector should relist from that event's version",
        zh: "watch 发来 web@11，随后在 0 ms 以 410 失败。Reflector 应退避一次（这里是 800 ms），再从这个事件的版本重新 list",
      }).toEqual(['800 ms: list from "11"']);

      const refused = new Scripted(t, [{ version: "10" }, { refusal: expired }]);
      await refused.sim.advance(5_000);
      t.expect(refused.requests.slice(2), {
        en: "After a list at version 10, the request to watch gets a 410 at 0 ms. After one backoff, which is 800 ms here, the Reflector should relist",
        zh: "list 的版本是 10，随后的 watch 请求在 0 ms 收到 410。Reflector 应退避一次（这里是 800 ms），再重新 list",
      }).toEqual(['800 ms: list from "10"']);
    },
  );

  lab.test(
    "reflector.list-fails",
    {
      en: "A failed list is retried with exponential backoff",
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
      t.expect(times.length >= 5 && times.length <= 7, {
        en: `The server rejected every list for a minute, so the backoff should allow 5 to 7 requests. They arrived at ${times.slice(0, 12).map(Math.round).join(", ")} ms`,
        zh: `服务端在一分钟内拒绝了所有 list，按退避应只有 5 到 7 个请求。实际的请求时间是 ${times.slice(0, 12).map(Math.round).join("、")} ms`,
      }).toBe(true);
      for (const [index, gap] of gaps.slice(0, 4).entries()) {
        const shortest = 800 * 2 ** index;
        if (gap >= shortest && gap <= 2 * shortest + 50) continue;
        t.fail({
          en: `The delays between failed lists should start at 800 ms and double each time, plus up to 100% jitter. So delay ${index + 1} should be ${shortest} to ${2 * shortest} ms, but it was ${Math.round(gap)} ms.`,
          zh: `list 失败后的重试间隔应从 800 ms 起每次翻倍，再加上最多 100% 的抖动。所以第 ${index + 1} 个间隔应为 ${shortest}～${2 * shortest} ms，实际却是 ${Math.round(gap)} ms。`,
        });
      }
      t.expect(scene.requests[1], {
        en: 'The first list failed, so the Reflector has seen no version yet. The second list should ask for "0" again',
        zh: '首次 list 失败，Reflector 还没有见过任何版本。第二次 list 仍应请求 "0"',
      }).toBe('list from "0"');

      const again = new Scripted(t, [
        { version: "10" },
        { refusal: expired },
        { refusal: unavailable },
      ]);
      await again.sim.advance(5_000);
      t.expect(again.requests[3] ?? "none", {
        en: "The Reflector has seen version 10, and its relist got a 503. The next list should ask for that version again",
        zh: "Reflector 已见过版本 10，重新 list 时收到了 503。下一次 list 仍应请求这个版本",
      }).toContain('list from "10"');
    },
  );
}

export function refusedVersionTests(lab: Builder): void {
  lab.test(
    "reflector.list-expired",
    {
      en: "If the relist also gets a 410, the Reflector immediately lists the latest state",
      zh: "重新 list 也返回 410 时，立即 list 最新状态",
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
        en: `The watch and the relist both got a 410. The Reflector should then list with version "" without a second backoff. The watch failed at ${begin} ms. Requests in the next 1.7 s`,
        zh: `watch 和随后的 list 都返回 410。Reflector 应立即以版本 "" 再次 list，不再退避。watch 在 ${begin} ms 时失败，此后 1.7 秒内的请求`,
      }).toEqual(['list from "103"', 'list from ""', 'watch from "103"']);
      const later = await andThen(
        it,
        "much later the watch fails with 410 once more",
        () => it.scene.server.fail(expired),
        4_000,
      );
      t.expect(later.requests[0], {
        en: 'Later, another watch gets a 410. The relist should use the last known version again, not ""',
        zh: '后来又有一个 watch 返回 410。这次 list 应重新使用最后已知的版本，而不是 ""',
      }).toBe('list from "103"');

      const restored = new Scripted(t, [
        { version: "10" },
        { refusal: expired },
        { refusal: expired },
        { version: "4" },
      ]);
      await restored.sim.advance(5_000);
      t.expect(
        {
          store: restored.store.take().at(-1),
          version: restored.reflector.lastSyncResourceVersion(),
        },
        {
          en: 'The Reflector has seen version 10, but the list for "" returns version 4, as after a restore from backup. It should accept that list',
          zh: 'Reflector 已见过版本 10，但版本为 "" 的 list 返回了版本 4（比如从备份恢复之后）。它应接受这个结果',
        },
      ).toEqual({ store: "replace [] at 4", version: "4" });
    },
  );

  lab.test(
    "reflector.lagging",
    {
      en: "A lagging server does not roll the store back",
      zh: "落后的服务端不能让本地缓存倒退",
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
        en: 'The Reflector has seen version 103, but the server has only reached 101 and reports "Too large resource version". The store should never receive that older state. Calls to the store',
        zh: "Reflector 已看到版本 103，而服务端只到 101，并报告 Too large resource version。本地缓存不应收到更旧的状态。对本地缓存的调用",
      }).toEqual(["update web@103", "replace [db@102, web@103] at 103"]);
      t.expect(requests.slice(0, 2), {
        en: 'After "Too large resource version", the Reflector should list with version ""',
        zh: '收到 Too large resource version 之后，Reflector 应以版本 "" 再次 list',
      }).toEqual(['list from "103"', 'list from ""']);
    },
  );
}

export function watchFailureTests(lab: Builder): void {
  lab.test(
    "reflector.watch-refused",
    {
      en: "If a watch cannot be opened, the Reflector retries from the same version",
      zh: "watch 无法建立时，从同一版本重试",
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
                en: "The server responded twice with 429 Too Many Requests",
                zh: "服务端两次返回 429 Too Many Requests",
              };
        t.expect(requests, {
          en: `${why.en}. The version is still valid, so the Reflector should retry the watch without listing. Requests in the next 6 s`,
          zh: `${why.zh}。版本仍然有效，Reflector 应重试 watch，不应 list。随后 6 秒内的请求`,
        }).toEqual(['watch from "103"', 'watch from "103"', 'watch from "103"']);
      }
    },
  );

  lab.test(
    "reflector.busy",
    {
      en: "After a 429 during a watch, the Reflector backs off",
      zh: "watch 中途收到 429 时先退避",
    },
    async (t) => {
      const it = await watching(t);
      const { requests } = await andThen(
        it,
        "an ERROR event: 429",
        () => it.scene.server.fail(tooManyRequests),
        700,
      );
      t.expect(requests, {
        en: "The first backoff is at least 800 ms, so there should be no request in the 700 ms after a 429 event",
        zh: "第一次退避至少 800 ms，所以收到 429 事件后的 700 ms 内不应有请求",
      }).toEqual([]);
      await it.scene.sim.advance(2_000);
      t.expect(it.scene.takeRequests(), {
        en: "After the backoff, the Reflector should watch from the same version without listing",
        zh: "退避之后，Reflector 应从同一版本重新 watch，不应 list",
      }).toEqual(['watch from "102"']);
    },
  );

  lab.test(
    "reflector.very-short",
    {
      en: "The Reflector backs off if watches end immediately",
      zh: "watch 一建立就结束时，Reflector 会退避",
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
        en: `A broken proxy closes every watch within a second, before any event. The Reflector should back off and send at most 14 requests in 10 s, but it sent ${requests.length}`,
        zh: `有故障的代理总在一秒内、还没有事件时就关闭 watch。Reflector 应退避，10 秒内最多发送 14 个请求，实际却发送了 ${requests.length} 个`,
      }).toBe(true);
      t.expect(requests.filter((line) => line.startsWith("list")).length > 0, {
        en: "A watch that ends immediately counts as an error, so the Reflector should relist",
        zh: "立即结束的 watch 算作错误，Reflector 应重新 list",
      }).toBe(true);
    },
  );
}

export function stopTests(lab: Builder): void {
  lab.test(
    "reflector.stop",
    {
      en: "After stop, there are no more requests or calls to the store",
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
        en: "stop() was called during a watch, so there should be no more requests",
        zh: "watch 期间调用了 stop()，之后不应再有请求",
      }).toEqual([]);
      t.expect(heard, {
        en: "A write after stop() should not reach the store",
        zh: "stop() 之后的写入不应再传给本地缓存",
      }).toEqual([]);
      t.expect(it.scene.server.watches, {
        en: "stop() should close the watch. Watches still open on the server",
        zh: "stop() 应关闭 watch。服务端仍然打开的 watch 数",
      }).toBe(0);
    },
  );

  lab.test(
    "reflector.stop-waiting",
    { en: "stop interrupts a backoff, and run resolves", zh: "stop 会打断退避，run 随之结束" },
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
        en: "stop() was called during a backoff, so there should be no more requests",
        zh: "退避期间调用了 stop()，之后不应再有请求",
      }).toEqual([]);
      t.expect(soon, {
        en: "One Reflector was stopped during a backoff, and another while waiting for a list. run() should resolve immediately for both. Reflectors that finished",
        zh: "一个 Reflector 在退避期间被停止，另一个在等待 list 时被停止。两者的 run() 都应立即结束。已结束的 Reflector",
      }).toEqual(["the one that backs off", "the one whose list is not answered"]);
    },
  );
}
