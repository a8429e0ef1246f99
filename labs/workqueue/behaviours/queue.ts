import { Crew, addTo } from "./crew";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

export const plain = (t: Context, options?: ConstructorParameters<typeof Scene>[2]) =>
  new Scene(t, (config) => new t.student.queue.Queue<string>(config), options);

export function twoSetsTests(lab: Builder): void {
  lab.test(
    "queue.fifo",
    { en: "Items come out in the order in which they were added", zh: "元素按加入的先后顺序取出" },
    async (t) => {
      const scene = plain(t);
      scene.add("api", "db", "dns");
      await scene.expectGets(["api", "db", "dns"], {
        en: '"api", "db" and "dns" were added, so get() should return them in that order',
        zh: "依次加入了 api、db、dns，get() 应按这个顺序返回",
      });
      scene.add("", "ui");
      await scene.expectGets(["", "ui"], {
        en: 'An empty string and "ui" were added. The empty string is an item too, so get() should return both',
        zh: '依次加入了 "" 和 ui。空字符串也是元素，get() 应依次返回两者',
      });
      scene.add("constructor", "7");
      await scene.expectGets(["constructor", "7"], {
        en: '"constructor" and "7" were added. Any string is an item, so get() should return both, in that order',
        zh: '依次加入了 "constructor" 和 "7"。任何字符串都是元素，get() 应按这个顺序返回两者',
      });
      scene.add("log");
      t.expect(await scene.sim.drive(() => scene.queue.get()), {
        en: '"log" was added. get() should return it together with shutdown: false',
        zh: "加入了 log。get() 应返回它，并带上 shutdown: false",
      }).toEqual({ item: "log", shutdown: false });
    },
  );

  lab.test(
    "queue.len",
    { en: "len() counts only the items that are ready", zh: "len() 统计可以取走的元素数" },
    async (t) => {
      const scene = plain(t);
      scene.expectLen(0, { en: "for a new queue", zh: "队列刚创建时" });
      scene.add("api", "db");
      scene.expectLen(2, { en: "after two items were added", zh: "加入两个元素之后" });
      await scene.expectGets(["api"], {
        en: "get() should return the oldest item",
        zh: "get() 应返回最早加入的元素",
      });
      scene.expectLen(1, {
        en: "after one of two items was taken (an item being processed does not count)",
        zh: "两个元素取走一个之后（处理中的不算）",
      });
      scene.add("dns", "log", "ui");
      await scene.gets(1);
      scene.expectLen(3, {
        en: "after five items were added and two were taken",
        zh: "加入五个元素、取走两个之后",
      });
    },
  );

  lab.test(
    "queue.dedup",
    {
      en: "An item that is added again before it is taken is queued only once",
      zh: "被取走之前重复加入的元素只排一次队",
    },
    async (t) => {
      const scene = plain(t);
      scene.add("api", "db", "api", "api");
      scene.expectLen(2, {
        en: 'after "api" was added three times, and "db" once',
        zh: "加入 api 三次、db 一次之后",
      });
      scene.add("dns");
      await scene.expectGets(["api", "db", "dns"], {
        en: '"api" was added three times, "db" once, and then "dns". get() should return each of them once',
        zh: "api 加入了三次，db 一次，随后又加入了 dns。get() 应把它们各返回一次",
      });
    },
  );

  lab.test(
    "queue.one-worker",
    {
      en: "An item that is being processed is not given to another worker",
      zh: "处理中的元素不会再交给另一个 worker",
    },
    async (t) => {
      const scene = plain(t);
      scene.add("api");
      await scene.expectGets(["api"], {
        en: 'The first worker should get "api"',
        zh: "第一个 worker 应得到 api",
      });
      scene.add("api");
      scene.expectLen(0, {
        en: 'after "api" was added while being processed (it is not ready until done)',
        zh: "api 在处理期间再次加入之后（done 之前不应排队）",
      });
      scene.add("db");
      await scene.expectGets(["db"], {
        en: 'The first worker is still processing "api" when "db" is added. A second worker should get "db"',
        zh: "第一个 worker 还在处理 api，这时加入了 db。第二个 worker 应得到 db",
      });
    },
  );

  lab.test(
    "queue.readd-order",
    {
      en: "An item that was added again goes to the end of the queue",
      zh: "再次加入的元素在 done() 时排到队尾",
    },
    async (t) => {
      const scene = plain(t);
      scene.add("api");
      await scene.gets(1);
      scene.add("api", "db", "dns");
      scene.done("api");
      await scene.expectGets(["db", "dns", "api"], {
        en: '"api", "db" and "dns" were added while "api" was being processed. done(api) should put "api" behind the others. Next three items',
        zh: "处理 api 期间加入了 api、db、dns。done(api) 应把 api 排到最后。接下来的三个元素",
      });

      scene.add("dns", "db", "db");
      scene.done("db", "dns", "api");
      scene.expectLen(2, {
        en: 'after three workers finished "db", "dns" and "api". While they worked, "dns" was added once, "db" twice, and "api" not at all',
        zh: "三个 worker 处理完 db、dns 和 api 之后（处理期间 dns 加入了一次，db 两次，api 没有加入）",
      });
      await scene.expectGets(["db", "dns"], {
        en: '"dns" and "db" were added while workers had them. done(db) came before done(dns), so get() should return them in that order',
        zh: "dns 和 db 在处理期间再次加入。done(db) 先于 done(dns)，get() 应按这个顺序返回",
      });
    },
  );

  lab.test(
    "queue.done-is-clean",
    {
      en: "After done() an item has left the queue, and can be added again",
      zh: "done() 之后元素不再留在队列中，并且可以重新加入",
    },
    async (t) => {
      const scene = plain(t);
      scene.add("api");
      await scene.gets(1);
      scene.done("api");
      scene.expectLen(0, {
        en: "after done(api) (the item was not added again, so it should not be requeued)",
        zh: "done(api) 之后（api 没有再次加入，不应排队）",
      });
      scene.add("api");
      scene.expectLen(1, { en: 'after "api" was added again', zh: "处理完 api 又重新加入它之后" });
      await scene.expectGets(["api"], {
        en: "get() should return the oldest item",
        zh: "get() 应返回最早加入的元素",
      });
    },
  );

  lab.test(
    "queue.long",
    {
      en: "A long queue keeps its order while it grows and shrinks",
      zh: "很长的队列在增长和缩短时保持顺序",
    },
    async (t) => {
      const sim = t.sim();
      const queue = new t.student.queue.Queue<string>({ clock: sim.clock });
      let added = 0;
      let taken = 0;
      for (const [adds, gets] of [
        [12, 7],
        [260, 140],
        [3, 128],
      ] as const) {
        for (let i = 0; i < adds; i++) queue.add(`item-${added++}`);
        t.expect(queue.len(), {
          en: `${added} different items were added, and ${taken} were taken. len() should count the rest`,
          zh: `加入了 ${added} 个不同的元素，取走了 ${taken} 个。len() 应是剩下的数量`,
        }).toBe(added - taken);
        await sim.drive(async () => {
          for (const end = taken + gets; taken < end; taken++) {
            const { item } = await queue.get();
            if (item === `item-${taken}`) continue;
            t.fail(
              {
                en: `${added} items were added in order, and ${taken} were taken. get() should return the oldest one that is left`,
                zh: `按顺序加入了 ${added} 个元素，取走了 ${taken} 个。get() 应返回剩下的元素中最早的一个`,
              },
              { expected: `item-${taken}`, actual: item },
            );
          }
        });
      }
    },
  );
}

