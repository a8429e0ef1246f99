import { checkReturnType, booleanType } from "@/labs/world/testing/return-type";
import { frozen } from "@/labs/world/testing/given";
import { nodeGroup, replicas } from "../fixtures";
import { play } from "../play";
import type { ScaleDownTimers } from "../solution/timers";
import type { Builder, Context } from "./student";

interface Timeline {
  readonly ready?: boolean;
  readonly neededAt?: number;
  readonly scaledUpAt?: number;
  readonly failedAt?: number;
}

/** The first minute at which a node that is unneeded from minute 0 may be removed. */
export function dueAt(
  t: Context,
  { ready = true, neededAt, scaledUpAt, failedAt }: Timeline,
): number | undefined {
  const timers: ScaleDownTimers = new t.student.timers.ScaleDownTimers();
  for (let minute = 0; minute <= 30; minute++) {
    const now = minute * 60_000;
    if (minute === scaledUpAt) timers.scaledUp(now);
    if (minute === failedAt) timers.scaleDownFailed(now);
    timers.update(minute === neededAt ? [] : ["a"], now);
    if (checkReturnType(t, "isDue", booleanType, timers.isDue("a", ready, now))) return minute;
  }
  return undefined;
}

export function timerTests(lab: Builder): void {
  lab.test(
    "timers.waits",
    {
      en: "An unneeded node is removed after 10 minutes, or 20 if it isn't ready",
      zh: "多余的节点 10 分钟后才删除，未就绪的要等 20 分钟",
    },
    (t) => {
      t.expect(dueAt(t, {}), {
        en: "A ready node has been unneeded since minute 0, so it should be due for removal at minute 10",
        zh: "就绪节点从第 0 分钟起一直是多余的，到第 10 分钟应当允许删除",
      }).toBe(10);
      t.expect(dueAt(t, { ready: false }), {
        en: "An unready node has been unneeded since minute 0, so it should be due for removal at minute 20",
        zh: "未就绪节点从第 0 分钟起一直是多余的，到第 20 分钟应当允许删除",
      }).toBe(20);
    },
  );

  lab.test(
    "timers.resets",
    {
      en: "A node's timer restarts if it is needed for even one round",
      zh: "节点只要有一轮不再多余，就重新计时",
    },
    (t) => {
      t.expect(dueAt(t, { neededAt: 10 }), {
        en: "The node was needed only at minute 10, so its timer restarts at minute 11. It should be due at minute 21",
        zh: "节点只在第 10 分钟不是多余的，所以从第 11 分钟重新计时，到第 21 分钟才应允许删除",
      }).toBe(21);
    },
  );

  lab.test(
    "timers.each-node",
    { en: "Each node has its own timer", zh: "每个节点单独计时" },
    (t) => {
      const timers = new t.student.timers.ScaleDownTimers();
      const minute = 60_000;
      timers.update(frozen(["a", "b"]), 100 * minute);
      timers.update(frozen(["c", "a"]), 105 * minute);
      timers.update(["b", "c", "a"], 106 * minute);
      for (const [now, expected] of [
        [110 * minute - 1, []],
        [110 * minute, ["a"]],
        [115 * minute, ["a", "c"]],
        [116 * minute, ["a", "b", "c"]],
      ] as const) {
        timers.update(["b", "c", "a"], now);
        t.expect(
          ["a", "b", "c", "d"].filter((name) =>
            checkReturnType(t, "isDue", booleanType, timers.isDue(name, true, now)),
          ),
          {
            en: `Node "a" has been unneeded since minute 100, and "c" since minute 105. Node "b" has been unneeded since minute 100, except at minute 105. Node "d" is always needed. Nodes due for removal at ${now} ms`,
            zh: `节点 a 从第 100 分钟起是多余的，c 从第 105 分钟起是多余的。b 从第 100 分钟起是多余的，但第 105 分钟除外。d 始终不是多余的。${now} ms 时可以删除的节点`,
          },
        ).toEqual([...expected]);
      }
    },
  );

  lab.test(
    "timers.pauses",
    {
      en: "A scale-up or a failed scale-down pauses all removals",
      zh: "扩容之后或缩容失败之后，暂停删除节点",
    },
    (t) => {
      t.expect(dueAt(t, { scaledUpAt: 5 }), {
        en: "After a scale-up at minute 5, the node should not be due until minute 15",
        zh: "第 5 分钟扩过容，到第 15 分钟才应允许删除节点",
      }).toBe(15);
      t.expect(dueAt(t, { failedAt: 9 }), {
        en: "After a failed removal at minute 9, the node should not be due until minute 12",
        zh: "第 9 分钟缩容失败，到第 12 分钟才应允许删除节点",
      }).toBe(12);
      t.expect(dueAt(t, { scaledUpAt: 5, failedAt: 6 }), {
        en: "After a scale-up at minute 5 and a failure at minute 6, the node should not be due until minute 15",
        zh: "第 5 分钟扩容，第 6 分钟缩容失败，到第 15 分钟才应允许删除节点",
      }).toBe(15);
      t.expect(dueAt(t, { failedAt: 4, scaledUpAt: 5 }), {
        en: "After a failure at minute 4 and a scale-up at minute 5, the node should not be due until minute 15",
        zh: "第 4 分钟缩容失败，第 5 分钟扩容，到第 15 分钟才应允许删除节点",
      }).toBe(15);
      t.expect(dueAt(t, { scaledUpAt: 5, failedAt: 14 }), {
        en: "After a scale-up at minute 5 and a failure at minute 14, the node should not be due until minute 17",
        zh: "第 5 分钟扩容，第 14 分钟缩容失败，到第 17 分钟才应允许删除节点",
      }).toBe(17);
      t.expect(dueAt(t, { ready: false, scaledUpAt: 15 }), {
        en: "After a scale-up at minute 15, an unready node should be due at minute 25. Its own timer keeps running during the pause",
        zh: "第 15 分钟扩过容，到第 25 分钟应当允许删除未就绪节点。暂停期间，它自己的计时照常进行",
      }).toBe(25);
      t.expect(dueAt(t, { scaledUpAt: 5, neededAt: 6 }), {
        en: "There was a scale-up at minute 5, and the node was needed at minute 6. Timers also restart during a pause, so it should be due at minute 17",
        zh: "第 5 分钟扩容，节点在第 6 分钟不是多余的。暂停期间同样要重新计时，所以到第 17 分钟才应允许删除",
      }).toBe(17);
    },
  );

  lab.test(
    "timers.last-pause",
    {
      en: "A pause is measured from the most recent scale-up or failure",
      zh: "暂停从最近一次扩容或失败算起",
    },
    (t) => {
      for (const [method, minutes] of [
        ["scaledUp", 10],
        ["scaleDownFailed", 3],
      ] as const) {
        const timers = new t.student.timers.ScaleDownTimers();
        timers.update(["a"], 0);
        timers[method](20 * 60_000);
        timers[method](21 * 60_000);
        const end = (21 + minutes) * 60_000;
        t.expect(
          { justBefore: timers.isDue("a", true, end - 1), atTheEnd: timers.isDue("a", true, end) },
          {
            en: `${method} was called at minutes 20 and 21. A node that is unneeded from minute 0 should become due exactly at minute ${21 + minutes}`,
            zh: `第 20、21 分钟各调用了一次 ${method}。节点从第 0 分钟起一直是多余的，应恰好从第 ${21 + minutes} 分钟起允许删除`,
          },
        ).toEqual({ justBefore: false, atTheEnd: true });
      }
    },
  );

  lab.test(
    "timers.rush",
    {
      en: "End to end: nodes are added for a spike and removed afterward",
      zh: "完整的循环：高峰时加节点，高峰过后删掉",
    },
    (t) => {
      const sim = t.sim();
      const pods = replicas("web", [3, 3, 3]);
      const demand = (minute: number) => (minute >= 1 && minute < 5 ? pods : pods.slice(0, 1));
      const frames = play(
        t.student,
        { groups: [nodeGroup("small", 4, { targetSize: 1 })], demand, minutes: 16 },
        sim.random,
      );
      for (const frame of frames) {
        sim.runSync({ until: frame.minute * 60_000 });
        sim.state("autoscaler", frame);
      }
      const changes = frames.filter(({ nodes }, i) => nodes.length !== frames[i - 1]?.nodes.length);
      t.expect(
        changes.map(({ minute, nodes }) => `${minute} min: ${nodes.length}`),
        {
          en: "From minute 1 to minute 5, two extra pods each need a node. Both nodes should be added at once, and removed at minute 15. Node count over time",
          zh: "第 1 到第 5 分钟多出两个 Pod，各需一个节点。应立即加两个节点，并在第 15 分钟删除。节点数的变化",
        },
      ).toEqual(["0 min: 1", "1 min: 3", "15 min: 1"]);
    },
  );
}
