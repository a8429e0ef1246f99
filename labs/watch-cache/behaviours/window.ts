import type { Pod } from "@reconcile/api";
import type { CapacityBounds } from "../solution/cyclic_buffer";
import { observeJson } from "../observe";
import { cacheEvent, pod } from "./pods";
import type { Builder, Context } from "./student";

/** A window as a process: what is in it is in the trace after every push. */
function windowOf(t: Context, bounds: CapacityBounds) {
  const sim = t.sim();
  const host = sim.spawn(
    "window",
    () => ({ start() {}, buffer: new t.student.cyclic_buffer.CyclicBuffer<Pod>(bounds) }),
    { observe: ({ buffer }) => observeJson(buffer) },
  );
  const { buffer } = host.component!;
  return {
    buffer,
    /** Pushes events of these versions, at a time in ms; what each push answered. */
    push(versions: readonly number[], at = 0): boolean[] {
      return versions.map((version) => {
        sim.note(`push ${version} at ${at / 1000} s`);
        const left = buffer.push(cacheEvent("MODIFIED", pod("web", version), { at }));
        host.observe();
        return left;
      });
    },
    since: (version: number): number[] =>
      buffer.since(version).map(({ resourceVersion }) => resourceVersion),
  };
}

const from = (first: number, count: number): number[] =>
  Array.from({ length: count }, (_, i) => first + i);

