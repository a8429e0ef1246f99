import { RecordedRuns } from "./runs";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

export const delaying = (t: Context, options?: ConstructorParameters<typeof Scene>[2]) => {
  const scene = new Scene(
    t,
    (config) => new t.student.delaying.DelayingQueue<string>(config),
    options,
  );
  const addAfter = (item: string, ms: number) =>
    scene.act(`addAfter("${item}", ${ms})`, (queue) => queue.addAfter(item, ms));
  return { scene, addAfter };
};

export function timerTests(lab: Builder): void {
  lab.test(
    "delaying.later",
    {
      en: "addAfter() adds an item after its delay, not before",
      zh: "addAfter() 到期才加入，不会提前",
    },
    async (t) => {
      const { scene, addAfter } = delaying(t);
      addAfter("api", 100);
      scene.expectLen(0, {
        en: "right after addAfter(api, 100)",
        zh: "刚调用 addAfter(api, 100) 之后",
      });
      const asked = scene.ask();
      await scene.advance(99);
      t.expect(asked.now(), {
        en: "99 ms after addAfter(api, 100), get() should still be waiting",
        zh: "addAfter(api, 100) 之后 99 ms，get() 应仍在等待",
      }).toBe("waiting");
      await scene.advance(1);
      t.expect(asked.now(), {
        en: '100 ms after addAfter(api, 100), the waiting get() should return "api"',
        zh: "addAfter(api, 100) 之后 100 ms，等待中的 get() 应返回 api",
      }).toBe("api");
    },
  );

  lab.test(
    "delaying.at-once",
    { en: "A delay of zero or less adds the item immediately", zh: "延迟为零或负数时立即加入" },
    async (t) => {
      const { scene, addAfter } = delaying(t);
      addAfter("api", 0);
      scene.expectLen(1, {
        en: "right after addAfter(api, 0)",
        zh: "刚调用 addAfter(api, 0) 之后",
      });
      addAfter("db", -5);
      scene.expectLen(2, {
        en: "right after addAfter(db, -5)",
        zh: "刚调用 addAfter(db, -5) 之后",
      });
      addAfter("dns", 1);
      scene.expectLen(2, {
        en: 'right after addAfter(dns, 1) (which should not add "dns" yet)',
        zh: "刚调用 addAfter(dns, 1) 之后（dns 还不应加入）",
      });
      const runs = new RecordedRuns(scene);
      await scene.run();
      t.expect(runs.list, {
        en: '"api", "db" and "dns" were delayed by 0, -5 and 1 ms. Each should be delivered exactly once, the first two immediately. Items delivered to the worker, with times',
        zh: "api、db、dns 分别延迟 0、-5、1 ms。每个元素都应恰好被取到一次，前两个立即可取。worker 取到的元素和时刻",
      }).toEqual(["0 ms: api", "0 ms: db", "1 ms: dns"]);
    },
  );

  lab.test(
    "delaying.order",
    {
      en: "Items are added in the order of their due times, not in the order of the calls",
      zh: "元素按到期时间的先后入队，与调用顺序无关",
    },
    async (t) => {
      const { scene, addAfter } = delaying(t);
      const runs = new RecordedRuns(scene);
      addAfter("slow", 1000);
      addAfter("middle", 500);
      addAfter("fast", 250);
      await scene.run();
      t.expect(runs.list, {
        en: '"slow", "middle" and "fast" were delayed by 1000, 500 and 250 ms. Each should be delivered when it is due. Items delivered to the worker, with times',
        zh: "slow、middle、fast 分别延迟 1000、500、250 ms，应各自准时加入。worker 取到的元素和时刻",
      }).toEqual(["250 ms: fast", "500 ms: middle", "1000 ms: slow"]);

      const apart = delaying(t);
      const later = new RecordedRuns(apart.scene);
      apart.addAfter("api", 100);
      await apart.scene.advance(80);
      apart.addAfter("db", 50);
      apart.addAfter("dns", 50);
      await apart.scene.run();
      t.expect(later.list.toSorted(), {
        en: 'At 0 ms, "api" was delayed by 100 ms. At 80 ms, "db" and "dns" were each delayed by 50 ms. Each should be delivered when it is due. Items delivered to the worker, with times',
        zh: "0 ms 时把 api 延迟 100 ms，80 ms 时把 db 和 dns 各延迟 50 ms。它们应各自准时加入。worker 取到的元素和时刻",
      }).toEqual(["100 ms: api", "130 ms: db", "130 ms: dns"]);
    },
  );

  lab.test(
    "delaying.again",
    {
      en: "After an item has been added, it can be delayed again",
      zh: "元素加入之后，可以重新延迟",
    },
    async (t) => {
      const { scene, addAfter } = delaying(t);
      const runs = new RecordedRuns(scene);
      addAfter("api", 50);
      await scene.advance(60);
      addAfter("api", 80);
      await scene.run();
      t.expect(runs.list, {
        en: 'At 0 ms, "api" was delayed by 50 ms. At 60 ms, it was delayed again by 80 ms. The first delay had ended by then, so "api" should be delivered twice. Items delivered to the worker, with times',
        zh: "0 ms 时把 api 延迟 50 ms，60 ms 时再延迟 80 ms。这时前一次已经到期，所以 api 应加入两次。worker 取到的元素和时刻",
      }).toEqual(["50 ms: api", "140 ms: api"]);

      const queued = delaying(t);
      queued.scene.add("api");
      queued.addAfter("api", 50);
      await queued.scene.advance(60);
      const later = new RecordedRuns(queued.scene);
      queued.addAfter("api", 80);
      await queued.scene.run();
      t.expect(later.list, {
        en: 'A delay of "api" ended at 50 ms, while it was still queued. At 60 ms a worker started, and "api" was delayed again by 80 ms. The ended delay should have been forgotten. Items delivered to the worker, with times',
        zh: "api 的延迟在 50 ms 结束，当时它还在队列里。60 ms 时 worker 启动，api 又被延迟了 80 ms。已经结束的延迟不应再留有记录。交给 worker 的元素及时间",
      }).toEqual(["60 ms: api", "140 ms: api"]);
    },
  );

  lab.test(
    "delaying.add-now",
    {
      en: "add() queues a delayed item immediately, without canceling the delayed add",
      zh: "对延迟中的元素调用 add() 会立即入队，且不取消原来的延迟加入",
    },
    async (t) => {
      const { scene, addAfter } = delaying(t);
      const runs = new RecordedRuns(scene);
      addAfter("api", 100);
      await scene.advance(10);
      scene.add("api");
      await scene.run();
      t.expect(runs.list, {
        en: '"api" was delayed by 100 ms, then added directly at 10 ms. It should be delivered both times. Items delivered to the worker, with times',
        zh: "api 先延迟 100 ms，又在 10 ms 时直接加入，两次都应生效。worker 取到的元素和时刻",
      }).toEqual(["10 ms: api", "100 ms: api"]);
      const queued = delaying(t);
      queued.scene.add("api", "db");
      queued.addAfter("api", 100);
      queued.addAfter("db", 10);
      await queued.scene.advance(20);
      const later = new RecordedRuns(queued.scene);
      await queued.scene.run();
      t.expect(later.list, {
        en: '"api" and "db" were queued, and also delayed by 100 and 10 ms. A worker started at 20 ms. "db" was still queued when its delay ended, so it should be delivered only once. Items delivered to the worker, with times',
        zh: "api 和 db 已在排队，又分别延迟 100 ms 和 10 ms。worker 在 20 ms 启动。db 到期时还在队列里，所以只应被取到一次。worker 取到的元素和时刻",
      }).toEqual(["20 ms: api", "20 ms: db", "100 ms: api"]);
    },
  );

  lab.test(
    "delaying.while-working",
    {
      en: "An item that becomes ready while being processed waits for done()",
      zh: "元素到期时如果仍在处理中，要等 done() 之后才入队",
    },
    async (t) => {
      const { scene, addAfter } = delaying(t);
      scene.add("api");
      await scene.gets(1);
      addAfter("api", 100);
      const second = scene.ask();
      await scene.advance(150);
      t.expect(second.now(), {
        en: 'The delay for "api" ended while the first worker was still processing it. A second worker\'s get() should keep waiting',
        zh: "api 到期时，第一个 worker 还在处理它。第二个 worker 的 get() 应继续等待",
      }).toBe("waiting");
      scene.done("api");
      await scene.settle();
      t.expect(second.now(), {
        en: 'After done(api), the second worker\'s get() should return "api"',
        zh: "done(api) 之后，第二个 worker 的 get() 应返回 api",
      }).toBe("api");

      scene.add("api");
      addAfter("api", 50);
      scene.done("api");
      const runs = new RecordedRuns(scene);
      await scene.run();
      t.expect(runs.list, {
        en: 'At 150 ms, "api" was added and also delayed by 50 ms, while a worker had it. The delay is independent of the queue, so "api" should be delivered twice. Items delivered, with times',
        zh: "150 ms 时，处理中的 api 被加入了一次，又被延迟了 50 ms。延迟与队列互不影响，api 应交付两次。交付的元素及时间",
      }).toEqual(["150 ms: api", "200 ms: api"]);
    },
  );

  lab.test(
    "delaying.shutdown",
    { en: "No delayed item is added after a shutdown", zh: "关闭之后不再加入任何元素" },
    async (t) => {
      for (const how of ["shutDown", "shutDownWithDrain"] as const) {
        const { scene, addAfter } = delaying(t);
        addAfter("waiting", 100);
        await scene.advance(10);
        scene.act(`${how}()`, (queue) => void queue[how]());
        addAfter("late", 20);
        addAfter("at once", 0);
        await scene.advance(200);
        scene.expectLen(0, {
          en: `200 ms after ${how}() (no delayed item should have been added)`,
          zh: `${how}() 之后 200 ms（延迟的元素都不应加入）`,
        });
        await scene.expectGets(["shutdown"], {
          en: `After ${how}(), get() should report the shutdown`,
          zh: `${how}() 之后，get() 应返回 shutdown: true`,
        });
      }
      const { scene, addAfter } = delaying(t);
      scene.add("api");
      await scene.gets(1);
      addAfter("db", 10);
      const drain = scene.begin("shutDownWithDrain()", async (queue) => queue.shutDownWithDrain());
      await scene.settle();
      t.expect(drain.now(), {
        en: "A worker is processing \"api\", so DelayingQueue's shutDownWithDrain() should still be waiting. Return the promise from Queue's method",
        zh: "worker 还在处理 api，DelayingQueue 的 shutDownWithDrain() 应仍在等待。要返回 Queue 中同名方法的 Promise",
      }).toBe("waiting");
      await scene.advance(20);
      scene.expectLen(0, {
        en: 'during a drain, after a delay of "db" has ended (no delayed item should have been added)',
        zh: "排空期间，db 的延迟结束之后（不应加入任何延迟的元素）",
      });
    },
  );

  lab.test(
    "delaying.retries",
    {
      en: "The metrics count each addAfter() before the shutdown",
      zh: "指标：统计关闭之前的每次 addAfter()",
    },
    async (t) => {
      const { scene, addAfter } = delaying(t, { measured: true });
      addAfter("api", 100);
      addAfter("api", 50);
      addAfter("db", 0);
      scene.act("shutDown()", (queue) => queue.shutDown());
      addAfter("late", 10);
      t.expect(scene.metrics.retries, {
        en: "addAfter() was called three times before shutDown() and once after it. Only the first three should count as retries",
        zh: "shutDown() 之前调用了三次 addAfter()，之后一次。只有前三次应计为重试",
      }).toBe(3);
    },
  );
}

