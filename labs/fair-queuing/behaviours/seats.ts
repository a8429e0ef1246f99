import { DirectQueues, hashFor, type Request } from "./direct";
import { QueueScene } from "./queue-scene";
import type { Builder } from "./student";

export function seatTests(lab: Builder): void {
  lab.test(
    "seats.wide",
    {
      en: "A request that needs several seats waits until enough are free",
      zh: "需要多个席位的请求，等到空出这么多才开始",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 4 });
      await scene.send("alice", 1, { takes: 10 });
      await scene.send("alice", 1, { takes: 20 });
      await scene.send("list", 1, { seats: 3 });
      await scene.advance(30);
      t.expect(scene.starts(), {
        en: "Two of four seats are taken, until 10 and 20 ms. A list that needs three seats should start at 10 ms",
        zh: "四个席位中有两个被占用，分别到 10 ms 和 20 ms。需要三个席位的 list 应在 10 ms 开始",
      }).toEqual(["0 ms: alice", "0 ms: alice", "10 ms: list"]);
    },
  );

  lab.test(
    "seats.no-overtaking",
    {
      en: "Small requests do not overtake a multi-seat request that is next in line",
      zh: "多席位的请求在等位时，小请求不能抢走空出的席位",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 2 });
      await scene.send("mouse", 1, { takes: 10 });
      await scene.send("mouse", 1, { takes: 15 });
      await scene.send("list", 1, { seats: 2 });
      await scene.advance(5);
      for (let i = 0; i < 10; i++) {
        await scene.send(`mouse-${i % 5}`, 1, { takes: 10 });
        await scene.advance(5);
      }
      t.expect(scene.starts()[2], {
        en: "Both seats are taken, until 10 and 15 ms, and a list is waiting for both. Small requests keep arriving, but the list should start next",
        zh: "两个席位分别被占用到 10 ms 和 15 ms，一个需要两个席位的 list 在等待。虽然小请求不断到来，下一个开始的仍应是这个 list",
      }).toBe("15 ms: list");
    },
  );

  lab.test(
    "seats.all",
    {
      en: "A request that needs more seats than the level has runs alone",
      zh: "所需席位超过总数的请求，单独执行",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 2 });
      await scene.send("mouse", 1, { takes: 10 });
      await scene.send("list", 1, { seats: 5, takes: 10 });
      await scene.send("list", 1, { takes: 10 });
      await scene.advance(30);
      t.expect(scene.starts(), {
        en: "One of two seats is taken until 10 ms. A list that needs five seats should then run alone for 10 ms, before the small request behind it",
        zh: "两个席位中有一个被占用到 10 ms。需要五个席位的 list 应在那时单独执行 10 ms，之后才轮到它后面的小请求",
      }).toEqual(["0 ms: mouse", "10 ms: list", "20 ms: list"]);
    },
  );

  lab.test(
    "seats.linger",
    {
      en: "Seats stay reserved for work after the response, without delaying the client",
      zh: "响应之后的工作仍占用席位，但客户端不必等它",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 3 });
      await scene.send("write", 1, { takes: 10, finalSeats: 3, lingers: 5 });
      await scene.send("mouse");
      await scene.advance(20);
      const [write, mouse] = scene.play.requests;
      t.expect(
        { "the write is answered": write?.answeredAt, "the mouse starts": mouse?.startedAt },
        {
          en: "A write takes 10 ms, then needs all three seats for 5 ms to notify watchers. It should respond at 10 ms, and the waiting mouse should start at 15 ms",
          zh: "写请求耗时 10 ms，之后还要用全部三个席位 5 ms 来通知 watcher。它应在 10 ms 得到响应，等待中的小鼠应在 15 ms 开始",
        },
      ).toEqual({ "the write is answered": 10, "the mouse starts": 15 });
    },
  );

  lab.test(
    "seats.cost",
    {
      en: "A request's cost is proportional to its seats",
      zh: "占多个席位的请求，按席位数计入份额",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 4, queueLengthLimit: 200 });
      await scene.send("wide", 30, { seats: 4 });
      await scene.send("small", 60);
      await scene.advance(199);
      const used = { wide: scene.count("wide") * 4, small: scene.count("small") };
      t.expect(Math.abs(used.wide - used.small) <= 12 ? "about the same" : used, {
        en: "One flow's requests need all four seats, and another's need one. All take 10 ms. Over 200 ms, both flows should get about the same seat time",
        zh: "一个流的请求需要全部四个席位，另一个流的只需一个，耗时都是 10 ms。200 ms 内，两个流得到的席位时间应大致相同",
      }).toEqual("about the same");
    },
  );

  lab.test(
    "seats.reserved",
    {
      en: "A request holds seatsOf(work) seats until its additional latency has passed",
      zh: "请求从开始到额外延迟结束，一直占用 seatsOf(work) 个席位",
    },
    async (t) => {
      const cases: [first: Request, second: Request, startsAt: number][] = [
        [{ initialSeats: 2 }, { initialSeats: 2 }, 0],
        [{ finalSeats: 3 }, { initialSeats: 2 }, 10],
        [{ initialSeats: 2 }, { finalSeats: 3, additionalLatency: 5 }, 10],
        [{ initialSeats: 4, finalSeats: 1, additionalLatency: 5 }, {}, 15],
        [{ initialSeats: 4, additionalLatency: 1, fails: "rejects" }, { initialSeats: 4 }, 11],
        [{ additionalLatency: 5 }, { initialSeats: 4 }, 15],
        [{ initialSeats: 9 }, { initialSeats: 5 }, 10],
      ];
      for (const [first, second, startsAt] of cases) {
        const level = new DirectQueues(t, 4);
        await level.send("first", first);
        await level.send("second", second);
        await level.advance(30);
        t.expect(level.events.at(-1), {
          en: `There are four seats, and two 10 ms requests in one queue. Their work estimates are ${JSON.stringify(first)} and ${JSON.stringify(second)} (initialSeats defaults to 1). The second started at the wrong time`,
          zh: `共四个席位，同一个队列里有两个耗时 10 ms 的请求，work 分别是 ${JSON.stringify(first)} 和 ${JSON.stringify(second)}（initialSeats 默认为 1）。第二个请求的开始时间不对`,
        }).toBe(`${startsAt} ms: second`);
      }
    },
  );

  lab.test(
    "seats.without-queues",
    {
      en: "A level without queues counts seats in the same way",
      zh: "没有队列的优先级也按同样的方式计算席位",
    },
    async (t) => {
      const level = new DirectQueues(t, 3, { queues: 0, handSize: 0 });
      await level.send("a", { initialSeats: 2, additionalLatency: 10 });
      await level.send("b", { initialSeats: 2 });
      await level.send("c", { initialSeats: 9 });
      await level.advance(15);
      await level.send("d", { finalSeats: 3 });
      await level.advance(10);
      await level.send("e", { initialSeats: 9 });
      t.expect(level.events, {
        en: "There are three seats and no queues. Request a holds two seats until 20 ms, including its additional latency. Requests b (2 seats), c (9 seats) and d (3 seats) arrive before then and should be rejected. Request e (9 seats) arrives at 25 ms and should run",
        zh: "共三个席位，没有队列。算上额外延迟，a 占用两个席位直到 20 ms。在此之前到达的 b（2 个席位）、c（9 个）、d（3 个）都应被拒绝；25 ms 到达的 e（9 个）应执行",
      }).toEqual([
        "0 ms: a",
        "0 ms: b concurrency-limit",
        "0 ms: c concurrency-limit",
        "15 ms: d concurrency-limit",
        "25 ms: e",
      ]);
    },
  );

  lab.test(
    "seats.full-queue",
    {
      en: "A full queue rejects a request only if all seats are taken",
      zh: "只有席位全部被占用时，已满的队列才会拒绝请求",
    },
    async (t) => {
      const level = new DirectQueues(t, 2, { queueLengthLimit: 1 });
      await level.send("a");
      await level.send("list", { initialSeats: 2 });
      await level.send("b");
      await level.send("c");
      await level.advance(10);
      await level.send("d");
      await level.advance(10);
      t.expect(level.events, {
        en: "The queue holds one request. Request a holds one of two seats, and a list request is waiting for both. Requests b and c arrive while a seat is free, so they should be queued anyway. Request d arrives when the list has both seats, and should be rejected",
        zh: "队列最多排一个请求。a 占着两个席位中的一个，一个 list 在等待全部两个。b 和 c 到达时还有空闲席位，所以仍应入队；d 到达时 list 已占满席位，应被拒绝",
      }).toEqual(["0 ms: a", "10 ms: list", "10 ms: d queue-full", "20 ms: b", "20 ms: c"]);
    },
  );

  lab.test(
    "seats.least-work",
    {
      en: "A multi-seat request counts as more waiting work than a small one",
      zh: "计算队列积压时，多席位的请求的权重高于小请求",
    },
    async (t) => {
      const level = new DirectQueues(t, 1, { queues: 2, handSize: 2, queueLengthLimit: 2 });
      await level.send("a");
      await level.send("list", { initialSeats: 5 });
      for (const flow of ["b", "c", "d"]) await level.send(flow);
      t.expect(level.events, {
        en: "The only seat is taken, and each of two queues holds two requests. A list request that needs five seats waits in one queue. The small requests b, c and d should all choose the other queue, even though it is full when d arrives",
        zh: "唯一的席位已被占用，两个队列各能排两个请求，其中一个排着需要五个席位的 list。小请求 b、c、d 都应选择另一个队列，即使 d 到达时它已满",
      }).toEqual(["0 ms: a", "0 ms: d queue-full"]);
    },
  );

  lab.test(
    "seats.final-cost",
    {
      en: "Work after the response counts toward a flow's share",
      zh: "响应之后的工作也计入一个流的份额",
    },
    async (t) => {
      const level = new DirectQueues(t, 4, { queues: 2 });
      await level.send(
        "write",
        { hash: hashFor(t, 2, 0), takes: 20, finalSeats: 4, additionalLatency: 5 },
        18,
      );
      await level.send("list", { hash: hashFor(t, 2, 1), takes: 20, initialSeats: 4 }, 12);
      await level.advance(500);
      const writes = level.started.slice(0, 21).filter((flow) => flow === "write").length;
      t.expect(Math.abs(writes - 14) <= 1 ? "about 14" : writes, {
        en: "A write uses one seat for 20 ms and then four for 5 ms, so it costs 40. A list uses four seats for 20 ms, so it costs 80. About 14 of the first 21 requests started should be writes",
        zh: "写请求先用一个席位 20 ms，再用四个席位 5 ms，代价为 40；list 用四个席位 20 ms，代价为 80。最先开始的 21 个请求里，应约有 14 个是写请求",
      }).toBe("about 14");
    },
  );
}