export function waitingTests(lab: Builder): void {
  lab.test(
    "queue.blocking-get",
    { en: "get() waits until something is added", zh: "get() 一直等待，直到有元素加入" },
    async (t) => {
      const scene = plain(t);
      const asked = scene.ask();
      await scene.advance(50);
      t.expect(asked.now(), {
        en: "get() on an empty queue should still be waiting after 50 ms",
        zh: "队列为空时，get() 在 50 ms 后应仍在等待",
      }).toBe("waiting");
      scene.add("api");
      await scene.settle();
      t.expect(asked.now(), {
        en: 'A waiting get() should return "api" as soon as it is added',
        zh: "一加入 api，等待中的 get() 就应返回它",
      }).toBe("api");
      scene.expectLen(0, {
        en: "after the waiting get() has taken the only item",
        zh: "等待中的 get() 取走唯一的元素之后",
      });

      const next = scene.ask();
      await scene.settle();
      scene.add("");
      await scene.settle();
      t.expect(next.now(), {
        en: "The empty string is an item too, so a waiting get() should return it as soon as it is added",
        zh: "空字符串也是元素，一加入它，等待中的 get() 就应返回它",
      }).toBe("");
    },
  );

  lab.test(
    "queue.wakes-each",
    {
      en: "Each waiting worker gets its own item",
      zh: "每个等待中的 worker 被唤醒后各得一个元素",
    },
    async (t) => {
      const scene = plain(t);
      const asked = [scene.ask(), scene.ask(), scene.ask()];
      await scene.settle();
      scene.add("api", "db");
      await scene.settle();
      t.expect(asked.map((get) => get.now()).sort(), {
        en: 'Three workers were waiting when "api" and "db" were added. Two should get one item each, and the third should keep waiting',
        zh: "三个 worker 在等待时加入了 api 和 db。其中两个应各得一个，第三个应继续等待",
      }).toEqual(["api", "db", "waiting"]);
      scene.add("dns");
      await scene.settle();
      t.expect(asked.map((get) => get.now()).sort(), {
        en: 'Then "dns" was added, and the third worker should get it',
        zh: "随后加入的 dns 应由第三个 worker 得到",
      }).toEqual(["api", "db", "dns"]);
    },
  );

  lab.test(
    "queue.looks-again",
    {
      en: "A worker that is woken but finds nothing keeps waiting",
      zh: "worker 被唤醒后发现没有元素，就继续等待",
    },
    async (t) => {
      const scene = plain(t);
      const asked = [scene.ask()];
      await scene.settle();
      scene.add("api");
      asked.push(scene.ask());
      await scene.settle();
      t.expect(asked.map((get) => get.now()).sort(), {
        en: '"api" was added while one worker waited, and a second worker called get() before the first resumed. One should get "api", and the other should wait',
        zh: "一个 worker 等待时加入了 api，它还没恢复运行，第二个 worker 就调用了 get()。其中一个应得到 api，另一个应等待",
      }).toEqual(["api", "waiting"]);
      scene.add("db");
      await scene.settle();
      t.expect(asked.map((get) => get.now()).sort(), {
        en: 'Then "db" was added, and the other worker should get it',
        zh: "随后加入的 db 应由另一个 worker 得到",
      }).toEqual(["api", "db"]);
    },
  );

  lab.test(
    "queue.readd",
    {
      en: "An item that is added while being processed is requeued once by done()",
      zh: "处理期间再次加入的元素，在 done() 时重新排队一次",
    },
    async (t) => {
      const scene = plain(t);
      scene.add("api");
      await scene.gets(1);
      scene.add("api", "api");
      const second = scene.ask();
      scene.done("api");
      await scene.settle();
      const isQueued = scene.queue.len() > 0;
      t.expect(
        second.now(),
        isQueued
          ? {
              en: 'done(api) put "api" back into the queue while a worker was waiting in get(). It should also wake that worker',
              zh: "done(api) 让 api 重新排队时，有一个 worker 正在 get() 里等待。done 还应唤醒它",
            }
          : {
              en: '"api" was added again while being processed. done(api) should queue it again, so that a waiting worker gets it',
              zh: "api 在处理期间再次加入。done(api) 应让它重新排队，等待中的 worker 才能取到它",
            },
      ).toBe("api");
      scene.done("api");
      await scene.expectGets(["waiting"], {
        en: '"api" was added twice while being processed, so it should be processed only once more. A further get() should wait',
        zh: "api 在处理期间加入了两次，只应再处理一次。再调用 get() 应当等待",
      });
    },
  );

  lab.test(
    "queue.crew",
    {
      en: "With many workers, no two process the same item at once, and no change is lost",
      zh: "多个 worker：同一元素绝不由两个 worker 同时处理，变化也不会丢失",
    },
    (t) =>
      t.seeds(3, async (seed) => {
        const scene = plain(t, { seed });
        const crew = new Crew(t, scene, {
          workers: 4,
          work: (_item, { clock, random }) => clock.sleep(random.int(0, 20)),
        });
        const adds = 30;
        scene.sim.spawn("handlers", async ({ clock, random, log }) => {
          for (let i = 0; i < adds; i++) {
            await clock.sleep(random.int(0, 6));
            const item = random.pick(["api", "db", "dns", "log", "ui"]);
            log.info(`add("${item}")`);
            addTo(scene.queue, crew, item);
          }
        });
        await crew.run();
        crew.expectNothingLost();
        t.expect(crew.jobs.length, {
          en: "Items should not be processed more often than they were added. Number of times an item was processed",
          zh: "处理的总次数，不应超过加入的次数",
        }).toBeLessThanOrEqual(adds);
        scene.expectLen(0, {
          en: "after all work is done",
          zh: "所有元素处理完之后",
        });
      }),
  );
}