export function windowTests(lab: Builder): void {
  lab.test(
    "window.since",
    {
      en: "since(version) returns all newer events, the oldest first",
      zh: "since(version) 返回更新的事件，最旧的在前",
    },
    (t) => {
      const { push, since } = windowOf(t, { lowerBoundCapacity: 8 });
      t.expect(since(0), { en: "since(0) of an empty window", zh: "空窗口的 since(0)" }).toEqual(
        [],
      );
      push([3, 7, 8, 12]);
      t.expect([0, 3, 5, 8, 12, 40].map(since), {
        en: "After events 3, 7, 8 and 12: since(0), since(3), since(5), since(8), since(12), since(40)",
        zh: "推入了事件 3、7、8、12：since(0)、since(3)、since(5)、since(8)、since(12)、since(40)",
      }).toEqual([[3, 7, 8, 12], [7, 8, 12], [7, 8, 12], [12], [], []]);
    },
  );

  lab.test(
    "window.slides",
    { en: "A full window drops its oldest event", zh: "窗口满了，移除最旧的事件" },
    (t) => {
      const { buffer, push, since } = windowOf(t, { lowerBoundCapacity: 4, upperBoundCapacity: 4 });
      t.expect(push(from(1, 6)), {
        en: "Capacity 4, and six events. What each push returns, which is true if an event was dropped",
        zh: "容量 4，推入六个事件：push 每次的返回值（是否移除了事件）",
      }).toEqual([false, false, false, false, true, true]);
      t.expect([since(0), since(4), buffer.oldest?.resourceVersion], {
        en: "since(0), since(4), and the version of the oldest event",
        zh: "since(0)、since(4)，以及 oldest 的版本",
      }).toEqual([[3, 4, 5, 6], [5, 6], 3]);
      push(from(7, 9));
      t.expect(since(0), {
        en: "since(0) after nine more events",
        zh: "再推入九个事件之后的 since(0)",
      }).toEqual([12, 13, 14, 15]);
    },
  );

  lab.test(
    "window.grows",
    {
      en: "If all events in a full window are fresh, its capacity doubles, up to the upper limit",
      zh: "满的窗口里全是新事件时容量翻倍，直到上限",
    },
    (t) => {
      const { buffer, push, since } = windowOf(t, {
        lowerBoundCapacity: 4,
        upperBoundCapacity: 12,
      });
      push(from(1, 6), 1_000);
      t.expect([buffer.capacity, since(0)], {
        en: "Lower limit 4, upper limit 12, and six events within a second. The capacity, and since(0)",
        zh: "下限 4，上限 12，一秒之内六个事件：容量，以及 since(0)",
      }).toEqual([8, from(1, 6)]);
      push(from(7, 8), 2_000);
      t.expect([buffer.capacity, since(0)], {
        en: "After eight more events. The capacity, which must not exceed 12, and since(0)",
        zh: "再来八个：容量（8 的两倍超过了上限），以及 since(0)",
      }).toEqual([12, from(3, 12)]);
      const old = windowOf(t, { lowerBoundCapacity: 4, upperBoundCapacity: 12 });
      old.push(from(1, 4), 0);
      old.push([5], 75_000);
      t.expect([old.buffer.capacity, old.since(0)], {
        en: "Four events at 0 s and one at 75 s, when the oldest is no longer fresh. The capacity, and since(0)",
        zh: "0 s 时四个事件，75 s 时一个：最旧的已经不新了。容量，以及 since(0)",
      }).toEqual([4, from(2, 4)]);
    },
  );

  lab.test(
    "window.shrinks",
    {
      en: "If a window is too large, its capacity is halved, and the latest events stay",
      zh: "过大的窗口容量减半，保留最新的事件",
    },
    (t) => {
      const { buffer, push, since } = windowOf(t, {
        lowerBoundCapacity: 4,
        upperBoundCapacity: 16,
      });
      push(from(1, 16), 0);
      t.expect(buffer.capacity, {
        en: "The capacity after sixteen events at 0 s",
        zh: "0 s 时十六个事件：容量",
      }).toBe(16);
      const left = push([17], 80_000);
      t.expect([buffer.capacity, since(0)], {
        en: "One more event at 80 s. The latest quarter of the full window now covers more than 75 s. The capacity, and since(0)",
        zh: "80 s 时再来一个。满窗口最新的四分之一都已超过 75 s：容量，以及 since(0)",
      }).toEqual([8, from(10, 8)]);
      t.expect(left, {
        en: "What that push returned. Shrinking has dropped events, so it must be true",
        zh: "这次 push 的返回值：缩小容量时移除了事件",
      }).toEqual([true]);
      push(from(18, 20), 81_000);
      push(from(38, 2), 82_000);
      t.expect(since(34), {
        en: "since(34) after many more events",
        zh: "又来了许多事件：since(34)",
      }).toEqual(from(35, 5));
    },
  );

  lab.test(
    "window.resize-edges",
    {
      en: "A window is resized only when it is full, and the age of one exact event decides",
      zh: "窗口满了才调整容量，依据的是特定位置上事件的年龄",
    },
    (t) => {
      /** The capacity after one more push at 75 s, if the events so far came at these times. */
      const expectCapacity = (times: readonly number[], expected: number) => {
        const { buffer, push } = windowOf(t, { lowerBoundCapacity: 5, upperBoundCapacity: 20 });
        for (const [i, at] of times.entries()) push([i + 1], at);
        push([times.length + 1], 75_000);
        t.expect(buffer.capacity, {
          en: `Lower limit 5, upper limit 20, and events at ${times.join(", ")} ms. The capacity after one more at 75000 ms`,
          zh: `下限 5，上限 20，各事件的时间是 ${times.join("、")} ms。75000 ms 时再推入一个之后的容量`,
        }).toBe(expected);
      };
      expectCapacity([1, 1, 1, 1], 5);
      expectCapacity([1, 1, 1, 1, 1], 10);
      expectCapacity([0, 1, 1, 1, 1], 5);
      expectCapacity([0, 0, 0, 0, 0, 0, 0, 0, 0], 10);
      expectCapacity([0, 0, 0, 0, 0, 0, 0, 0, 1, 1], 10);
      expectCapacity([0, 0, 0, 0, 0, 0, 0, 0, 0, 1], 5);
      expectCapacity([...Array<number>(16).fill(0), 1, 1, 1, 1], 10);
    },
  );

  lab.test(
    "window.halves",
    {
      en: "The capacity is halved only once, and not below the lower limit",
      zh: "容量每次只减半一次，且不低于下限",
    },
    (t) => {
      for (const [lowerBoundCapacity, upperBoundCapacity, expected] of [
        [3, 12, 6],
        [4, 6, 4],
      ] as const) {
        const { buffer, push } = windowOf(t, { lowerBoundCapacity, upperBoundCapacity });
        push(from(1, upperBoundCapacity), 0);
        push([20], 80_000);
        t.expect(buffer.capacity, {
          en: `The lower limit is ${lowerBoundCapacity}, and the window is full with ${upperBoundCapacity} events from 0 s. Its capacity after one more at 80 s`,
          zh: `下限是 ${lowerBoundCapacity}，窗口里装满了 0 s 时的 ${upperBoundCapacity} 个事件。80 s 时再推入一个之后的容量`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "window.grows-wrapped",
    {
      en: "A window that has wrapped around keeps its events in order when it grows",
      zh: "已经绕回的窗口扩容后，事件的顺序不变",
    },
    (t) => {
      const { push, since } = windowOf(t, { lowerBoundCapacity: 4, upperBoundCapacity: 8 });
      push(from(1, 4), 0);
      push(from(5, 4), 80_000);
      t.expect(
        { dropped: push([9], 80_000)[0], events: since(0) },
        {
          en: "Capacity 4. Events 5 to 8 have replaced four old ones, and event 9 makes the window grow. What that push returns, and since(0)",
          zh: "容量 4。事件 5～8 挤掉了四个旧事件，事件 9 使窗口扩容。这次 push 的返回值，以及 since(0)",
        },
      ).toEqual({ dropped: false, events: from(5, 5) });
    },
  );

  lab.test(
    "window.clear",
    {
      en: "A cleared window is empty, and can be filled again",
      zh: "清空之后窗口是空的，还可以继续使用",
    },
    (t) => {
      const { buffer, push, since } = windowOf(t, { lowerBoundCapacity: 3, upperBoundCapacity: 3 });
      push(from(1, 5));
      buffer.clear();
      t.expect(
        { size: buffer.size, oldest: buffer.oldest, events: since(0) },
        { en: "The window after five events and clear()", zh: "推入五个事件再 clear() 之后的窗口" },
      ).toEqual({ size: 0, oldest: undefined, events: [] });
      t.expect(
        { dropped: push([9])[0], oldest: buffer.oldest?.resourceVersion, events: since(0) },
        {
          en: "What the next push, of event 9, returns, and the window after it",
          zh: "接着推入事件 9：push 的返回值，以及之后的窗口",
        },
      ).toEqual({ dropped: false, oldest: 9, events: [9] });
    },
  );
}
