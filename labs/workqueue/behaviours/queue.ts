import { Crew, addTo } from "./crew";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

const plain = (t: Context, options?: ConstructorParameters<typeof Scene>[2]) =>
  new Scene(t, (config) => new t.student.queue.Queue<string>(config), options);

export function queueTests(lab: Builder): void {
  lab.test(
    "queue.fifo",
    { en: "Items come out in the order in which they were added", zh: "元素按加入的先后顺序取出" },
    async (t) => {
      const scene = plain(t);
      scene.add("api", "db", "dns");
      await scene.expectGets(["api", "db", "dns"], {
        en: "After adding api, db and dns: what three calls of get() return",
        zh: "依次加入 api、db、dns，三次 get() 依次返回的元素",
      });
      scene.add("", "ui");
      await scene.expectGets(["", "ui"], {
        en: 'After adding "" and ui: what two calls of get() return. An empty string is an item too',
        zh: '依次加入 "" 和 ui，两次 get() 返回的元素。空字符串也是一个元素',
      });
    },
  );

  lab.test(
    "queue.len",
    { en: "len() counts only the items that are ready", zh: "len() 统计可以取走的元素数" },
    async (t) => {
      const scene = plain(t);
      scene.expectLen(0, { en: "a new queue is empty", zh: "新建的队列是空的" });
      scene.add("api", "db");
      scene.expectLen(2, { en: "two items were added", zh: "加入了两个元素" });
      await scene.expectGets(["api"], { en: "What get() returns", zh: "get() 返回的元素" });
      scene.expectLen(1, {
        en: "after one of them was taken. An item that a worker has does not count",
        zh: "两个中取走了一个；worker 手里的不算",
      });
      scene.add("dns", "log", "ui");
      await scene.gets(1);
      scene.expectLen(3, {
        en: "after five items were added and two were taken",
        zh: "共加入五个元素，取走了两个",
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
        en: "after api was added three times, and db once",
        zh: "加入了 api 和 db，其中 api 加入了三次",
      });
      await scene.expectGets(["api", "db", "waiting"], {
        en: "Three calls of get(). api keeps its place, db comes next, and there is no third item",
        zh: "三次 get()：api 保持原来的位置，接着是 db，没有第三个元素",
      });
    },
  );

  lab.test(
    "queue.blocking-get",
    { en: "get() waits until something is added", zh: "get() 一直等待，直到有元素加入" },
    async (t) => {
      const scene = plain(t);
      const asked = scene.ask();
      await scene.advance(50);
      t.expect(asked.now(), {
        en: "get() on an empty queue, 50 ms later",
        zh: "对空队列调用 get()，50 ms 之后",
      }).toBe("waiting");
      scene.add("api");
      await scene.settle();
      t.expect(asked.now(), {
        en: "The same get(), as soon as api was added",
        zh: "同一个 get()，在加入 api 的那一刻",
      }).toBe("api");
      scene.expectLen(0, {
        en: "after the waiting get() has taken the only item",
        zh: "等待中的 get() 已取走唯一的元素",
      });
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
        en: "Three workers were waiting, then api and db were added at once. Two workers must get one each, and the third keeps waiting",
        zh: "三个 worker 在等待，然后同时加入 api 和 db：两个 worker 各得一个，第三个继续等待",
      }).toEqual(["api", "db", "waiting"]);
      scene.add("dns");
      await scene.settle();
      t.expect(asked.map((get) => get.now()).sort(), {
        en: "Then dns was added, which the third worker must get",
        zh: "随后加入 dns：仍在等待的 worker 拿到了它",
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
        en: "A worker was waiting. api was added, and before that worker could continue, a second one called get(). One of them must get api, and the other waits",
        zh: "一个 worker 在等待；加入 api 之后、它还没来得及继续之前，第二个 worker 调用了 get()：其中一个拿到 api，另一个等待",
      }).toEqual(["api", "waiting"]);
      scene.add("db");
      await scene.settle();
      t.expect(asked.map((get) => get.now()).sort(), {
        en: "Then db was added, which the other worker must get",
        zh: "随后加入 db：另一个 worker 拿到了它",
      }).toEqual(["api", "db"]);
    },
  );

  lab.test(
    "queue.one-worker",
    {
      en: "An item that a worker has is not given to another one",
      zh: "worker 手里的元素不会再交给另一个 worker",
    },
    async (t) => {
      const scene = plain(t);
      scene.add("api");
      await scene.expectGets(["api"], {
        en: "What the first worker gets",
        zh: "第一个 worker 得到的元素",
      });
      scene.add("api");
      scene.expectLen(0, {
        en: "after api was added while a worker has it. It is not ready until that worker is done",
        zh: "api 正由 worker 处理时再次加入；在那个 worker 调用 done 之前，它还不能取走",
      });
      await scene.expectGets(["waiting"], {
        en: "get() of a second worker, while the first one still has api",
        zh: "api 还在第一个 worker 手里时，第二个 worker 的 get()",
      });
    },
  );

  lab.test(
    "queue.readd",
    {
      en: "If an item is added while a worker has it, done() queues it once more",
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
      t.expect(second.now(), {
        en: "api was added again while a worker had it, and a second worker is waiting in get(). What that get() returns after done(api)",
        zh: "api 正由一个 worker 处理时再次加入，第二个 worker 在 get() 中等待。第一个 worker 调用 done(api) 之后，这个 get() 的结果",
      }).toBe("api");
      scene.done("api");
      await scene.expectGets(["waiting"], {
        en: "api was added twice while a worker had it. That must lead to one more run, not two. Another get()",
        zh: "处理期间 api 被加入两次：只应再处理一次，而不是两次。再调用一次 get()",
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
        en: "While a worker had api, api, db and dns were added; then came done(api). The next three calls of get()",
        zh: "api 正在处理时加入 api、db、dns，然后 done(api)。接下来三次 get()",
      });
    },
  );

  lab.test(
    "queue.done-is-clean",
    {
      en: "After done() an item is gone, and can be added again",
      zh: "done() 之后元素彻底离开，并且可以重新加入",
    },
    async (t) => {
      const scene = plain(t);
      scene.add("api");
      await scene.gets(1);
      scene.done("api");
      scene.expectLen(0, {
        en: "after done(api). api was not added again, so nothing may be queued",
        zh: "api 没有再次加入，done(api) 不应让它排队",
      });
      scene.add("api");
      scene.expectLen(1, { en: "after api was added again", zh: "done 之后又加入了 api" });
      await scene.expectGets(["api"], { en: "What get() returns", zh: "get() 返回的元素" });
    },
  );

  lab.test(
    "queue.crew",
    {
      en: "With many workers, no item is ever with two of them, and no change is lost",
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
          en: "The number of runs. It must not exceed the number of adds",
          zh: "处理的总次数，不应超过加入的次数",
        }).toBeLessThanOrEqual(adds);
        scene.expectLen(0, {
          en: "when all work is done. Nothing may be left in the queue",
          zh: "所有元素都已处理完，队列里不应有剩余",
        });
      }),
  );

  lab.test(
    "queue.metrics",
    {
      en: "The metrics count the adds, and the items that need work",
      zh: "指标：加入了多少，还有多少待处理",
    },
    async (t) => {
      const scene = plain(t, { measured: true });
      const expectMetrics = (expected: { adds: number; depth: number }, en: string, zh: string) =>
        t
          .expect(
            { adds: scene.metrics.adds, depth: scene.metrics.depth },
            { en: `Metrics: ${en}`, zh: `指标：${zh}` },
          )
          .toEqual(expected);

      scene.add("api", "api", "db");
      expectMetrics(
        { adds: 2, depth: 2 },
        "after api and db were added. A second add of api must not count",
        "加入了 api 和 db；api 的第二次加入没有改变什么",
      );
      await scene.gets(1);
      expectMetrics({ adds: 2, depth: 1 }, "after a worker took api", "api 已被取走");
      scene.add("api", "api");
      expectMetrics(
        { adds: 3, depth: 2 },
        "after api became dirty again while a worker has it",
        "api 正在处理时再次变脏",
      );
      scene.done("api");
      expectMetrics(
        { adds: 3, depth: 2 },
        "after done(api) has queued api. That was already counted when api was added",
        "done(api) 让 api 排队；它在加入时已经计数",
      );
      t.expect(scene.metrics.workDuration.length, {
        en: "How often metrics.done() was called for api. It must also be called when done(api) queues api again",
        zh: "对 api 调用 metrics.done() 的次数。done(api) 让 api 重新排队时，也要调用它",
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
        en: "The wait that the metrics recorded. api waited 250 ms",
        zh: "api 排队 250 ms。记录到的排队时间",
      }).toEqual([0.25]);
      await scene.advance(1200);
      t.expect(scene.metrics.longestRunningProcessor, {
        en: "The age of the longest work in progress, 1.2 s after get(api). It is updated every 500 ms",
        zh: "get(api) 之后 1.2 s，每 500 ms 刷新一次：处理得最久的元素已经处理了多久",
      }).toBe(1);
      scene.done("api");
      t.expect(scene.metrics.workDuration, {
        en: "The duration that the metrics recorded. The work took 1.2 s",
        zh: "处理用了 1.2 s。记录到的处理时间",
      }).toEqual([1.2]);
      await scene.advance(500);
      scene.add("db");
      await scene.gets(1);
      scene.act("shutDown()", (queue) => queue.shutDown());
      await scene.advance(1000);
      t.expect(scene.metrics.longestRunningProcessor, {
        en: "The age of the longest work in progress, 1 s after shutDown(), while a worker has db. It was 0 before the shutdown, and must not be updated after it (metrics.stop())",
        zh: "worker 取走 db，随后调用了 shutDown()；1 s 之后。此前它是 0，关闭之后不再刷新（metrics.stop()）",
      }).toBe(0);
    },
  );
}