export function earliestTimeTests(lab: Builder): void {
  lab.test(
    "delaying.keeps-earlier",
    {
      en: "If a waiting item is delayed again, the earlier time wins",
      zh: "等待中的元素再次延迟时，取两个时间中较早的",
    },
    async (t) => {
      const { scene, addAfter } = delaying(t);
      const runs = new RecordedRuns(scene);
      addAfter("first", 50);
      addAfter("first", 300);
      addAfter("second", 300);
      addAfter("second", 50);
      await scene.run();
      t.expect([...runs.list].sort(), {
        en: '"first" was delayed by 50 ms and then by 300 ms, and "second" by 300 ms and then by 50 ms. Each should be delivered once, at 50 ms. Items delivered to the worker, with times',
        zh: "first 先延迟 50 ms 再延迟 300 ms，second 先延迟 300 ms 再延迟 50 ms。两者都应在 50 ms 加入，且只加入一次。worker 取到的元素和时刻",
      }).toEqual(["50 ms: first", "50 ms: second"]);
      const other = delaying(t);
      const later = new RecordedRuns(other.scene);
      other.addAfter("other", 100);
      other.addAfter("late", 300);
      other.addAfter("late", 20);
      await other.scene.run();
      t.expect(later.list, {
        en: '"other" was delayed by 100 ms, and "late" by 300 ms and then by 20 ms. "late" should move to the front (call heap.fix). Items delivered to the worker, with times',
        zh: "other 延迟 100 ms，late 先延迟 300 ms 再延迟 20 ms。late 应排到前面（需要调用 heap.fix）。worker 取到的元素和时刻",
      }).toEqual(["20 ms: late", "100 ms: other"]);
      const apart = delaying(t);
      const once = new RecordedRuns(apart.scene);
      apart.addAfter("api", 100);
      await apart.scene.advance(80);
      apart.addAfter("api", 50);
      await apart.scene.run();
      t.expect(once.list, {
        en: 'At 0 ms, "api" was delayed by 100 ms. At 80 ms, it was delayed again by 50 ms. It should be delivered at 100 ms: compare due times, not durations. Items delivered to the worker, with times',
        zh: "0 ms 时把 api 延迟 100 ms，80 ms 时再延迟 50 ms。它应在 100 ms 加入：要比较的是到期时刻，而不是时长。worker 取到的元素和时刻",
      }).toEqual(["100 ms: api"]);

      const now = delaying(t);
      now.addAfter("api", 100);
      now.addAfter("api", 0);
      now.scene.expectLen(1, {
        en: "right after addAfter(api, 100) and addAfter(api, 0)",
        zh: "刚调用 addAfter(api, 100) 和 addAfter(api, 0) 之后",
      });
    },
  );

  lab.test(
    "delaying.keeps-earliest",
    {
      en: "Of three delays for one item, the earliest time wins",
      zh: "同一个元素延迟三次时，取最早的时间",
    },
    async (t) => {
      const { scene, addAfter } = delaying(t);
      const runs = new RecordedRuns(scene);
      for (const duration of [1_000, 100, 500]) addAfter("api", duration);
      await scene.run();
      t.expect(runs.list, {
        en: '"api" was delayed by 1000 ms, then by 100 ms, and then by 500 ms. It should be delivered once, at 100 ms. Items delivered to the worker, with times',
        zh: "api 先后延迟了 1000 ms、100 ms 和 500 ms。它应在 100 ms 加入，且只加入一次。worker 取到的元素和时刻",
      }).toEqual(["100 ms: api"]);
    },
  );

  lab.test(
    "delaying.exact",
    {
      en: "Due times are exact, even if they are close together or far away",
      zh: "到期时间要准确，无论彼此多接近，或者多遥远",
    },
    async (t) => {
      const { scene, addAfter } = delaying(t);
      const runs = new RecordedRuns(scene);
      addAfter("api", 11);
      addAfter("api", 10);
      addAfter("db", 11);
      addAfter("dns", 3_000_000_000);
      await scene.run();
      t.expect(runs.list, {
        en: '"api" was delayed by 11 ms and then by 10 ms, "db" by 11 ms, and "dns" by about five weeks. Each should be delivered exactly when it is due. Items delivered to the worker, with times',
        zh: "api 先被延迟 11 ms，又被延迟 10 ms；db 延迟 11 ms；dns 延迟约五周。每个元素都应在到期的那一刻交付。交给 worker 的元素及时间",
      }).toEqual(["10 ms: api", "11 ms: db", "3000000000 ms: dns"]);
    },
  );

  lab.test(
    "delaying.many",
    {
      en: "With many delays, every item still becomes ready at the right time",
      zh: "大量延迟：每个元素都准时加入",
    },
    (t) =>
      t.seeds(3, async (seed) => {
        const { scene, addAfter } = delaying(t, { seed });
        const runs = new RecordedRuns(scene);
        const expected: { readonly item: string; readonly at: number }[] = [];
        const waiting = new Map<string, number>();
        const { sim } = scene;
        for (let i = 0; i < 24; i++) {
          await sim.advance(sim.random.int(1, 30));
          for (const [item, at] of waiting) {
            if (at > sim.now) continue;
            expected.push({ item, at });
            waiting.delete(item);
          }
          const item = sim.random.pick(["api", "db", "dns", "log", "ui", "vm"]);
          const ms = sim.random.int(1, 200);
          addAfter(item, ms);
          waiting.set(item, Math.min(waiting.get(item) ?? Infinity, sim.now + ms));
        }
        for (const [item, at] of waiting) expected.push({ item, at });
        await scene.run();
        t.expect([...runs.list].sort(), {
          en: "Six items got 24 random delays. Each item should be delivered exactly when it is due. Items delivered, with times, sorted as text",
          zh: "对六个元素随机延迟了 24 次，每个元素都应准时加入。worker 取到的元素和时刻（按文本排序）",
        }).toEqual(expected.map(({ item, at }) => `${at} ms: ${item}`).sort());
      }),
  );
}
