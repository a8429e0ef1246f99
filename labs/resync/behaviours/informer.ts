import { expired } from "@/labs/world/pod-watch/api-server";
import { starting } from "./starting";
import type { Builder } from "./student";

export function informerTests(lab: Builder): void {
  lab.test(
    "informer.per-listener",
    {
      en: "Each handler is resynced at its own period, and the shortest one sets the check period",
      zh: "每个处理函数按自己的周期 resync；最短的决定检查节奏",
    },
    async (t) => {
      const { scene, seconds } = starting(t, { resyncPeriod: 60_000, handlers: [4_000, 2_000, 0] });
      await scene.sim.advance(100);
      scene.takeRequests();
      await scene.sim.advance(9_000);
      t.expect(seconds(), {
        en: "The informer's own period is 60 s. The handlers asked for 4 s, 2 s and none. When each was called with an unchanged web within 9 s, in seconds",
        zh: "Informer 自身的周期是 60 s；三个处理函数，一个要求 4 s，一个要求 2 s，一个不要 resync。前 9 秒内各自得到未变的 web 的时刻（秒）",
      }).toEqual([[4, 8], [2, 4, 6, 8], []]);
      t.expect(scene.takeRequests(), {
        en: "Requests to the server in that time. A resync must not send any",
        zh: "其间对服务端的请求。resync 只在本地进行",
      }).toEqual([]);
    },
  );

  lab.test(
    "informer.default",
    {
      en: "A handler without a period of its own gets the informer's",
      zh: "没有说明的处理函数使用 Informer 自身的周期",
    },
    async (t) => {
      const { scene, seconds } = starting(t, { resyncPeriod: 3_000, handlers: ["default", 5_000] });
      await scene.sim.advance(10_500);
      t.expect(seconds(), {
        en: "The informer's period is 3 s. One handler was added by addEventHandler, another asked for 5 s. The informer only checks every 3 s, so 5 s become 6. When each was resynced, in seconds",
        zh: "周期 3 s；一个用 addEventHandler 加入，一个要求 5 s。每 3 s 才检查一次，所以 5 s 变成 6 s。各自 resync 的时刻（秒）",
      }).toEqual([[3, 6, 9], [6]]);
      const lowered = starting(t, { resyncPeriod: 3_000, handlers: [1_000, "default", 2_000] });
      await lowered.scene.sim.advance(4_500);
      t.expect(lowered.seconds(), {
        en: "The informer's period is 3 s. The handlers asked for 1 s, for the default and for 2 s. The check period becomes 1 s, but the default stays 3 s. When each was resynced within 4.5 s, in seconds",
        zh: "Informer 的周期是 3 s，三个处理函数依次要求 1 s、默认周期和 2 s。检查周期变成 1 s，但默认周期仍是 3 s。4.5 s 内各自 resync 的时刻（秒）",
      }).toEqual([[1, 2, 3, 4], [3], [2, 4]]);
    },
  );

  lab.test(
    "informer.minimum",
    { en: "A handler is resynced at most once a second", zh: "任何处理函数每秒至多 resync 一次" },
    async (t) => {
      const { scene, seconds } = starting(t, { resyncPeriod: 60_000, handlers: [1] });
      await scene.sim.advance(3_500);
      t.expect(seconds(), {
        en: "A handler asked for 1 ms. When it was resynced within 3.5 s, in seconds",
        zh: "处理函数要求 1 ms。前 3.5 秒内的 resync 时刻（秒）",
      }).toEqual([[1, 2, 3]]);
      const nearly = starting(t, { resyncPeriod: 60_000, handlers: [700] });
      await nearly.scene.sim.advance(3_500);
      t.expect(nearly.seconds(), {
        en: "A handler asked for 700 ms. That counts as one second, also for the check period. When it was resynced within 3.5 s, in seconds",
        zh: "处理函数要求 700 ms。它按 1 秒算，检查周期也是如此。前 3.5 秒内的 resync 时刻（秒）",
      }).toEqual([[1, 2, 3]]);
      const fast = starting(t, { resyncPeriod: 250, handlers: ["default"] });
      await fast.scene.sim.advance(2_400);
      t.expect(fast.seconds(), {
        en: "The informer's own period is 250 ms, and a handler was added by addEventHandler. When it was resynced within 2.4 s, in seconds",
        zh: "Informer 自身的周期是 250 ms，处理函数由 addEventHandler 加入。前 2.4 秒内的 resync 时刻（秒）",
      }).toEqual([[1, 2]]);
    },
  );

  lab.test(
    "informer.never",
    {
      en: "If the informer has no period of its own, no handler is ever resynced",
      zh: "创建时周期为 0 的 Informer 不做 resync，处理函数要求也没有用",
    },
    async (t) => {
      const { scene, seconds } = starting(t, { handlers: [2_000, "default"] });
      await scene.sim.advance(10_000);
      t.expect(seconds(), {
        en: "resyncPeriod is 0 or missing, and a handler asked for 2 s. Resyncs within 10 s",
        zh: "resyncPeriod 为 0（没有给出），处理函数要求 2 s：10 s 内的 resync",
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
      t.expect(seconds(), {
        en: "The period is 4 s. After half a second, handlers that ask for 1 s, for 7 s and for 0 are added. The first one gets 4 s too, and the informer checks at 4, 8, 12 and 16 s. When each was resynced within 16.5 s, in seconds",
        zh: "周期 4 s。半秒之后加入要求 1 s、7 s 和 0 的处理函数：1 s 按 4 s 算，从加入时计；检查时刻是 4、8、12、16 s。16.5 s 内各自 resync 的时刻（秒）",
      }).toEqual([[4, 8, 12, 16], [8, 12, 16], [8, 16], []]);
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
          en: "Changes were waiting in the queue when resyncs came. For each handler, a call that went back to an older state",
          zh: "resync 到来时队列里还有变化。各处理函数收到的、倒退到旧状态的通知",
        },
      ).toEqual(["none", "none"]);
      t.expect([...(recorders[1]?.pods.values() ?? [])].length, {
        en: "How many pods the handler without resyncs knows in the end",
        zh: "不要求 resync 的处理函数最终知道几个 Pod",
      }).toBe(2);
    },
  );

  lab.test(
    "informer.relist",
    {
      en: "Unchanged objects from a relist only reach the handlers that take part in resyncs",
      zh: "重新 list 得到的未变对象，只通知正在 resync 的",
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
          en: "One handler is resynced every 3 s, and took part in the last resync; the other is never resynced. A list returned web unchanged, and a newer db. What each was called with",
          zh: "一个处理函数每 3 s resync，最近一次轮到它；另一个从不。list 带来未变的 web 和新的 db。它们得到的内容",
        },
      ).toEqual([
        ["update web@101 to web@101", "update db@102 to db@103"],
        ["update db@102 to db@103"],
      ]);
    },
  );
}
