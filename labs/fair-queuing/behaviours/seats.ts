import { DirectQueues, hashFor, type Request } from "./direct";
import { QueueScene } from "./queue-scene";
import type { Builder } from "./student";

export function seatTests(lab: Builder): void {
  lab.test(
    "seats.wide",
    {
      en: "A request that needs several seats waits until so many are free",
      zh: "需要多个席位的请求，等到空出这么多才开始",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 4 });
      await scene.send("alice", 1, { takes: 10 });
      await scene.send("alice", 1, { takes: 20 });
      await scene.send("list", 1, { seats: 3 });
      await scene.advance(30);
      t.expect(scene.starts(), {
        en: "There are four seats. Two requests take one seat each, until 10 and 20 ms. The third needs three seats",
        zh: "共有四个席位。两个请求各占一个，分别到 10 ms 和 20 ms。第三个需要三个席位",
      }).toEqual(["0 ms: alice", "0 ms: alice", "10 ms: list"]);
    },
  );

  lab.test(
    "seats.no-overtaking",
    {
      en: "While a wide request waits for its seats, small ones do not take them away",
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
        en: "There are two seats, taken until 10 and 15 ms. A list that needs both is waiting. From 5 ms on, a small request comes every 5 ms. The next one that starts",
        zh: "两个席位分别被占用到 10 ms 和 15 ms，一个需要两个席位的 list 在等待；从 5 ms 起，每 5 ms 来一个小请求。下一个开始的请求",
      }).toBe("15 ms: list");
    },
  );

  lab.test(
    "seats.all",
    {
      en: "A request that needs more seats than there are is carried out alone",
      zh: "所需席位超过总数的请求，单独执行",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 2 });
      await scene.send("mouse", 1, { takes: 10 });
      await scene.send("list", 1, { seats: 5, takes: 10 });
      await scene.send("list", 1, { takes: 10 });
      await scene.advance(30);
      t.expect(scene.starts(), {
        en: "There are two seats, and one is taken until 10 ms. A list that needs five seats is waiting, and behind it a small request of the same flow. Each takes 10 ms",
        zh: "共有两个席位，其中一个被占用到 10 ms。一个需要五个席位的 list 在等待，它后面是同一个流的小请求。每个需要 10 ms",
      }).toEqual(["0 ms: mouse", "10 ms: list", "20 ms: list"]);
    },
  );

  lab.test(
    "seats.linger",
    {
      en: "Seats for the work after the answer stay taken, but the client does not wait for it",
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
          en: "There are three seats. A write takes 10 ms, and for 5 ms after its answer three seats are needed to tell all watchers. A mouse is waiting. Times in ms",
          zh: "共有三个席位。一个写请求需要 10 ms，响应之后还有 5 ms 要用三个席位通知所有 watcher。一只小鼠在等待。各自的时刻（ms）",
        },
      ).toEqual({ "the write is answered": 10, "the mouse starts": 15 });
    },
  );

  lab.test(
    "seats.cost",
    {
      en: "A request with several seats counts several times",
      zh: "占多个席位的请求，按席位数计入份额",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 4, queueLengthLimit: 200 });
      await scene.send("wide", 30, { seats: 4 });
      await scene.send("small", 60);
      await scene.advance(199);
      const used = { wide: scene.count("wide") * 4, small: scene.count("small") };
      t.expect(Math.abs(used.wide - used.small) <= 12 ? "about the same" : used, {
        en: "Four seats, and requests of 10 ms. Those of wide need all four seats, those of small one. How many seats each has had in 200 ms, counted once for every request",
        zh: "四个席位，请求各需 10 ms。wide 的请求需要全部四个席位，small 的只要一个。200 ms 内各用了多少席位（每个请求计一次）",
      }).toEqual("about the same");
    },
  );

  lab.test(
    "seats.reserved",
    {
      en: "A request holds seatsOf(work) seats from its start until its additional latency is over",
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
          en: `Four seats, and two requests of 10 ms in one queue: ${JSON.stringify(first)} and ${JSON.stringify(second)}. initialSeats is 1 unless given. When the second starts`,
          zh: `四个席位，同一个队列里有两个耗时 10 ms 的请求：${JSON.stringify(first)} 和 ${JSON.stringify(second)}，initialSeats 默认为 1。第二个请求何时开始`,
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
        en: "Three seats and no queues. a takes two seats for 10 ms, and keeps them for 10 ms more. b (two seats) and c (nine) come at once, d (three) at 15 ms, and e (nine) at 25 ms",
        zh: "三个席位，没有队列。a 占用两个席位 10 ms，之后再保留 10 ms。b（两个席位）和 c（九个）紧随其后，d（三个）在 15 ms 到达，e（九个）在 25 ms 到达",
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
      en: "A full queue refuses a request only if all seats are taken",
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
        en: "Two seats, and a queue for one request. a takes one seat, and a list waits for both. b and c come while a seat is free, and d at 10 ms, when the list has both. Each takes 10 ms",
        zh: "两个席位，队列限长为 1。a 占用一个席位，一个 list 在等待两个席位。b 和 c 在还有空闲席位时到达；d 在 10 ms 到达，此时 list 占用了两个席位。每个请求耗时 10 ms",
      }).toEqual(["0 ms: a", "10 ms: list", "10 ms: d queue-full", "20 ms: b", "20 ms: c"]);
    },
  );

  lab.test(
    "seats.least-work",
    {
      en: "A wide request is more work in its queue than a small one",
      zh: "宽请求在队列里算作比小请求更多的工作量",
    },
    async (t) => {
      const level = new DirectQueues(t, 1, { queues: 2, handSize: 2, queueLengthLimit: 2 });
      await level.send("a");
      await level.send("list", { initialSeats: 5 });
      for (const flow of ["b", "c", "d"]) await level.send(flow);
      t.expect(level.events, {
        en: "a has the only seat. There are two queues for two requests each, and a list of five seats waits in one. The small requests b, c and d each choose the queue with less work, even if it is full",
        zh: "a 占用了唯一的席位。有两个队列，每个最多排两个请求，其中一个排着需要五个席位的 list。小请求 b、c、d 都应选择工作量较少的队列，即使它已满",
      }).toEqual(["0 ms: a", "0 ms: d queue-full"]);
    },
  );

  lab.test(
    "seats.final-cost",
    {
      en: "The work after the answer counts towards a flow's share",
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
        en: "Four seats, and requests of 20 ms. A write has one seat and then four for 5 ms, so it costs 40. A list has four seats, so it costs 80. How many of the first 21 starts are writes",
        zh: "四个席位，请求各耗时 20 ms。写请求先用一个席位，之后用四个席位 5 ms，开销为 40；list 用四个席位，开销为 80。最先开始的 21 个请求里有几个是写请求",
      }).toBe("about 14");
    },
  );
}