export function metricsTests(lab: Builder): void {
  lab.test(
    "queue.metrics",
    {
      en: "The metrics count adds and queue depth",
      zh: "指标：统计加入次数和队列深度",
    },
    async (t) => {
      const scene = plain(t, { measured: true });
      const expectMetrics = (expected: { adds: number; depth: number }, en: string, zh: string) =>
        t
          .expect(
            { adds: scene.metrics.adds, depth: scene.metrics.depth },
            { en: `The metrics are wrong ${en}`, zh: `${zh}，指标有误` },
          )
          .toEqual(expected);

      scene.add("api", "api", "db");
      expectMetrics(
        { adds: 2, depth: 2 },
        "after api and db were added (a second add of api should not count)",
        "加入 api 和 db 之后（重复加入 api 不应计数）",
      );
      await scene.gets(1);
      expectMetrics({ adds: 2, depth: 1 }, "after a worker took api", "api 被取走之后");
      scene.add("api", "api");
      expectMetrics(
        { adds: 3, depth: 2 },
        "after api became dirty again while being processed",
        "api 在处理期间再次变脏之后",
      );
      scene.done("api");
      expectMetrics(
        { adds: 3, depth: 2 },
        "after done(api) requeued api, which was already counted when it was added",
        "done(api) 让 api 重新排队之后（它在加入时已经计数）",
      );
      t.expect(scene.metrics.workDuration.length, {
        en: 'done(api) should call metrics.done() even when it requeues "api". Number of calls',
        zh: "即使 api 重新排队，done(api) 也应调用 metrics.done()。调用的次数",
      }).toBe(1);
      await scene.gets(3);
      scene.add("dns");
      await scene.settle();
      expectMetrics(
        { adds: 4, depth: 0 },
        "after all items were taken, and dns went to a worker that was already waiting",
        "元素已全部取走，随后加入的 dns 交给了正在等待的 worker",
      );
    },
  );
}

