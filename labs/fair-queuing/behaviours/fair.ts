import { DirectQueues, hashFor } from "./direct";
import { QueueScene } from "./queue-scene";
import type { Builder } from "./student";

export function fairTests(lab: Builder): void {
  lab.test(
    "fair.mouse",
    {
      en: "A mouse need not wait until the elephant's queue is empty",
      zh: "小鼠不必等大象的队列清空",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 1 });
      await scene.send("elephant", 20);
      await scene.advance(15);
      await scene.send("mouse");
      await scene.advance(30);
      t.expect(scene.starts().slice(0, 3), {
        en: "There is one seat. The elephant sends 20 requests that take 10 ms each, the mouse sends one after 15 ms. The first three that start",
        zh: "只有一个席位。大象一次发来 20 个请求，每个需要 10 ms；小鼠在 15 ms 时发来一个。最先开始的三个请求",
      }).toEqual(["0 ms: elephant", "10 ms: elephant", "20 ms: mouse"]);
    },
  );

  lab.test(
    "fair.share",
    {
      en: "Flows that all want more get the same share, however much they send",
      zh: "大家都不够用时，每个流得到同样多，与发了多少无关",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 2, queueLengthLimit: 100 });
      await scene.send("elephant", 80);
      await scene.send("cat", 40);
      await scene.send("dog", 40);
      await scene.advance(299);
      const counts = ["elephant", "cat", "dog"].map((flow) => scene.count(flow));
      t.expect(counts.every((count) => count >= 18 && count <= 22) ? "about 20 each" : counts, {
        en: "Two seats, and requests of 10 ms. The elephant sends 80 of them, cat and dog 40 each. How many of each have started after 300 ms, when there was room for 60",
        zh: "两个席位，请求各需 10 ms。大象发来 80 个，猫和狗各 40 个。300 ms 内总共能执行 60 个，三者各开始了几个",
      }).toEqual("about 20 each");
    },
  );

  lab.test(
    "fair.duration",
    {
      en: "What counts is the time that requests take, not their number",
      zh: "按占用的时间算，而不是按请求的个数",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 1 });
      await scene.send("slow", 30, { takes: 50 });
      await scene.send("quick", 50, { takes: 10 });
      await scene.advance(799);
      const used = { slow: scene.count("slow") * 50, quick: scene.count("quick") * 10 };
      t.expect(Math.abs(used.slow - used.quick) <= 150 ? "about the same" : used, {
        en: "One seat. Requests of slow take 50 ms, those of quick 10 ms, and both always have some waiting. How long each has had the seat after 800 ms",
        zh: "只有一个席位。slow 的请求各需 50 ms，quick 的各需 10 ms，两者一直有请求在等。800 ms 内各占用席位多少毫秒",
      }).toEqual("about the same");
    },
  );

  lab.test(
    "fair.idle",
    {
      en: "A flow that was away for long has saved up nothing",
      zh: "长时间没有请求的流，不会攒下份额",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 1, queueLengthLimit: 500 });
      await scene.send("busy", 80);
      await scene.advance(500);
      await scene.send("sleeper", 40);
      const before = scene.count("busy");
      await scene.advance(199);
      const counts = [scene.count("busy") - before, scene.count("sleeper")];
      t.expect(counts.every((count) => count >= 8 && count <= 12) ? "about 10 each" : counts, {
        en: "busy has had the only seat for 500 ms. Now sleeper sends 40 requests at once. How many of busy and of sleeper start in the next 200 ms, when there is room for 20",
        zh: "busy 独占唯一的席位 500 ms 之后，sleeper 一次发来 40 个请求。接下来 200 ms 能执行 20 个，busy 和 sleeper 各开始了几个",
      }).toEqual("about 10 each");
    },
  );

  lab.test(
    "fair.trickle",
    {
      en: "A flow that always used less than its share is treated like a new one",
      zh: "一直没有用满份额的流，与新来的流一视同仁",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 4, queueLengthLimit: 500 });
      await scene.send("busy", 200);
      // One request begins before the last one ends, so the flow is never gone.
      for (let i = 0; i < 20; i++) {
        await scene.send("modest", 1, { takes: 25 });
        await scene.advance(20);
      }
      const before = scene.count("modest");
      await scene.send("modest", 60);
      await scene.send("new", 60);
      await scene.advance(99);
      const counts = [scene.count("modest") - before, scene.count("new")] as const;
      t.expect(Math.abs(counts[0] - counts[1]) <= 6 ? "about the same" : counts, {
        en: "Four seats. For 400 ms, modest has needed one of them, and busy has had the rest. Now modest and new send 60 requests each. How many of modest and of new start in the next 100 ms",
        zh: "四个席位。400 ms 内 modest 只需要一个，其余都归 busy。现在 modest 和 new 各发来 60 个请求。接下来 100 ms 内，modest 和 new 各开始了几个",
      }).toEqual("about the same");
    },
  );

  lab.test(
    "fair.debt",
    {
      en: "A flow whose requests are all done owes nothing",
      zh: "请求都处理完的流，不再欠账",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 4, queueLengthLimit: 500 });
      await scene.send("busy", 100);
      for (let i = 0; i < 20; i++) {
        await scene.send("modest", 1, { takes: 25 });
        await scene.advance(20);
      }
      await scene.advance(50);
      const before = scene.count("busy");
      await scene.send("busy", 60);
      await scene.send("new", 60);
      await scene.advance(99);
      const counts = [scene.count("busy") - before, scene.count("new")] as const;
      t.expect(Math.abs(counts[0] - counts[1]) <= 6 ? "about the same" : counts, {
        en: "busy has used three of four seats for a while, because nobody else needed them. Then the server is idle for a moment. Now busy and new send 60 requests each. How many of busy and of new start in the next 100 ms",
        zh: "有一阵子没有别人需要，busy 用了四个席位中的三个。之后服务器空闲了片刻。现在 busy 和 new 各发来 60 个请求。接下来 100 ms 内，busy 和 new 各开始了几个",
      }).toEqual("about the same");
    },
  );

  lab.test(
    "fair.keeps-sending",
    {
      en: "Sending more requests does not cancel what a flow has used",
      zh: "继续发送请求并不能抵消一个流已经用掉的时间",
    },
    async (t) => {
      const level = new DirectQueues(t, 1, { queues: 2 });
      for (let i = 0; i < 20; i++) {
        await level.send("quick", { hash: hashFor(t, 2, 0), takes: 50 }, 2);
        await level.send("slow", { hash: hashFor(t, 2, 1), takes: 300 });
        await level.advance(90);
      }
      const slow = level.started.filter((flow) => flow === "slow").length;
      t.expect(slow === 3 || slow === 4 ? "3 or 4" : slow, {
        en: "One seat. Every 90 ms, quick sends two requests of 50 ms, and slow sends one of 300 ms. How many of slow have started after 1,800 ms, of which it is entitled to half",
        zh: "一个席位。每隔 90 ms，quick 发送两个耗时 50 ms 的请求，slow 发送一个耗时 300 ms 的请求。1800 ms 里 slow 应得一半时间，它有几个请求开始了",
      }).toBe("3 or 4");
    },
  );

  lab.test(
    "fair.newcomer",
    {
      en: "Whatever happened before, a new flow gets an equal share: no more, and no less",
      zh: "无论之前发生过什么，新来的流都得到均等的份额，不多也不少",
    },
    async (t) => {
      const of = (queue: number, takes = 100) => ({ hash: hashFor(t, 4, queue), takes });
      const pasts: [
        en: string,
        zh: string,
        seats: number,
        before: (level: DirectQueues) => Promise<void>,
      ][] = [
        [
          "the server was idle for 5 s before busy came",
          "busy 到来之前，服务器空闲了 5 s",
          1,
          async (level) => {
            await level.advance(5_000);
            await level.send("busy", of(0), 12);
            await level.advance(150);
          },
        ],
        [
          "busy has had all three seats for 600 ms",
          "busy 独占三个席位 600 ms",
          3,
          async (level) => {
            await level.send("busy", of(0), 32);
            await level.advance(650);
          },
        ],
        [
          "busy has shared the seat with two other flows, which are done",
          "busy 曾与另外两个流共用席位，它们已经结束",
          1,
          async (level) => {
            await level.send("busy", of(0, 500), 3);
            await level.send("busy", of(0), 20);
            for (const queue of [1, 2]) await level.send("other", of(queue, 500), 2);
            await level.advance(4_250);
          },
        ],
        [
          "the requests of two other flows timed out long ago",
          "另外两个流的请求早已超时",
          1,
          async (level) => {
            await level.send("busy", of(0, 2_000));
            await level.send("busy", of(0), 12);
            for (const queue of [1, 2]) await level.send("other", { ...of(queue), waitLimit: 10 });
            await level.advance(2_050);
          },
        ],
        [
          "another flow has had one of two seats for 2 s, with a single request",
          "另一个流用一个请求占用了两个席位中的一个，持续 2 s",
          2,
          async (level) => {
            await level.send("other", of(1, 2_000));
            await level.send("busy", of(0, 2_000));
            await level.send("busy", of(0), 12);
            await level.advance(2_050);
          },
        ],
        [
          "the limit was raised from 1 to 2 near the end of a long request",
          "在一个长请求快结束时，限额从 1 提高到 2",
          1,
          async (level) => {
            await level.send("busy", of(0, 2_000));
            await level.send("busy", of(0), 14);
            await level.advance(1_990);
            level.queueSet.setConcurrencyLimit(2);
            await level.advance(60);
          },
        ],
      ];
      for (const [en, zh, seats, before] of pasts) {
        const level = new DirectQueues(t, seats, { queues: 4 });
        await before(level);
        const earlier = level.started.length;
        await level.send("new", of(3), 9);
        await level.advance(Math.ceil(900 / seats) + 50);
        const count = level.started
          .slice(earlier, earlier + 9)
          .filter((flow) => flow === "new").length;
        t.expect(count >= 3 && count <= 6 ? "about half" : count, {
          en: `busy has requests of 100 ms waiting, and ${en}. Now new sends nine such requests. How many of the next nine starts are those of new`,
          zh: `busy 有耗时 100 ms 的请求在排队，此前${zh}。现在 new 发送九个同样的请求。接下来开始的九个请求里有几个属于 new`,
        }).toBe("about half");
      }
    },
  );

  lab.test(
    "fair.random",
    {
      en: "Whatever an elephant sends, no mouse waits for long",
      zh: "无论大象发来什么，小鼠都不会久等",
    },
    (t) => t.seeds(2, (seed) => elephantAndMice(new QueueScene(t, { seats: 3, seed }), t)),
  );
}

