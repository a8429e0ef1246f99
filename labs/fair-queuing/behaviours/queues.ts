import { countedClock } from "@/lib/sim";
import { frozen } from "@/labs/world/testing/given";
import { DirectQueues, hashFor } from "./direct";
import { QueueScene } from "./queue-scene";
import type { Builder } from "./student";

export function queueTests(lab: Builder): void {
  lab.test(
    "queues.free",
    { en: "A request starts immediately if a seat is free", zh: "有空席位，请求立即开始" },
    async (t) => {
      const scene = new QueueScene(t, { seats: 2 });
      await scene.send("alice");
      t.expect(scene.states(), {
        en: "There are two free seats, so a new request should start immediately",
        zh: "有两个空闲席位，新请求应立即开始",
      }).toEqual(["executing"]);
      await scene.advance(10);
      t.expect(scene.states(), {
        en: 'When the request finishes, handle() should resolve to "executed"',
        zh: '请求结束后，handle() 应返回 "executed"',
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
      t.expect(
        { "at 0 ms": first, "at 10 ms": scene.states() },
        {
          en: "Four 10 ms requests share two seats. Two should start immediately, and the other two when those finish",
          zh: "四个各需 10 ms 的请求共用两个席位。两个应立即开始，另两个应在它们结束后开始",
        },
      ).toEqual({
        "at 0 ms": ["executing", "executing", "waiting", "waiting"],
        "at 10 ms": ["executed", "executed", "executing", "executing"],
      });
    },
  );

  lab.test(
    "queues.failure",
    {
      en: "A failed request releases its seat, and its error propagates",
      zh: "失败的请求也要归还席位，错误继续向外抛",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 1 });
      await scene.send("alice", 1, { fails: true });
      await scene.send("alice");
      await scene.advance(20);
      t.expect(scene.states(), {
        en: "The request in the only seat throws after 10 ms. handle should reject with that error, and the waiting request should then run",
        zh: "占着唯一席位的请求在 10 ms 后抛出异常。handle 应抛出该异常，等待中的请求随后应执行",
      }).toEqual(["Error: the handler fails", "executed"]);
    },
  );

  lab.test(
    "queues.full",
    {
      en: "A full queue rejects requests without affecting other queues",
      zh: "队列满了就拒绝；其他队列照常接收",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 1, queueLengthLimit: 2 });
      await scene.send("elephant", 4);
      await scene.send("mouse");
      t.expect(
        { elephant: scene.states("elephant"), mouse: scene.states("mouse") },
        {
          en: "There is one seat, and each queue holds two requests. The elephant's fourth request should be rejected, but the mouse should still get into its own queue",
          zh: "只有一个席位，每个队列最多排两个请求。大象的第四个请求应被拒绝，但小鼠仍应能进入自己的队列",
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
      en: "A request joins the queue in its hand with the least waiting work",
      zh: "请求进入可用队列中积压最少的那个",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 1, handSize: 3, queueLengthLimit: 2 });
      await scene.send("elephant", 8);
      t.expect(scene.states(), {
        en: "There is one seat, and the elephant has three queues that hold two requests each. Of its eight requests, one should run, six should wait, and one should be rejected",
        zh: "只有一个席位，大象有三个队列，每个最多排两个请求。它的八个请求中，应有一个执行、六个等待、一个被拒绝",
      }).toEqual(["executing", ...Array.from({ length: 6 }, () => "waiting"), "queue-full"]);
    },
  );

  lab.test(
    "queues.time-out",
    {
      en: "A request that waits too long is rejected and never starts",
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
      t.expect(
        { "at 99 ms": before, "at 200 ms": scene.states() },
        {
          en: "The only seat is taken for 150 ms, and waitLimit is 100 ms. The second request should time out, and a later third request should get the seat",
          zh: "唯一的席位被占用 150 ms，waitLimit 为 100 ms。第二个请求应超时，之后到达的第三个请求应得到席位",
        },
      ).toEqual({
        "at 99 ms": ["executing", "waiting"],
        "at 200 ms": ["executed", "time-out", "executing"],
      });
    },
  );

  lab.test(
    "queues.timer",
    {
      en: "A request's timer is stopped when it starts",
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
      for (let i = 0; i < 3; i++) {
        await queueSet.handle(
          frozen({ flow: "alice", hash: 0n, work, waitLimit: 15_000 }),
          async () => {},
        );
      }
      t.expect(timers.running, {
        en: "Three requests have finished, so their timers should be stopped. A running timer keeps its request in memory for 15 s. Timers still running",
        zh: "三个请求都已执行完，应停止它们的定时器，否则每个请求都会在内存里多留 15 秒。仍在运行的定时器个数",
      }).toBe(0);
    },
  );

  lab.test(
    "queues.none",
    {
      en: "A level without queues rejects a request if no seat is free",
      zh: "没有队列的级别，没有空席位就立即拒绝",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 1, queues: 0, handSize: 0, queueLengthLimit: 0 });
      await scene.send("alice", 2);
      await scene.advance(10);
      await scene.send("alice");
      await scene.advance(10);
      t.expect(scene.states(), {
        en: "There is one seat and no queue. The second of two simultaneous requests should be rejected, and a later third request should run",
        zh: "只有一个席位，没有队列。同时到达的两个请求中，第二个应被拒绝；之后到达的第三个应执行",
      }).toEqual(["executed", "concurrency-limit", "executed"]);
    },
  );

  lab.test(
    "queues.limit",
    {
      en: "Raising the limit starts waiting requests, and lowering it interrupts none",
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
      t.expect(
        {
          "after raising the limit to 3": more,
          "after lowering it to 1": fewer,
          "after the first three finish": later,
        },
        {
          en: "Six requests share one seat. Raising the limit should start more of them immediately. Lowering it should take effect only as they finish. Running requests",
          zh: "六个请求共用一个席位。提高上限后应立即开始更多请求；降低上限则要等请求结束才生效。正在执行的请求数",
        },
      ).toEqual({
        "after raising the limit to 3": 3,
        "after lowering it to 1": 3,
        "after the first three finish": 1,
      });
    },
  );

  lab.test(
    "queues.oldest-first",
    {
      en: "The oldest request goes first, and a timeout removes only the request that timed out",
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
        en: "Request a holds the only seat for 100 ms. Requests b, c and d fill the queue, with wait limits of 30 ms for c and 115 ms for d. Requests e and f arrive at 40 ms, when there is room for only one. The others take 10 ms each, and should run in arrival order",
        zh: "请求 a 占用唯一的席位 100 ms。b、c、d 排满了队列，c 最多等 30 ms，d 最多等 115 ms。e 和 f 在 40 ms 到达，此时只有一个空位。其余请求各需 10 ms，应按到达顺序执行",
      }).toEqual([
        "0 ms: a",
        "30 ms: c time-out",
        "40 ms: f queue-full",
        "100 ms: b",
        "110 ms: d",
        "120 ms: e",
      ]);
      t.expect(level.timers.running, {
        en: "No timer should be running after every request has finished or been rejected",
        zh: "所有请求都已结束或被拒绝之后，不应还有定时器在运行",
      }).toBe(0);
    },
  );

  lab.test(
    "queues.no-room-needed",
    {
      en: "A request that finds a free seat needs no space in a queue",
      zh: "有空闲席位的请求不需要队列里的位置",
    },
    async (t) => {
      const level = new DirectQueues(t, 2, { queueLengthLimit: 0 });
      for (const flow of ["a", "b", "c"]) await level.send(flow);
      t.expect(level.events, {
        en: "There are two seats, and queueLengthLimit is 0. Requests a and b should start, and c should be rejected",
        zh: "有两个席位，queueLengthLimit 为 0。a 和 b 应开始执行，c 应被拒绝",
      }).toEqual(["0 ms: a", "0 ms: b", "0 ms: c queue-full"]);
    },
  );

  lab.test(
    "queues.balanced",
    {
      en: "A flow spreads its requests across its own queues and uses no others",
      zh: "一个流把请求分散到自己的队列，不使用其他队列",
    },
    async (t) => {
      const level = new DirectQueues(t, 1, { queues: 3, handSize: 2, queueLengthLimit: 2 });
      await level.send("a", { hash: hashFor(t, 3, 0, 1) }, 3);
      await level.send("b", { hash: hashFor(t, 3, 1, 2) }, 4);
      t.expect(level.events, {
        en: "There is one seat, and each queue holds two requests. Flow a runs one request and should put one in each of queues 0 and 1. Flow b uses queues 1 and 2, so only its fourth request should be rejected",
        zh: "只有一个席位，每个队列最多排两个请求。流 a 有一个请求在执行，另两个应分别排在队列 0 和 1。流 b 使用队列 1 和 2，所以只有它的第四个请求应被拒绝",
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
          en: `There is one seat, and config.queues is ${queues}. Request a throws immediately and request b fails after 10 ms, and each should release its seat. The limit is then raised to 2, so two of the three requests named c should start`,
          zh: `只有一个席位，config.queues 为 ${queues}。a 立即抛出异常，b 在 10 ms 后失败，两者都应释放席位。随后上限提高到 2，c 的三个请求中应有两个开始`,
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