/** The last of its steps is a shutdown. */
export function measuringTests(lab: Builder): void {
  lab.test(
    "queue.metrics-times",
    {
      en: "The metrics measure how long items wait and how long the work takes, in seconds",
      zh: "指标：以秒为单位测量排队和处理的时间",
    },
    async (t) => {
      const scene = plain(t, { measured: true });
      scene.add("api");
      await scene.advance(250);
      await scene.gets(1);
      t.expect(scene.metrics.latency, {
        en: '"api" waited 250 ms in the queue, which the metrics should record in seconds',
        zh: "api 排队了 250 ms，指标应以秒为单位记录",
      }).toEqual([0.25]);
      await scene.advance(1200);
      t.expect(scene.metrics.longestRunningProcessor, {
        en: '"api" has been in progress for 1.2 s. The longest-running metric is updated every 500 ms, so it should show 1 s',
        zh: "api 已处理了 1.2 s。“最长处理时间”指标每 500 ms 刷新一次，应显示 1 s",
      }).toBe(1);
      scene.done("api");
      t.expect(scene.metrics.workDuration, {
        en: "Processing took 1.2 s, which the metrics should record as the work duration",
        zh: "处理用了 1.2 s，指标应记下这个时长",
      }).toEqual([1.2]);
      await scene.advance(500);
      scene.add("db");
      await scene.gets(1);
      scene.act("shutDown()", (queue) => queue.shutDown());
      await scene.advance(1000);
      t.expect(scene.metrics.longestRunningProcessor, {
        en: 'shutDown() should call metrics.stop(), so the longest-running metric should stay at 0 while a worker processes "db"',
        zh: "shutDown() 应调用 metrics.stop()，所以即使 worker 还在处理 db，“最长处理时间”指标也应保持为 0",
      }).toBe(0);
    },
  );
}
