import { Crew } from "./crew";
import { plain } from "./queue";
import type { Builder } from "./student";

export function shutdownTests(lab: Builder): void {
  lab.test(
    "queue.shutdown-rest",
    {
      en: "After shutDown() workers get the items that are left, then shutdown: true",
      zh: "shutDown() 之后，worker 先取完剩下的元素，再得到 shutdown: true",
    },
    async (t) => {
      const scene = plain(t);
      scene.add("api", "db");
      t.expect(scene.queue.shuttingDown(), {
        en: "shuttingDown() should be false before a shutdown",
        zh: "关闭之前，shuttingDown() 应为 false",
      }).toBe(false);
      scene.act("shutDown()", (queue) => queue.shutDown());
      t.expect(scene.queue.shuttingDown(), {
        en: "shuttingDown() should be true after shutDown()",
        zh: "shutDown() 之后，shuttingDown() 应为 true",
      }).toBe(true);
      await scene.expectGets(["api", "db", "shutdown", "shutdown"], {
        en: '"api" and "db" were queued when shutDown() was called. get() should return both, then report the shutdown. Results of four get() calls',
        zh: "shutDown() 时 api 和 db 还在排队。get() 应先返回两者，再返回 shutdown: true。四次调用的结果",
      });
      scene.act("shutDown()", (queue) => queue.shutDown());
      await scene.expectGets(["shutdown"], {
        en: "After a second shutDown(), get() should still report the shutdown",
        zh: "再次调用 shutDown() 之后，get() 仍应返回 shutdown: true",
      });
    },
  );

  lab.test(
    "queue.shutdown-adds",
    { en: "After shutDown(), add() is ignored", zh: "shutDown() 之后的 add 被忽略" },
    async (t) => {
      const scene = plain(t, { measured: true });
      scene.add("api");
      await scene.gets(1);
      scene.act("shutDown()", (queue) => queue.shutDown());
      scene.add("late", "api");
      scene.expectLen(0, {
        en: "after an add() that followed shutDown()",
        zh: "依次调用 shutDown() 和 add() 之后",
      });
      scene.done("api");
      await scene.expectGets(["shutdown"], {
        en: '"api" was added after shutDown(), while being processed. done(api) should not requeue it. Result of the next get()',
        zh: "shutDown() 之后，处理中的 api 又被加入。done(api) 不应让它排队。下一次 get() 的结果",
      });
      const { adds } = scene.metrics;
      scene.add("late");
      t.expect(scene.metrics.adds - adds, {
        en: "An add() after shutDown() is ignored, so the metrics should not count it",
        zh: "shutDown() 之后的 add() 会被忽略，不应计入指标",
      }).toBe(0);
    },
  );

  lab.test(
    "queue.shutdown-wakes",
    { en: "shutDown() wakes every waiting worker", zh: "shutDown() 唤醒所有等待中的 worker" },
    async (t) => {
      const scene = plain(t);
      const asked = [scene.ask(), scene.ask(), scene.ask()];
      await scene.settle();
      scene.act("shutDown()", (queue) => queue.shutDown());
      await scene.settle();
      t.expect(
        asked.map((get) => get.now()),
        {
          en: "Three workers were waiting in get() when shutDown() was called. All should be told of the shutdown",
          zh: "调用 shutDown() 时，三个 worker 正在 get() 中等待，它们都应得知队列已关闭",
        },
      ).toEqual(["shutdown", "shutdown", "shutdown"]);
    },
  );

  lab.test(
    "queue.shutdown-readded",
    {
      en: "An item that was added again before shutDown() is still processed once more",
      zh: "shutDown() 之前再次加入的元素，仍会再处理一次",
    },
    async (t) => {
      for (const others of [[], ["db"]]) {
        const scene = plain(t);
        scene.add("api");
        await scene.gets(1);
        scene.add("api", ...others);
        scene.act("shutDown()", (queue) => queue.shutDown());
        scene.done("api");
        await scene.expectGets([...others, "api", "shutdown"], {
          en: '"api" was added again while being processed, before shutDown(). After done(api), get() should return it once more, after any queued items, and then report the shutdown',
          zh: "shutDown() 之前，处理中的 api 被再次加入。done(api) 之后，get() 应在已排队的元素之后再返回它一次，然后报告已关闭",
        });
      }
    },
  );
}