/** An elephant that sends more than can be done, and mice that each come now and then. */
export async function elephantAndMice(
  scene: QueueScene,
  t: Parameters<Parameters<Builder["test"]>[2]>[0],
): Promise<void> {
  const { random } = scene.sim;
  for (let i = 0; i < 25; i++) {
    await scene.send("elephant", random.int(5, 15), { takes: random.int(5, 20) });
    if (random.int(0, 1) === 0)
      await scene.send(random.pick(["mouse", "vole", "shrew"]), 1, { takes: random.int(1, 10) });
    await scene.advance(random.int(5, 20));
  }
  await scene.advance(100);
  const waits = scene.play.requests
    .filter(({ flow }) => flow !== "elephant")
    .map(({ flow, sentAt, startedAt = Infinity }) => ({
      flow,
      sentAt,
      waited: startedAt - sentAt,
    }));
  const worst = waits.toSorted((a, b) => b.waited - a.waited)[0]!;
  t.expect(worst.waited, {
    en: `The elephant always has requests waiting, which take up to 20 ms each. The ${worst.flow} that came at ${worst.sentAt} ms waited longest of all small animals: so many ms`,
    zh: `大象一直有请求在等，每个最多需要 20 ms。小动物里等得最久的是 ${worst.sentAt} ms 时到的 ${worst.flow}，等待的毫秒数`,
  }).toBeLessThanOrEqual(40);
}
