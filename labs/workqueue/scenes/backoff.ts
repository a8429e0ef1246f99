import { scene, type Item } from "@/lib/contract/scene";
import { ManualClock } from "@/lib/sim/manual-clock";
import { observeQueue } from "../observe";
import { defaultControllerRateLimiter } from "../solution/rate_limiters";
import { RateLimitingQueue } from "../solution/rate_limiting";
import { duration } from "./shared/duration";

/** The failures whose waits the chart shows. */
const charted = [1, 2, 15, 16, 17];

export default scene({
  layout: ["handler worker heap", "waits waits waits"],
  phone: ["handler handler", "worker heap", "waits waits"],
  places: {
    handler: { kind: "process", label: { en: "handler", zh: "处理函数" } },
    worker: { kind: "process", label: "worker" },
    heap: { kind: "set", label: { en: "Waiting", zh: "等待中" } },
    waits: {
      kind: "chart",
      label: { en: "The wait after each failure", zh: "每次失败后的等待时间" },
    },
  },
  links: ["handler > worker", "worker - heap"],
  controls: {
    after: {
      label: { en: "After the fix", zh: "修好之后" },
      options: [
        { value: "wait", label: { en: "wait", zh: "等着" } },
        { value: "event", label: { en: "cause an event", zh: "触发一个事件" } },
      ],
    },
  },
  async run({ show }, { after }) {
    const clock = new ManualClock();
    const queue = new RateLimitingQueue<string>(defaultControllerRateLimiter(clock), { clock });
    const waits: Item[] = [];
    const waiting = () => (observeQueue(queue).waiting ?? []).map(({ item }) => item);

    const nextKey = async () => {
      if (queue.len() === 0) clock.advanceTo(clock.next());
      return (await queue.get()).item ?? "";
    };

    /** Fails the key that the worker has, and returns how long it must wait. */
    const fail = () => {
      queue.addRateLimited("web");
      queue.done("web");
      const failures = queue.numRequeues("web");
      const value = clock.next() - clock.now();
      if (charted.includes(failures))
        waits.push({ label: `#${failures}`.padEnd(4) + duration(value), value });
      return duration(value);
    };

    const failed = () => ({ worker: [], heap: waiting(), waits: [...waits] });
    const failing = (key: string) =>
      ({ worker: { items: [key], tone: "fail" }, heap: waiting() }) as const;
    const now = () => ({ time: clock.now() });

    queue.add("web");
    show(
      {
        en: "A webhook is down, so reconciling `web` fails.",
        zh: "一个 webhook 挂了，`web` 的调和失败。",
      },
      failing(await nextKey()),
      now(),
    );

    let wait = fail();
    show(
      {
        en: `The key waits ${wait}, and the worker is free for other keys.`,
        zh: `这个 key 要等 ${wait}，worker 则可以去处理别的 key。`,
      },
      failed(),
      now(),
    );

    show(
      { en: "The key comes back, and fails again.", zh: "key 到期后再试，又失败了。" },
      failing(await nextKey()),
      now(),
    );
    wait = fail();
    show(
      {
        en: `Each failure doubles the wait, this time to ${wait}.`,
        zh: `每失败一次，等待时间就翻倍，这次是 ${wait}。`,
      },
      failed(),
      now(),
    );

    while (queue.numRequeues("web") < 17) {
      await nextKey();
      wait = fail();
    }
    show(
      {
        en: `After 17 failures the wait is ${wait}. Just then, you fix the webhook.`,
        zh: `失败 17 次后，要等 ${wait}。恰好这时，你修好了 webhook。`,
      },
      failed(),
      now(),
    );

    const fixedAt = clock.now();
    if (after === "event") queue.add("web");
    const key = await nextKey();
    const late = clock.now() - fixedAt;

    show(
      after === "event"
        ? {
            en: "After the fix, an event adds the key directly, so it succeeds at once. The old retry will find nothing to do.",
            zh: "修好之后，一个事件直接把 key 加入队列，调和立刻成功。原先那次重试到期后无事可做。",
          }
        : {
            en: `The webhook is fixed, but nothing tells the queue. \`web\` stays broken for another ${duration(late)}.`,
            zh: `webhook 已经修好，队列却不知道，\`web\` 又过了 ${duration(late)} 才恢复。`,
          },
      {
        worker: {
          items: [{ label: key, from: after === "event" ? "handler" : "heap" }],
          tone: after === "event" ? "ok" : "warn",
        },
        heap: waiting(),
      },
      {
        ...now(),
        send: after === "event" ? [{ from: "handler", to: "worker", label: "add(web)" }] : [],
      },
    );
    return { late };
  },
});