export function drainTests(lab: Builder): void {
  lab.test(
    "queue.drain-waits",
    {
      en: "shutDownWithDrain() waits for work in progress",
      zh: "shutDownWithDrain() 等待正在进行的处理",
    },
    async (t) => {
      const scene = plain(t);
      scene.add("api", "db");
      await scene.gets(2);

      const drain = scene.begin("shutDownWithDrain()", (queue) => queue.shutDownWithDrain());
      scene.add("late");
      await scene.settle();
      t.expect(drain.now(), {
        en: 'shutDownWithDrain() should wait while "api" and "db" are being processed',
        zh: "api 和 db 还在处理，shutDownWithDrain() 应当等待",
      }).toBe("waiting");

      scene.done("api");
      await scene.settle();
      t.expect(drain.now(), {
        en: '"api" is done but "db" is not, so shutDownWithDrain() should still be waiting',
        zh: "api 已处理完，db 还没有，shutDownWithDrain() 应仍在等待",
      }).toBe("waiting");

      scene.done("db");
      await scene.settle();
      t.expect(drain.now(), {
        en: '"api" and "db" are both done, so shutDownWithDrain() should have resolved',
        zh: "api 和 db 都已处理完，shutDownWithDrain() 应已完成",
      }).toBe("resolved");
      await scene.expectGets(["shutdown"], {
        en: "A drain also shuts the queue down, so get() should report the shutdown",
        zh: "排空同样会关闭队列，get() 应返回 shutdown: true",
      });

      const twice = plain(t);
      twice.add("api");
      await twice.gets(1);
      const idle = [twice.ask(), twice.ask()];
      await twice.settle();

      const drains = [1, 2].map(() =>
        twice.begin("shutDownWithDrain()", (queue) => queue.shutDownWithDrain()),
      );
      await twice.settle();
      t.expect(
        idle.map((get) => get.now()),
        {
          en: "Two workers were waiting in get() when a drain began. Both should be told of the shutdown",
          zh: "开始排空时，两个 worker 正在 get() 中等待，它们都应得知队列已关闭",
        },
      ).toEqual(["shutdown", "shutdown"]);
      t.expect(twice.queue.shuttingDown(), {
        en: "shuttingDown() should be true during a drain",
        zh: "排空期间，shuttingDown() 应为 true",
      }).toBe(true);

      twice.done("api");
      await twice.settle();
      t.expect(
        drains.map((each) => each.now()),
        {
          en: "shutDownWithDrain() was called twice. Both calls should resolve after done(api)",
          zh: "shutDownWithDrain() 调用了两次，done(api) 之后两次都应完成",
        },
      ).toEqual(["resolved", "resolved"]);

      const draining = plain(t, { measured: true });
      draining.add("api");
      await draining.gets(1);
      draining.begin("shutDownWithDrain()", (queue) => queue.shutDownWithDrain());
      await draining.advance(1000);
      t.expect(draining.metrics.longestRunningProcessor, {
        en: "shutDownWithDrain() should call metrics.stop() as it begins, so the longest-running metric should stay at 0",
        zh: "shutDownWithDrain() 一开始就应调用 metrics.stop()，所以“最长处理时间”指标应保持为 0",
      }).toBe(0);
    },
  );

  lab.test(
    "queue.drain-idle",
    {
      en: "shutDownWithDrain() does not wait if there is nothing to do",
      zh: "没有元素要处理时，shutDownWithDrain() 立即完成",
    },
    async (t) => {
      const scene = plain(t);
      const waiting = scene.ask();
      await scene.settle();
      const drain = scene.begin("shutDownWithDrain()", (queue) => queue.shutDownWithDrain());
      await scene.settle();
      t.expect(drain.now(), {
        en: "Nothing is queued or being processed, so the drain should resolve immediately",
        zh: "没有元素在排队或处理中，排空应立即结束",
      }).toBe("resolved");
      t.expect(waiting.now(), {
        en: "A drain also shuts the queue down, so it should wake the worker that is waiting in get()",
        zh: "排空也会关闭队列，所以应唤醒在 get() 里等待的 worker",
      }).toBe("shutdown");
    },
  );

  lab.test(
    "queue.drain-readded",
    {
      en: "A drain also waits for items that were added again while a worker had them",
      zh: "排空也要等待处理期间再次加入的元素",
    },
    async (t) => {
      const scene = plain(t);
      scene.add("api");
      await scene.gets(1);
      scene.add("api");
      const drain = scene.begin("shutDownWithDrain()", (queue) => queue.shutDownWithDrain());
      await scene.settle();
      scene.done("api");
      await scene.expectGets(["api"], {
        en: '"api" was added again before the drain, so get() should return it after done(api)',
        zh: "api 在排空之前再次加入，done(api) 之后 get() 应返回它",
      });
      t.expect(drain.now(), {
        en: 'shutDownWithDrain() should wait while "api" is processed a second time',
        zh: "api 正在第二次处理，shutDownWithDrain() 应当等待",
      }).toBe("waiting");
      scene.done("api");
      await scene.settle();
      t.expect(drain.now(), {
        en: "shutDownWithDrain() should resolve after the second done(api)",
        zh: "第二次 done(api) 之后，shutDownWithDrain() 应当完成",
      }).toBe("resolved");
    },
  );

  lab.test(
    "queue.drain-queued",
    {
      en: "A drain also waits for an item that a worker takes during it",
      zh: "排空也要等待其间被 worker 取走的元素",
    },
    async (t) => {
      const scene = plain(t);
      scene.add("api", "db");
      await scene.gets(1);
      const drain = scene.begin("shutDownWithDrain()", (queue) => queue.shutDownWithDrain());
      await scene.settle();
      // As a worker does in its loop: one after the other, with nothing in between.
      scene.done("api");
      const next = scene.ask();
      await scene.settle();
      t.expect(
        { get: next.now(), drain: drain.now() },
        {
          en: 'During a drain, a worker finished "api" and immediately took "db" from the queue. The drain should recheck when it wakes, and keep waiting',
          zh: "排空期间，worker 处理完 api，紧接着取走了排队中的 db。排空被唤醒后应重新检查，继续等待",
        },
      ).toEqual({ get: "db", drain: "waiting" });
      scene.done("db");
      await scene.settle();
      t.expect(drain.now(), {
        en: "shutDownWithDrain() should resolve after done(db)",
        zh: "done(db) 之后，shutDownWithDrain() 应当完成",
      }).toBe("resolved");
    },
  );

  lab.test(
    "queue.drain-forced",
    {
      en: "shutDown() ends only the drains that are already waiting",
      zh: "shutDown() 只结束已在等待的排空",
    },
    async (t) => {
      const scene = plain(t);
      scene.add("api");
      await scene.gets(1);
      const drain = scene.begin("shutDownWithDrain()", (queue) => queue.shutDownWithDrain());
      const second = scene.begin("shutDownWithDrain()", (queue) => queue.shutDownWithDrain());
      await scene.settle();
      scene.act("shutDown()", (queue) => queue.shutDown());
      await scene.settle();
      t.expect(drain.now(), {
        en: 'shutDown() was called during a drain, as after a second SIGTERM. The drain should resolve even though "api" is still being processed',
        zh: "排空期间调用了 shutDown()（相当于第二次 SIGTERM）。即使 api 仍在处理，排空也应立即完成",
      }).toBe("resolved");
      t.expect(second.now(), {
        en: "Two drains were waiting when shutDown() was called. The second one should resolve too",
        zh: "调用 shutDown() 时有两个排空在等待，第二个也应结束",
      }).toBe("resolved");

      const later = scene.begin("shutDownWithDrain()", (queue) => queue.shutDownWithDrain());
      await scene.settle();
      t.expect(later.now(), {
        en: 'A new drain began after shutDown(). It should wait as usual, because "api" is still being processed',
        zh: "shutDown() 之后又开始了一次排空。api 仍在处理，它应照常等待",
      }).toBe("waiting");
      scene.done("api");
      await scene.settle();
      t.expect(later.now(), {
        en: "A drain that began after shutDown() should resolve after done(api)",
        zh: "shutDown() 之后开始的排空，应在 done(api) 之后完成",
      }).toBe("resolved");
    },
  );

  lab.test(
    "queue.drain-crew",
    {
      en: "With many workers, a drain loses nothing and every worker exits",
      zh: "多个 worker：排空不丢任何元素，并且所有 worker 都会结束",
    },
    (t) =>
      t.seeds(3, async (seed) => {
        const scene = plain(t, { seed });
        const crew = new Crew(t, scene, {
          workers: 3,
          work: (_item, { clock, random }) => clock.sleep(random.int(1, 20)),
        });
        let asked = -1;
        let drained = -1;
        scene.sim.spawn("handlers", async ({ clock, random, log }) => {
          for (let i = 0; i < 30; i++) {
            await clock.sleep(random.int(0, 4));
            const item = random.pick(["api", "db", "dns", "log"]);
            log.info(`add("${item}")`);
            if (!scene.queue.shuttingDown()) crew.added(item);
            scene.queue.add(item);
          }
        });
        scene.sim.spawn("main", async ({ clock, random, log }) => {
          await clock.sleep(random.int(20, 50));
          log.info("shutDownWithDrain()");
          asked = clock.now();
          await scene.queue.shutDownWithDrain();
          drained = clock.now();
          log.info("drained");
        });
        await crew.run();
        crew.expectNothingLost();
        t.expect(crew.ended.length, {
          en: "All 3 workers should exit after the shutdown. Number that exited",
          zh: "关闭之后，3 个 worker 都应退出。退出的个数",
        }).toBe(3);
        const lastEnd = Math.max(asked, ...crew.jobs.map((job) => job.end ?? Infinity));
        t.expect(drained, {
          en: "shutDownWithDrain() should resolve when the last item is done. Time it resolved, in ms (-1 means never)",
          zh: "shutDownWithDrain() 应在最后一个元素处理完时完成。完成的时刻（ms，-1 表示从未完成）",
        }).toBe(lastEnd);
      }),
  );
}
