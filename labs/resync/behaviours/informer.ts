import { expired } from "@/labs/world/pod-watch/api-server";
import { expectEach, numberCases } from "@/labs/world/testing/expect-each";
import { starting } from "./starting";
import type { Builder } from "./student";

export function informerTests(lab: Builder): void {
  lab.test(
    "informer.per-listener",
    {
      en: "Each handler is resynced at its own period, and the shortest one sets the check period",
      zh: "每个处理函数按自己的周期 resync；最短的周期决定检查周期",
    },
    async (t) => {
      const { scene, seconds } = starting(t, { resyncPeriod: 60_000, handlers: [4_000, 2_000, 0] });
      await scene.sim.advance(100);
      scene.takeRequests();
      await scene.sim.advance(9_000);
      expectEach(
        t,
        seconds(),
        {
          en: "The informer's period is 60 s. Three handlers requested 4 s, 2 s and no resync, and each should get its own period",
          zh: "Informer 的周期是 60 s。三个处理函数分别要求 4 s、2 s 和不做 resync，应各按自己的周期进行",
        },
        numberCases(3, {
          en: "The resync times of handler #, in seconds",
          zh: "第 # 个处理函数 resync 的时刻（秒）",
        }),
      ).toEqual([[4, 8], [2, 4, 6, 8], []]);
      t.expect(scene.takeRequests(), {
        en: "A resync should send no requests to the server. Requests sent",
        zh: "resync 不应向服务端发请求。实际的请求",
      }).toEqual([]);
    },
  );

  lab.test(
    "informer.default",
    {
      en: "A handler that requests no period gets the informer's default",
      zh: "没有指定周期的处理函数使用 Informer 的默认周期",
    },
    async (t) => {
      const { scene, seconds } = starting(t, { resyncPeriod: 3_000, handlers: ["default", 5_000] });
      await scene.sim.advance(10_500);
      expectEach(
        t,
        seconds(),
        {
          en: "The informer's period is 3 s. One handler uses the default, and another requested 5 s. Checks happen every 3 s, so the second should resync at 6 s",
          zh: "Informer 的周期是 3 s。一个处理函数使用默认周期，另一个要求 5 s。每 3 s 才检查一次，所以后者应在 6 s 时 resync",
        },
        numberCases(2, {
          en: "The resync times of handler #, in seconds",
          zh: "第 # 个处理函数 resync 的时刻（秒）",
        }),
      ).toEqual([[3, 6, 9], [6]]);
      const lowered = starting(t, { resyncPeriod: 3_000, handlers: [1_000, "default", 2_000] });
      await lowered.scene.sim.advance(4_500);
      expectEach(
        t,
        lowered.seconds(),
        {
          en: "The informer's period is 3 s. Three handlers requested 1 s, the default, and 2 s. The check period should drop to 1 s, while the default stays at 3 s",
          zh: "Informer 的周期是 3 s，三个处理函数依次要求 1 s、默认周期和 2 s。检查周期应变为 1 s，默认周期仍是 3 s",
        },
        numberCases(3, {
          en: "The resync times of handler #, in seconds",
          zh: "第 # 个处理函数 resync 的时刻（秒）",
        }),
      ).toEqual([[1, 2, 3, 4], [3], [2, 4]]);
    },
  );

  lab.test(
    "informer.minimum",
    { en: "A handler is resynced at most once a second", zh: "任何处理函数每秒至多 resync 一次" },
    async (t) => {
      const { scene, seconds } = starting(t, { resyncPeriod: 60_000, handlers: [1] });
      await scene.sim.advance(3_500);
      t.expect(seconds(), {
        en: "A handler requested 1 ms, which should be raised to 1 s. Resync times, in seconds",
        zh: "处理函数要求 1 ms，应按 1 s 计算。resync 的时刻（秒）",
      }).toEqual([[1, 2, 3]]);
      const nearly = starting(t, { resyncPeriod: 60_000, handlers: [700] });
      await nearly.scene.sim.advance(3_500);
      t.expect(nearly.seconds(), {
        en: "A handler requested 700 ms. Both its period and the check period should become 1 s. Resync times, in seconds",
        zh: "处理函数要求 700 ms，它的周期和检查周期都应是 1 s。resync 的时刻（秒）",
      }).toEqual([[1, 2, 3]]);
      const fast = starting(t, { resyncPeriod: 250, handlers: ["default"] });
      await fast.scene.sim.advance(2_400);
      t.expect(fast.seconds(), {
        en: "The informer's default period is 250 ms, which should be raised to 1 s for a handler. Resync times, in seconds",
        zh: "Informer 的默认周期是 250 ms，对处理函数应按 1 s 计算。resync 的时刻（秒）",
      }).toEqual([[1, 2]]);
    },
  );

  lab.test(
    "informer.never",
    {
      en: "An informer with a resync period of 0 never resyncs any handler",
      zh: "创建时周期为 0 的 Informer 不做 resync，即使处理函数提出要求",
    },
    async (t) => {
      const { scene, seconds } = starting(t, { handlers: [2_000, "default"] });
      await scene.sim.advance(10_000);
      t.expect(seconds(), {
        en: "The informer's resyncPeriod is 0 or missing, so even a handler that requested 2 s should get no resyncs. Resync times",
        zh: "Informer 的 resyncPeriod 为 0 或未设置，即使处理函数要求 2 s，也不应做 resync。resync 的时刻",
      }).toEqual([[], []]);
    },
  );

  lab.test(
    "informer.after-start",
    {
      en: "Once the informer has started, the check period no longer changes",
      zh: "启动之后，检查周期不能再缩短",
    },
    async (t) => {
      const { scene, seconds, add } = starting(t, { resyncPeriod: 4_000, handlers: ["default"] });
      await scene.sim.advance(500);
      add(1_000);
      add(7_000);
      add(0);
      await scene.sim.advance(16_000);
      expectEach(
        t,
        seconds(),
        {
          en: "The informer was running with a 4 s period and one handler. At 0.5 s, three more handlers were added, requesting 1 s, 7 s and 0. The check period should stay at 4 s, and the 1 s period should be raised to 4 s",
          zh: "Informer 以 4 s 的周期运行，已有一个处理函数。0.5 s 时又加入三个，分别要求 1 s、7 s 和 0。检查周期应保持 4 s，1 s 应按 4 s 计算",
        },
        numberCases(4, {
          en: "The resync times of handler #, in seconds",
          zh: "第 # 个处理函数 resync 的时刻（秒）",
        }),
      ).toEqual([[4, 8, 12, 16], [8, 12, 16], [8, 16], []]);
    },
  );

  lab.test(
    "informer.changes",
    { en: "A resync never brings back an older version", zh: "resync 绝不会带回旧版本" },
    async (t) => {
      const { scene, storage, recorders } = starting(t, {
        resyncPeriod: 2_000,
        handlers: ["default", 0],
        beforePop: 700,
      });
      storage.create("db");
      for (let at = 150; at < 12_000; at += 330)
        scene.sim.at(at, () => storage.update(at % 4 < 2 ? "web" : "db"));
      await scene.sim.advance(60_000);
      t.expect(
        recorders.map(({ problem }) => problem ?? "none"),
        {
          en: "Resyncs ran while changes were still queued. No handler should see an object go back to an older version. Rollbacks seen by each handler",
          zh: "resync 时队列里还有变化。处理函数不应看到对象倒退到旧版本。各处理函数遇到的倒退",
        },
      ).toEqual(["none", "none"]);
      t.expect([...(recorders[1]?.pods.values() ?? [])].length, {
        en: "The handler without resyncs should still be notified of both pods. Number of pods it has seen",
        zh: "不做 resync 的处理函数最终也应收到两个 Pod 的通知。它见到的 Pod 数",
      }).toBe(2);
    },
  );

  lab.test(
    "informer.relist",
    {
      en: "Unchanged objects from a relist only reach the handlers that take part in resyncs",
      zh: "重新 list 得到的未变对象，只通知参与 resync 的处理函数",
    },
    async (t) => {
      const { scene, storage, recorders } = starting(t, {
        resyncPeriod: 3_000,
        handlers: ["default", 0],
      });
      storage.create("db");
      await scene.sim.advance(3_500);
      for (const recorder of recorders) recorder.take();
      scene.act("db is updated unseen; the watch fails with 410", () => {
        scene.server.fail(expired);
        storage.update("db");
        storage.compact();
      });
      await scene.sim.advance(2_000);
      t.expect(
        recorders.map((recorder) => recorder.take()),
        {
          en: 'A relist returned an unchanged "web" and a newer "db". Both handlers should get "db", but only the one that takes part in resyncs should get "web". Calls to each handler',
          zh: "重新 list 得到了未变的 web 和更新过的 db。两个处理函数都应收到 db，只有参与 resync 的那个应收到 web。各自收到的通知",
        },
      ).toEqual([
        ["update web@101 to web@101", "update db@102 to db@103"],
        ["update db@102 to db@103"],
      ]);
    },
  );
}
