import { DirectQueues, hashFor } from "./direct";
import { QueueScene } from "./queue-scene";
import type { Builder } from "./student";

export function fairTests(lab: Builder): void {
  lab.test(
    "fair.mouse",
    {
      en: "A light flow does not wait for a heavy flow's queue to drain",
      zh: "请求少的流不必等请求多的流排空",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 1 });
      await scene.send("elephant", 20);
      await scene.advance(15);
      await scene.send("mouse");
      await scene.advance(30);
      t.expect(scene.starts().slice(0, 3), {
        en: "There is one seat. The elephant sends 20 requests of 10 ms each, and the mouse sends one at 15 ms. The mouse should get the next free seat. First three requests started",
        zh: "只有一个席位。大象一次发来 20 个请求，各需 10 ms；小鼠在 15 ms 时发来一个，应得到下一个空闲的席位。最先开始的三个请求",
      }).toEqual(["0 ms: elephant", "10 ms: elephant", "20 ms: mouse"]);
    },
  );

  lab.test(
    "fair.share",
    {
      en: "Busy flows get equal shares, regardless of how much they send",
      zh: "繁忙的流得到相同的份额，与发送量无关",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 2, queueLengthLimit: 100 });
      await scene.send("elephant", 80);
      await scene.send("cat", 40);
      await scene.send("dog", 40);
      await scene.advance(299);
      const counts = ["elephant", "cat", "dog"].map((flow) => scene.count(flow));
      t.expect(counts.every((count) => count >= 18 && count <= 22) ? "about 20 each" : counts, {
        en: "The elephant sends 80 requests, and the flows cat and dog send 40 each. There is time for 60 to start in 300 ms, so each flow should start about 20",
        zh: "大象发来 80 个请求，cat 和 dog 两个流各发来 40 个。300 ms 内共能开始 60 个，所以每个流应各占约 20 个",
      }).toEqual("about 20 each");
    },
  );

  lab.test(
    "fair.duration",
    {
      en: "Shares are measured in seat time, not in number of requests",
      zh: "份额按占用席位的时间计算，而不是按请求个数",
    },
    async (t) => {
      const scene = new QueueScene(t, { seats: 1 });
      await scene.send("slow", 30, { takes: 50 });
      await scene.send("quick", 50, { takes: 10 });
      await scene.advance(799);
      const used = { slow: scene.count("slow") * 50, quick: scene.count("quick") * 10 };
      t.expect(Math.abs(used.slow - used.quick) <= 150 ? "about the same" : used, {
        en: "Two busy flows share one seat. One sends 50 ms requests, and the other 10 ms requests. Over 800 ms, each should hold the seat for about the same time",
        zh: "两个繁忙的流共用一个席位，请求分别耗时 50 ms 和 10 ms。800 ms 内，两者占用席位的时间应大致相同",
      }).toEqual("about the same");
    },
  );

  lab.test(
    "fair.idle",
    {
      en: "An idle flow does not build up credit",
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
        en: "One flow has had the only seat for 500 ms when an idle flow sends 40 requests. The next 20 requests to start should be split about equally between the two flows",
        zh: "一个流独占唯一的席位 500 ms 之后，另一个一直空闲的流发来 40 个请求。接下来开始的 20 个请求应由两者大致平分",
      }).toEqual("about 10 each");
    },
  );

  lab.test(
    "fair.trickle",
    {
      en: "A flow that used less than its share does not build up credit",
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
        en: "For 400 ms, one flow used only one of four seats while another used the rest. Then the light flow and a new flow each send 60 requests. They should start about the same number in the next 100 ms",
        zh: "400 ms 内，一个流只用了四个席位中的一个，其余归另一个流。随后这个用量少的流和一个新流各发来 60 个请求。接下来 100 ms 内，两者开始的请求数应大致相同",
      }).toEqual("about the same");
    },
  );

  lab.test(
    "fair.debt",
    {
      en: "A flow's past usage is forgotten once it becomes idle",
      zh: "流空闲之后，它之前的用量清零",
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
        en: "One flow used three of four seats while nobody else needed them, then went idle. Now it and a new flow each send 60 requests. They should start about the same number in the next 100 ms",
        zh: "一个流在无人竞争时用了四个席位中的三个，随后空闲下来。现在它和一个新流各发来 60 个请求。接下来 100 ms 内，两者开始的请求数应大致相同",
      }).toEqual("about the same");
    },
  );

  lab.test(
    "fair.keeps-sending",
    {
      en: "Sending more requests does not reset a flow's usage",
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
        en: "Two flows share one seat. Every 90 ms, one sends two 50 ms requests and the other sends one 300 ms request. The second flow should get half of 1,800 ms. Number of its requests started",
        zh: "两个流共用一个席位。每隔 90 ms，一个发送两个 50 ms 的请求，另一个发送一个 300 ms 的请求。1800 ms 里后者应分到一半时间。它已开始的请求数",
      }).toBe("3 or 4");
    },
  );

  lab.test(
    "fair.newcomer",
    {
      en: "A new flow gets an equal share, regardless of earlier traffic",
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
          "the server was idle for 5 s before it arrived",
          "busy 到来之前，服务器空闲了 5 s",
          1,
          async (level) => {
            await level.advance(5_000);
            await level.send("busy", of(0), 12);
            await level.advance(150);
          },
        ],
        [
          "it has had all three seats for 600 ms",
          "busy 独占三个席位 600 ms",
          3,
          async (level) => {
            await level.send("busy", of(0), 32);
            await level.advance(650);
          },
        ],
        [
          "it shared the seat with two other flows that have since finished",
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
          "another flow's single request has held one of the two seats for 2 s",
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
          en: `A flow named "busy" has a backlog of requests that take 100 ms each, and ${en}. A new flow then sends nine such requests, and should account for about half of the next nine requests to start`,
          zh: `名为 busy 的流有耗时 100 ms 的请求在排队，此前${zh}。现在一个新流发送九个同样的请求，接下来开始的九个请求里应约有一半属于它`,
        }).toBe("about half");
      }
    },
  );

  lab.test(
    "fair.random",
    {
      en: "Light flows never wait long behind a heavy flow",
      zh: "无论大流量的流发来什么，小流量的流都不会久等",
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
    en: `The elephant always has requests of up to 20 ms waiting. The request that ${worst.flow} sent at ${worst.sentAt} ms waited too long. Wait in ms`,
    zh: `大象一直有请求在排队，每个最多耗时 20 ms。${worst.flow} 在 ${worst.sentAt} ms 发出的请求等得太久。等待的毫秒数`,
  }).toBeLessThanOrEqual(40);
}
