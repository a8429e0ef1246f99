import type { Pod } from "@reconcile/api";
import { expectEach, numberCases } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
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
        const left = buffer.push(frozen(cacheEvent("MODIFIED", pod("web", version), { at })));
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
      en: "since(version) returns all newer events, oldest first",
      zh: "since(version) 返回更新的事件，最旧的在前",
    },
    (t) => {
      const { push, since } = windowOf(t, { lowerBoundCapacity: 8 });
      t.expect(since(0), {
        en: "since(0) should return nothing for an empty window",
        zh: "窗口为空时，since(0) 应返回空列表",
      }).toEqual([]);
      push([3, 7, 8, 12]);
      t.expect(Object.fromEntries([0, 3, 5, 8, 12, 40].map((v) => [`since(${v})`, since(v)])), {
        en: "The window holds events 3, 7, 8 and 12. since(v) should return those newer than v",
        zh: "窗口里有事件 3、7、8、12。since(v) 应返回版本大于 v 的事件",
      }).toEqual({
        "since(0)": [3, 7, 8, 12],
        "since(3)": [7, 8, 12],
        "since(5)": [7, 8, 12],
        "since(8)": [12],
        "since(12)": [],
        "since(40)": [],
      });
    },
  );

  lab.test(
    "window.slides",
    { en: "A full window drops its oldest event", zh: "窗口满了，移除最旧的事件" },
    (t) => {
      const { buffer, push, since } = windowOf(t, { lowerBoundCapacity: 4, upperBoundCapacity: 4 });
      expectEach(
        t,
        push(from(1, 6)),
        {
          en: "The capacity is 4, and six events are pushed. Only the last two pushes drop an event, so only they should return true",
          zh: "容量为 4，推入六个事件。只有最后两次 push 移除了事件，所以只有它们应返回 true",
        },
        numberCases(6, { en: "The result of push #", zh: "第 # 次 push 的返回值" }),
      ).toEqual([false, false, false, false, true, true]);
      t.expect(
        { "since(0)": since(0), "since(4)": since(4), oldest: buffer.oldest?.resourceVersion },
        {
          en: "After six pushes, a window of capacity 4 should hold events 3 to 6",
          zh: "推入六个事件后，容量为 4 的窗口里应是事件 3 到 6",
        },
      ).toEqual({ "since(0)": [3, 4, 5, 6], "since(4)": [5, 6], oldest: 3 });
      push(from(7, 9));
      t.expect(since(0), {
        en: "After fifteen pushes into a window of capacity 4, since(0) should return the latest four events",
        zh: "向容量为 4 的窗口 push 十五次之后，since(0) 应返回最新的四个事件",
      }).toEqual([12, 13, 14, 15]);
    },
  );

  lab.test(
    "window.grows",
    {
      en: "A window that is full of recent events doubles its capacity, up to the maximum",
      zh: "窗口已满且事件都很新时，容量翻倍，直到上限",
    },
    (t) => {
      const { buffer, push, since } = windowOf(t, {
        lowerBoundCapacity: 4,
        upperBoundCapacity: 12,
      });
      push(from(1, 6), 1_000);
      t.expect(
        { capacity: buffer.capacity, "since(0)": since(0) },
        {
          en: "Six events arrive within a second, so the capacity should double from 4 to 8 and keep them all",
          zh: "一秒内到达六个事件，容量应从 4 翻倍到 8，并保留全部事件",
        },
      ).toEqual({ capacity: 8, "since(0)": from(1, 6) });
      push(from(7, 8), 2_000);
      t.expect(
        { capacity: buffer.capacity, "since(0)": since(0) },
        {
          en: "Fourteen recent events arrive in a window that starts with capacity 4. The capacity should stop at the maximum of 12",
          zh: "初始容量为 4 的窗口在短时间内收到十四个事件。容量应止于上限 12",
        },
      ).toEqual({ capacity: 12, "since(0)": from(3, 12) });
      const old = windowOf(t, { lowerBoundCapacity: 4, upperBoundCapacity: 12 });
      old.push(from(1, 4), 0);
      old.push([5], 75_000);
      t.expect(
        { capacity: old.buffer.capacity, "since(0)": old.since(0) },
        {
          en: "Four events arrive at 0 s and one at 75 s. The oldest is no longer fresh, so the window should drop it instead of growing",
          zh: "0 秒时到达四个事件，75 秒时又到达一个。最旧的事件已满 75 秒，所以应移除它，而不是扩容",
        },
      ).toEqual({ capacity: 4, "since(0)": from(2, 4) });
    },
  );

  lab.test(
    "window.shrinks",
    {
      en: "An oversized window halves its capacity and keeps the latest events",
      zh: "过大的窗口容量减半，保留最新的事件",
    },
    (t) => {
      const { buffer, push, since } = windowOf(t, {
        lowerBoundCapacity: 4,
        upperBoundCapacity: 16,
      });
      push(from(1, 16), 0);
      t.expect(buffer.capacity, {
        en: "Sixteen events at 0 s should grow the capacity to 16",
        zh: "0 秒时推入十六个事件，容量应增长到 16",
      }).toBe(16);
      const left = push([17], 80_000);
      t.expect(
        { capacity: buffer.capacity, "since(0)": since(0) },
        {
          en: "Sixteen events at 0 s fill a window of capacity 16, and one more arrives at 80 s. Even the newest quarter of the window is older than 75 s, so the capacity should halve",
          zh: "0 秒时的十六个事件填满了容量为 16 的窗口，80 秒时又到达一个。窗口里最新的四分之一也已超过 75 秒，所以容量应减半",
        },
      ).toEqual({ capacity: 8, "since(0)": from(10, 8) });
      t.expect(left, {
        en: "A push halved a full window from 16 to 8. That dropped events, so push should return true",
        zh: "一次 push 使已满的窗口从 16 缩小到 8。这移除了事件，所以 push 应返回 true",
      }).toEqual([true]);
      push(from(18, 20), 81_000);
      push(from(38, 2), 82_000);
      t.expect(since(34), {
        en: "The window shrank from 16 to 8, and then got events 18 to 39. since(34) should return the newer events in order",
        zh: "窗口从 16 缩小到 8，随后收到事件 18 到 39。since(34) 应按顺序返回更新的事件",
      }).toEqual(from(35, 5));
    },
  );

  lab.test(
    "window.resize-edges",
    {
      en: "A window is resized only when full, based on the age of the events at specific positions",
      zh: "窗口满了才调整容量，依据是特定位置的事件存在了多久",
    },
    (t) => {
      /** The capacity after one more push at 75 s, if the events so far came at these times. */
      const expectCapacity = (times: readonly number[], expected: number) => {
        const { buffer, push } = windowOf(t, { lowerBoundCapacity: 5, upperBoundCapacity: 20 });
        for (const [i, at] of times.entries()) push([i + 1], at);
        push([times.length + 1], 75_000);
        t.expect(buffer.capacity, {
          en: `The capacity can range from 5 to 20. Events arrived at ${times.join(", ")} ms, and one more at 75000 ms. The resulting capacity is wrong`,
          zh: `容量范围是 5 到 20。事件分别在 ${times.join("、")} ms 到达，75000 ms 时又到达一个。此后的容量不对`,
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
      en: "One push halves the capacity at most once, and never below the minimum",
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
          en: `The window is filled with ${upperBoundCapacity} events from 0 s. One more at 80 s should halve the capacity once, but not below ${lowerBoundCapacity}`,
          zh: `窗口里装满了 0 秒时的 ${upperBoundCapacity} 个事件。80 秒时再推入一个，容量应减半一次，但不低于 ${lowerBoundCapacity}`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "window.grows-wrapped",
    {
      en: "A window that has wrapped around keeps its events in order when it grows",
      zh: "环形缓冲区回绕之后再扩容，事件的顺序不变",
    },
    (t) => {
      const { push, since } = windowOf(t, { lowerBoundCapacity: 4, upperBoundCapacity: 8 });
      push(from(1, 4), 0);
      push(from(5, 4), 80_000);
      t.expect(
        { dropped: push([9], 80_000)[0], events: since(0) },
        {
          en: "Events 5 to 8 replaced four older ones, and event 9 makes the window grow. It should keep events 5 to 9 in order",
          zh: "事件 5 到 8 挤掉了四个旧事件，事件 9 使窗口扩容。窗口应按顺序保留事件 5 到 9",
        },
      ).toEqual({ dropped: false, events: from(5, 5) });
    },
  );

  lab.test(
    "window.clear",
    {
      en: "A cleared window is empty and can be reused",
      zh: "清空之后窗口是空的，还可以继续使用",
    },
    (t) => {
      const { buffer, push, since } = windowOf(t, { lowerBoundCapacity: 3, upperBoundCapacity: 3 });
      push(from(1, 5));
      buffer.clear();
      t.expect(
        { size: buffer.size, oldest: buffer.oldest, events: since(0) },
        { en: "The window should be empty after clear()", zh: "clear() 之后窗口应为空" },
      ).toEqual({ size: 0, oldest: undefined, events: [] });
      t.expect(
        { dropped: push([9])[0], oldest: buffer.oldest?.resourceVersion, events: since(0) },
        {
          en: "After clear(), pushing event 9 should drop nothing and make it the only event",
          zh: "clear() 之后推入事件 9，不应移除任何事件，且窗口里只有它",
        },
      ).toEqual({ dropped: false, oldest: 9, events: [9] });
    },
  );
}
