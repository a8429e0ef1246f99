import { countedClock } from "@/lib/sim";
import { DirectQueues, hashFor } from "./direct";
import { QueueScene } from "./queue-scene";
import type { Builder } from "./student";

export function queueTests(lab: Builder): void {
  lab.test(
    "queues.free",
    { en: "If there is a free seat, a request starts at once", zh: "有空席位，请求立即开始" },
    async (t) => {
      const scene = new QueueScene(t, { seats: 2 });
      await scene.send("alice");
      t.expect(scene.states(), {
        en: "There are two seats. A request that takes 10 ms, right after it came",
        zh: "共有两个席位。一个需要 10 ms 的请求，刚到达时的状态",
      }).toEqual(["executing"]);
      await scene.advance(10);
      t.expect(scene.states(), {
        en: "What handle() resolves to 10 ms later",
        zh: "10 ms 后 handle() 的结果",
      }).toEqual(["executed"]);
    },
  );

  lab.test(
    "queues.waits",
    {
      en: "If all seats are taken, a request waits until one is free",
      zh: "席位都被占用时，请求等到有空位为止",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 2 });
      await scene.send("alice", 4);
      const first = scene.states();
      await scene.advance(10);
      t.expect([first, scene.states()], {
        en: "There are two seats. The states of four requests that take 10 ms each: at the start, and 10 ms later",
        zh: "共有两个席位。四个各需 10 ms 的请求：刚开始和 10 ms 后的状态",
      }).toEqual([
        ["executing", "executing", "waiting", "waiting"],
        ["executed", "executed", "executing", "executing"],
      ]);
    },
  );

  lab.test(
    "queues.failure",
    {
      en: "A request that fails gives its seat back, and its error is passed on",
      zh: "失败的请求也要归还席位，错误继续向外抛",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 1 });
      await scene.send("alice", 1, { fails: true });
      await scene.send("alice");
      await scene.advance(20);
      t.expect(scene.states(), {
        en: "There is one seat. The first request throws an error after 10 ms, the second one is waiting",
        zh: "只有一个席位。第一个请求 10 ms 后抛出异常，第二个正在等待。两者的结局",
      }).toEqual(["Error: the handler fails", "executed"]);
    },
  );

  lab.test(
    "queues.full",
    {
      en: "A request whose queue is full is rejected; other queues still take requests",
      zh: "队列满了就拒绝；其他队列照常接收",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 1, queueLengthLimit: 2 });
      await scene.send("elephant", 4);
      await scene.send("mouse");
      t.expect(
        { elephant: scene.states("elephant"), mouse: scene.states("mouse") },
        {
          en: "There is one seat, and two requests may wait in each queue. The elephant sends four requests. Then comes a mouse, which has another queue",
          zh: "只有一个席位，每个队列最多等两个请求。大象发来四个请求，然后小鼠发来一个，它用的是另一个队列",
        },
      ).toEqual({
        elephant: ["executing", "waiting", "waiting", "queue-full"],
        mouse: ["waiting"],
      });
    },
  );

  lab.test(
    "queues.shortest",
    {
      en: "A request joins the queue of its hand in which the least work is waiting",
      zh: "请求进入自己那手牌里积压工作最少的队列",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 1, handSize: 3, queueLengthLimit: 2 });
      await scene.send("elephant", 8);
      t.expect(scene.states(), {
        en: "There is one seat. The elephant has three queues, and two requests may wait in each of them. It sends eight requests",
        zh: "只有一个席位。大象有三个队列，每个最多等两个请求。它发来八个请求",
      }).toEqual(["executing", ...Array.from({ length: 6 }, () => "waiting"), "queue-full"]);
    },
  );

  lab.test(
    "queues.time-out",
    {
      en: "A request that has waited too long is rejected, and does not start later",
      zh: "等待过久的请求被拒绝，之后也不再执行",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 1, waitLimit: 100 });
      await scene.send("alice", 1, { takes: 150 });
      await scene.send("alice");
      await scene.advance(99);
      const before = scene.states();
      await scene.advance(101);
      await scene.send("alice");
      t.expect([before, scene.states()], {
        en: "A request may wait for 100 ms. The only seat is taken for 150 ms, and a second request is waiting. The states after 99 ms; and after 200 ms, when a third request has come",
        zh: "请求最多等 100 ms。唯一的席位被占用 150 ms，第二个请求在等待。99 ms 时的状态；以及 200 ms 时又来了第三个请求，此时的状态",
      }).toEqual([
        ["executing", "waiting"],
        ["executed", "time-out", "executing"],
      ]);
    },
  );

  lab.test(
    "queues.timer",
    {
      en: "Once a request has started, no timer is left running",
      zh: "请求开始执行后，不留下定时器",
    },
    async (t) => {
      const sim = t.sim();
      const timers = { running: 0 };
      const queueSet = new t.student.queue_set.QueueSet(
        countedClock(sim.clock, timers),
        { queues: 1, handSize: 1, queueLengthLimit: 50 },
        1,
      );
      const work = { initialSeats: 1, finalSeats: 0, additionalLatency: 0 };
      for (let i = 0; i < 3; i++)
        await queueSet.handle({ flow: "alice", hash: 0n, work, waitLimit: 15_000 }, async () => {});
      t.expect(timers.running, {
        en: "Timers still running after three requests have been carried out. Each would keep its request in memory for 15 s, so stop it",
        zh: "三个请求执行完之后仍在计时的定时器个数。每个都会让它的请求在内存里多留 15 秒：要停掉它",
      }).toBe(0);
    },
  );

  lab.test(
    "queues.none",
    {
      en: "A level without queues rejects what finds no free seat",
      zh: "没有队列的级别，没有空席位就立即拒绝",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 1, queues: 0, handSize: 0, queueLengthLimit: 0 });
      await scene.send("alice", 2);
      await scene.advance(10);
      await scene.send("alice");
      await scene.advance(10);
      t.expect(scene.states(), {
        en: "There is one seat and no queue. Two requests at once, and a third one when the first is done",
        zh: "只有一个席位，没有队列。同时来两个请求，第一个结束后再来第三个",
      }).toEqual(["executed", "concurrency-limit", "executed"]);
    },
  );

  lab.test(
    "queues.limit",
    {
      en: "More seats let waiting requests start; fewer seats interrupt nobody",
      zh: "席位增加，等待的请求立即开始；席位减少，不打断任何请求",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 1 });
      const setLimit = async (limit: number) => {
        scene.sim.note(`setConcurrencyLimit(${limit})`);
        scene.play.queueSet.setConcurrencyLimit(limit);
        await scene.advance(0);
        return scene.states().filter((state) => state === "executing").length;
      };
      await scene.send("alice", 6, { takes: 10 });
      const more = await setLimit(3);
      const fewer = await setLimit(1);
      await scene.advance(10);
      const later = scene.states().filter((state) => state === "executing").length;
      t.expect([more, fewer, later], {
        en: "Six requests and one seat. How many requests are being carried out after setConcurrencyLimit(3), after setConcurrencyLimit(1), and 10 ms later, when the first three are done",
        zh: "六个请求，一个席位。调用 setConcurrencyLimit(3) 之后、setConcurrencyLimit(1) 之后，以及 10 ms 后前三个都结束时，各有几个请求在执行",
      }).toEqual([3, 3, 1]);
    },
  );

  lab.test(
    "queues.oldest-first",
    {
      en: "The oldest request goes first, and one that times out gives up only its own place",
      zh: "最早的请求先执行；超时的请求只让出自己的位置",
    },
    async (t) => {
      const level = new DirectQueues(t, 1, { queueLengthLimit: 3 });
      await level.send("a", { takes: 100, waitLimit: 20 });
      await level.send("b");
      await level.send("c", { waitLimit: 30 });
      await level.send("d", { waitLimit: 115 });
      await level.advance(40);
      await level.send("e");
      await level.send("f");
      await level.advance(100);
      t.expect(level.events, {
        en: "One seat, and one queue for three requests. a takes 100 ms, the others 10 ms. b, c and d wait, c for at most 30 ms and d for at most 115 ms. e and f come at 40 ms. When each starts or is refused",
        zh: "一个席位，一个最多排三个请求的队列。a 执行 100 ms，其余各 10 ms。b、c、d 排队，c 最多等 30 ms，d 最多等 115 ms。e 和 f 在 40 ms 到达。各请求开始或被拒绝的时间",
      }).toEqual([
        "0 ms: a",
        "30 ms: c time-out",
        "40 ms: f queue-full",
        "100 ms: b",
        "110 ms: d",
        "120 ms: e",
      ]);
      t.expect(level.timers.running, {
        en: "Timers still running after all requests have ended or were refused",
        zh: "所有请求都已结束或被拒绝之后，仍在运行的定时器",
      }).toBe(0);
    },
  );

  lab.test(
    "queues.no-room-needed",
    {
      en: "A request that finds a free seat needs no room in a queue",
      zh: "有空闲席位的请求不需要队列里的位置",
    },
    async (t) => {
      const level = new DirectQueues(t, 2, { queueLengthLimit: 0 });
      for (const flow of ["a", "b", "c"]) await level.send(flow);
      t.expect(level.events, {
        en: "There are two seats, and queueLengthLimit is 0. What becomes of a, b and c",
        zh: "有两个席位，queueLengthLimit 为 0。a、b、c 的结果",
      }).toEqual(["0 ms: a", "0 ms: b", "0 ms: c queue-full"]);
    },
  );

  lab.test(
    "queues.balanced",
    {
      en: "A flow spreads its requests over its hand, and uses no other queue",
      zh: "一个流把请求分散到自己手牌里的队列，不使用其他队列",
    },
    async (t) => {
      const level = new DirectQueues(t, 1, { queues: 3, handSize: 2, queueLengthLimit: 2 });
      await level.send("a", { hash: hashFor(t, 3, 0, 1) }, 3);
      await level.send("b", { hash: hashFor(t, 3, 1, 2) }, 4);
      t.expect(level.events, {
        en: "One seat, and three queues for two requests each. a has the queues 0 and 1 and sends three requests, so one waits in each. b has the queues 1 and 2 and sends four. Starts and refusals",
        zh: "一个席位，三个队列，每个最多排两个请求。a 的手牌是队列 0 和 1，它发送三个请求，于是两个队列各排一个。b 的手牌是队列 1 和 2，它发送四个。开始和被拒绝的请求",
      }).toEqual(["0 ms: a", "0 ms: b queue-full"]);
    },
  );

  lab.test(
    "queues.any-failure",
    {
      en: "With or without queues, a failed request frees exactly one seat",
      zh: "无论有没有队列，失败的请求都恰好释放一个席位",
    },
    async (t) => {
      for (const queues of [1, 0]) {
        const level = new DirectQueues(t, 1, { queues, handSize: queues });
        await level.send("a", { fails: "throws" });
        await level.send("b", { fails: "rejects" });
        await level.advance(10);
        level.queueSet.setConcurrencyLimit(2);
        await level.send("c", {}, 3);
        t.expect(level.events.toSorted(), {
          en: `One seat, and config.queues is ${queues}. The execute of a throws at once, and that of b rejects after 10 ms. Then the limit is raised to 2, and c sends three requests. Starts, errors and refusals`,
          zh: `一个席位，config.queues 为 ${queues}。a 的 execute 立即抛出异常，b 的 execute 在 10 ms 后失败。随后限额提高到 2，c 发送三个请求。开始、出错和被拒绝的请求`,
        }).toEqual([
          "0 ms: a",
          "0 ms: a error",
          "0 ms: b",
          "10 ms: b error",
          "10 ms: c",
          "10 ms: c",
          ...(queues === 0 ? ["10 ms: c concurrency-limit"] : []),
        ]);
      }
    },
  );
}
