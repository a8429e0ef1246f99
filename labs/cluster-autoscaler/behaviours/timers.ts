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
function dueAt(
  t: Context,
  { ready = true, neededAt, scaledUpAt, failedAt }: Timeline,
): number | undefined {
  const timers: ScaleDownTimers = new t.student.timers.ScaleDownTimers();
  for (let minute = 0; minute <= 30; minute++) {
    const now = minute * 60_000;
    if (minute === scaledUpAt) timers.scaledUp(now);
    if (minute === failedAt) timers.scaleDownFailed(now);
    timers.update(minute === neededAt ? [] : ["a"], now);
    if (timers.isDue("a", ready, now)) return minute;
  }
  return undefined;
}

export function timerTests(lab: Builder): void {
  lab.test(
    "timers.waits",
    {
      en: "A node waits 10 minutes, or 20 if it isn't ready",
      zh: "节点要等 10 分钟，未就绪的等 20 分钟",
    },
    (t) => {
      t.expect(dueAt(t, {}), {
        en: "The minute when a ready node, unneeded since minute 0, is due",
        zh: "就绪节点从第 0 分钟起多余，第几分钟可以删除",
      }).toBe(10);
      t.expect(dueAt(t, { ready: false }), {
        en: "The minute when an unready node, unneeded since minute 0, is due",
        zh: "未就绪节点从第 0 分钟起多余，第几分钟可以删除",
      }).toBe(20);
    },
  );

  lab.test(
    "timers.resets",
    { en: "Being needed for one round restarts the wait", zh: "只要有一轮用得上，就重新计时" },
    (t) => {
      t.expect(dueAt(t, { neededAt: 10 }), {
        en: "The minute when a node that was needed only in minute 10 is due",
        zh: "节点只在第 10 分钟用得上，第几分钟可以删除",
      }).toBe(21);
    },
  );

  lab.test(
    "timers.each-node",
    { en: "Each node has its own timer", zh: "每个节点单独计时" },
    (t) => {
      const timers = new t.student.timers.ScaleDownTimers();
      const minute = 60_000;
      timers.update(["a", "b"], 100 * minute);
      timers.update(["c", "a"], 105 * minute);
      timers.update(["b", "c", "a"], 106 * minute);
      for (const [now, expected] of [
        [110 * minute - 1, []],
        [110 * minute, ["a"]],
        [115 * minute, ["a", "c"]],
        [116 * minute, ["a", "b", "c"]],
      ] as const) {
        timers.update(["b", "c", "a"], now);
        t.expect(
          ["a", "b", "c", "d"].filter((name) => timers.isDue(name, true, now)),
          {
            en: `a is unneeded from minute 100, and c from minute 105. b is unneeded from minute 100, except in minute 105. d is always needed. The nodes that are due at ${now} ms`,
            zh: `a 从第 100 分钟起多余，c 从第 105 分钟起多余。b 从第 100 分钟起多余，但第 105 分钟用得上。d 一直用得上。${now} ms 时可以删除的节点`,
          },
        ).toEqual([...expected]);
      }
    },
  );

  lab.test(
    "timers.pauses",
    { en: "A scale-up or a failure pauses all removals", zh: "扩容或缩容失败之后，暂停删除节点" },
    (t) => {
      t.expect(dueAt(t, { scaledUpAt: 5 }), {
        en: "The minute when the node is due after a scale-up in minute 5",
        zh: "第 5 分钟扩过容，第几分钟可以删除",
      }).toBe(15);
      t.expect(dueAt(t, { failedAt: 9 }), {
        en: "The minute when the node is due after a failure in minute 9",
        zh: "第 9 分钟缩容失败，第几分钟可以删除",
      }).toBe(12);
      t.expect(dueAt(t, { scaledUpAt: 5, failedAt: 6 }), {
        en: "The minute when the node is due after a scale-up in minute 5 and a failure in minute 6",
        zh: "第 5 分钟扩容，第 6 分钟缩容失败，第几分钟可以删除",
      }).toBe(15);
      t.expect(dueAt(t, { failedAt: 4, scaledUpAt: 5 }), {
        en: "The minute when the node is due after a failure in minute 4 and a scale-up in minute 5",
        zh: "第 4 分钟缩容失败，第 5 分钟扩容，第几分钟可以删除",
      }).toBe(15);
      t.expect(dueAt(t, { scaledUpAt: 5, failedAt: 14 }), {
        en: "The minute when the node is due after a scale-up in minute 5 and a failure in minute 14",
        zh: "第 5 分钟扩容，第 14 分钟缩容失败，第几分钟可以删除",
      }).toBe(17);
      t.expect(dueAt(t, { ready: false, scaledUpAt: 15 }), {
        en: "The minute when an unready node is due after a scale-up in minute 15. Its own timer keeps running",
        zh: "第 15 分钟扩过容，未就绪节点第几分钟可以删除。它自己的计时不受影响",
      }).toBe(25);
      t.expect(dueAt(t, { scaledUpAt: 5, neededAt: 6 }), {
        en: "The minute when the node is due after a scale-up in minute 5, if it was needed in minute 6. Timers also restart during a pause",
        zh: "第 5 分钟扩容，节点在第 6 分钟用得上，第几分钟可以删除。暂停期间同样要重新计时",
      }).toBe(17);
    },
  );

  lab.test(
    "timers.last-pause",
    { en: "A pause runs from the last scale-up or failure", zh: "暂停从最近一次扩容或失败算起" },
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
            en: `${method} is called in minutes 20 and 21. Whether a node that is unneeded from minute 0 is due just before and at minute ${21 + minutes}`,
            zh: `第 20、21 分钟各调用一次 ${method}。从第 0 分钟起多余的节点，在第 ${21 + minutes} 分钟之前的一刻和这一刻能否删除`,
          },
        ).toEqual({ justBefore: false, atTheEnd: true });
      }
    },
  );

  lab.test(
    "timers.rush",
    {
      en: "The whole loop: nodes arrive for a rush and leave afterward",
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
          en: "Machines over time, when two extra pods each need a node from minute 1 to minute 5",
          zh: "第 1 到第 5 分钟多出两个 Pod，各占一个节点，机器数的变化",
        },
      ).toEqual(["0 min: 1", "1 min: 3", "15 min: 1"]);
    },
  );
}
