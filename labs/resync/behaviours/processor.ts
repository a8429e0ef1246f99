import type { Pod } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { Recorder } from "@/labs/world/pod-watch/recorder";
import { pod } from "@/labs/world/pod-watch/pods";
import { informerStateJson } from "@/labs/world/pod-watch/observe";
import { listener } from "./listener";
import type { Builder, Context } from "./student";

/** A student's processor that runs, with a listener for each period. */
function processor(t: Context, periods: readonly number[]) {
  const sim = t.sim();
  const recorders = periods.map(() => new Recorder());
  const host = sim.spawn(
    "processor",
    ({ clock }) => {
      const tested = new t.student.shared_processor.SharedProcessor<Pod>(clock);
      const listeners = periods.map((period, i) => listener(t, recorders[i]!, period));
      for (const one of listeners) tested.addListener(one);
      return { tested, listeners, start: () => tested.run() };
    },
    { observe: ({ tested }) => informerStateJson({ processor: tested }) },
  );
  const { tested, listeners } = host.component!;
  /** Distributes an update of web to the same version, and tells who heard of it. */
  const resync = async (version: number) => {
    tested.distribute(
      { type: "update", oldObj: pod("web", version), newObj: pod("web", version) },
      true,
    );
    await sim.advance(0);
    return recorders.map((recorder) => recorder.take().length);
  };
  return { sim, tested, listeners, recorders, resync };
}

export function processorTests(lab: Builder): void {
  lab.test(
    "processor.distribute",
    {
      en: "Changes go to all listeners, unchanged objects only to those that take part in the resync",
      zh: "变化发给所有监听器，没变的对象只发给正在 resync 的",
    },
    async (t) => {
      const { sim, tested, recorders, resync } = processor(t, [0, 1_000]);
      tested.distribute({ type: "add", newObj: pod("web", 1), isInInitialList: false }, false);
      await sim.advance(0);
      t.expect(
        recorders.map((recorder) => recorder.take().length),
        {
          en: "An add was distributed with sync false, to one listener with period 0 and one with 1000. How many notifications each got",
          zh: "分发一次新增（sync 为 false），监听器的周期分别为 0 和 1000。各自得到的通知数",
        },
      ).toEqual([1, 1]);
      t.expect(await resync(1), {
        en: "An unchanged web@1 was distributed with sync true, before any resync. As in client-go, every listener takes part at first, so that none misses a relist. How many notifications each got",
        zh: "还没有任何 resync 时分发没变的 web@1（sync 为 true）：与 client-go 一样，一开始所有监听器都参与，不会有监听器错过重新 list。各自得到的通知数",
      }).toEqual([1, 1]);
      await sim.advance(1_000);
      tested.shouldResync();
      t.expect(await resync(1), {
        en: "shouldResync() was called after 1000 ms, so only the second listener takes part now. How many notifications each got",
        zh: "1000 ms 之后调用 shouldResync()：现在只有第二个监听器参与。各自得到的通知数",
      }).toEqual([0, 1]);
      tested.distribute({ type: "update", oldObj: pod("web", 1), newObj: pod("web", 2) }, false);
      await sim.advance(0);
      t.expect(
        recorders.map((recorder) => recorder.take().length),
        {
          en: "A real change during the resync. How many notifications each got",
          zh: "resync 期间的一次真正的变化：各自得到的通知数",
        },
      ).toEqual([1, 1]);
      t.expect(await resync(2), {
        en: "One more unchanged object, without another shouldResync(). The second listener still takes part. How many notifications each got",
        zh: "没有再调用 shouldResync()，又分发一个没变的对象。第二个监听器仍然参与。各自得到的通知数",
      }).toEqual([0, 1]);
    },
  );

  lab.test(
    "processor.should-resync",
    { en: "Only listeners that are due take part in a resync", zh: "只有到期的监听器参与" },
    async (t) => {
      const { sim, tested, resync } = processor(t, [2_000, 3_000]);
      const said: unknown[] = [];
      for (let second = 1; second <= 6; second++) {
        await sim.advance(1_000);
        said.push([tested.shouldResync(), await resync(1)]);
      }
      t.expect(said, {
        en: "The periods are 2000 and 3000. For each second: shouldResync(), and how many notifications each listener got for an unchanged object after that",
        zh: "周期为 2000 和 3000。每秒：shouldResync()，以及之后谁得到没变的对象",
      }).toEqual([
        [false, [0, 0]],
        [true, [1, 0]],
        [true, [0, 1]],
        [true, [1, 0]],
        [false, [0, 0]],
        [true, [1, 1]],
      ]);
    },
  );

  lab.test(
    "processor.check-period",
    {
      en: "A new check period changes each period, starting from the requested one",
      zh: "检查周期改变后，按各监听器要求的周期重新计算",
    },
    (t) => {
      const tested = new t.student.shared_processor.SharedProcessor<Pod>(t.sim().clock);
      const cases = [
        [0, 0],
        [1_000, 2_000],
        [3_000, 3_000],
      ] as const;
      const listeners = cases.map(([requested]) =>
        listener(t, new Recorder(), requested && 5_000, 0, requested),
      );
      for (const one of listeners) tested.addListener(one);
      tested.resyncCheckPeriodChanged(9_000);
      tested.resyncCheckPeriodChanged(2_000);
      for (const [i, [requested, expected]] of cases.entries()) {
        const one = listeners[i]!;
        one.determineNextResync(0);
        t.expect([1_000, 2_000, 3_000, 5_000, 9_000].find((now) => one.shouldResync(now)) ?? 0, {
          en: `The period of a listener that requested ${requested}, after resyncCheckPeriodChanged(9000) and then (2000). 0 means never`,
          zh: `监听器要求的周期是 ${requested}。先后调用 resyncCheckPeriodChanged(9000) 和 (2000) 之后，它的周期（0 表示从不）`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "processor.late",
    {
      en: "A listener that is added later is started, and one that is removed is stopped",
      zh: "运行中加入的监听器也会运行，移除的会停止",
    },
    async (t) => {
      const { sim, tested, listeners, recorders, resync } = processor(t, [0]);
      await sim.advance(10);
      const late = new Recorder();
      tested.addListener(listener(t, late, 0));
      tested.distribute({ type: "add", newObj: pod("web", 1), isInInitialList: false }, false);
      await sim.advance(0);
      tested.removeListener(listeners[0]!);
      tested.removeListener(listeners[0]!);
      tested.distribute({ type: "add", newObj: pod("db", 2), isInInitialList: false }, false);
      await sim.advance(0);
      t.expect([recorders[0]?.take(), late.take()], {
        en: "There is one listener, and a second one is added. web is distributed; the first listener is removed (twice); db is distributed. What each was called with",
        zh: "先有一个监听器；加入第二个；分发 web；移除第一个（两次）；分发 db。各自得到的内容",
      }).toEqual([["add web@1"], ["add web@1", "add db@2"]]);
      tested.shouldResync();
      const newest = new Recorder();
      tested.addListener(listener(t, newest, 0));
      await resync(1);
      t.expect(newest.take(), {
        en: "A listener with period 0 is added after shouldResync(), then an unchanged web@1 is distributed. A new listener takes part at first. What it was called with",
        zh: "shouldResync() 之后加入一个周期为 0 的监听器，随后分发没变的 web@1。新的监听器一开始总是参与。它得到的内容",
      }).toEqual(["update web@1 to web@1"]);
    },
  );

  lab.test(
    "processor.buffered",
    {
      en: "A listener works through its buffer only between run and its removal or stop",
      zh: "监听器只在 run 之后、被移除或 stop 之前处理缓冲区",
    },
    async (t) => {
      const sim = t.sim();
      const tested = new t.student.shared_processor.SharedProcessor<Pod>(sim.clock);
      const recorders = [1, 2, 3].map(() => new Recorder(() => sim.clock.sleep(100)));
      const [removed, ...others] = recorders.map((recorder, i) =>
        listener(t, recorder, i === 0 ? 10 : 0),
      );
      for (const one of [removed!, ...others]) tested.addListener(one);
      for (const name of ["a", "b", "c"])
        tested.distribute({ type: "add", newObj: pod(name, 1), isInInitialList: false }, false);
      const expectCalls = async (ms: number, expected: number[], when: Text): Promise<void> => {
        await sim.advance(ms);
        t.expect(
          recorders.map(({ heard }) => heard.length),
          {
            en: `Three listeners have three notifications each, and a call takes 100 ms. How many calls each has begun ${when.en}`,
            zh: `三个监听器各有三条通知，每次调用需要 100 ms。${when.zh}，各自已开始的调用数`,
          },
        ).toEqual(expected);
      };
      await expectCalls(50, [0, 0, 0], { en: "before run()", zh: "run() 之前" });
      void tested.run();
      await expectCalls(50, [1, 1, 1], { en: "50 ms after run()", zh: "run() 之后 50 ms" });
      tested.removeListener(removed!);
      await expectCalls(100, [1, 2, 2], {
        en: "after 150 ms, if the first was removed at 50 ms",
        zh: "第一个在 50 ms 时被移除，到 150 ms 时",
      });
      t.expect(tested.shouldResync(), {
        en: "shouldResync() after the only listener with a period was removed",
        zh: "唯一有周期的监听器被移除之后，shouldResync() 的结果",
      }).toBe(false);
      tested.stop();
      await expectCalls(500, [1, 2, 2], {
        en: "in the end, if stop() was called at 150 ms",
        zh: "在 150 ms 时调用 stop()，到最后",
      });
    },
  );

  lab.test(
    "processor.stop",
    {
      en: "After stop, run resolves once the handler calls in progress have returned",
      zh: "stop 之后，等正在进行的调用返回，run 就结束",
    },
    async (t) => {
      const sim = t.sim();
      const tested = new t.student.shared_processor.SharedProcessor<Pod>(sim.clock);
      tested.addListener(listener(t, new Recorder(() => sim.clock.sleep(500)), 0));
      let ended = "running";
      void tested.run().then(() => {
        ended = `ended at ${sim.now}`;
      });
      tested.distribute({ type: "add", newObj: pod("web", 1), isInInitialList: false }, false);
      await sim.advance(100);
      tested.stop();
      await sim.advance(5_000);
      t.expect(ended, {
        en: "stop() was called at 100, while a handler was busy until 500. When run() resolved",
        zh: "100 时调用 stop()，处理函数要工作到 500。run() 何时结束",
      }).toBe("ended at 500");
      const empty = new t.student.shared_processor.SharedProcessor<Pod>(sim.clock);
      const begin = sim.now;
      let state = "running";
      void empty.run().then(() => {
        state = `ended after ${sim.now - begin}`;
      });
      await sim.advance(100);
      t.expect(state, {
        en: "run() of a processor without listeners, 100 ms later. It must wait for stop(), because listeners may still be added",
        zh: "还没有监听器的 SharedProcessor，run() 在 100 ms 之后的状态：它要等 stop()，因为之后还可能加入监听器",
      }).toBe("running");
      const gone = listener(t, new Recorder(), 0);
      empty.addListener(gone);
      empty.addListener(listener(t, new Recorder(() => sim.clock.sleep(500)), 0));
      empty.distribute({ type: "add", newObj: pod("web", 1), isInInitialList: false }, false);
      await sim.advance(100);
      empty.removeListener(gone);
      empty.stop();
      await sim.advance(5_000);
      t.expect(state, {
        en: "Two listeners were added at 100, and one of them is busy until 600. The other was removed at 200; then came stop(). When run() resolved. It must wait for a listener that was added later, but not for one that was removed",
        zh: "100 时加入两个监听器，其中一个要工作到 600；200 时移除另一个，随后 stop()。run() 何时结束：之后加入的监听器也要等，移除的则早已停止",
      }).toBe("ended after 600");
    },
  );

  lab.test(
    "period.jitter",
    {
      en: "Each informer gets its own period, between the minimum and twice that",
      zh: "每个 Informer 的周期各不相同，在最小值与其两倍之间",
    },
    (t) => {
      const { random } = t.sim();
      const next = t.student.resync_period.resyncPeriod(10_000, random);
      const drawn = Array.from({ length: 20 }, next);
      t.expect(Math.min(...drawn), {
        en: "resyncPeriod(10000, random), called 20 times. The shortest period, which must be at least 10,000",
        zh: "resyncPeriod(10000, random) 调用 20 次：最短的周期，至少应为 10,000",
      }).toBeGreaterThanOrEqual(10_000);
      t.expect(Math.max(...drawn), {
        en: "The longest period, which must be at most 20,000",
        zh: "最长的周期，至多应为 20,000",
      }).toBeLessThanOrEqual(20_000);
      t.expect(new Set(drawn.map(Math.round)).size > 15, {
        en: "Whether they differ. If they were all the same, all informers would resync at the same moment",
        zh: "各个周期是否不同：如果只抽一次随机数，所有 Informer 就会同时 resync",
      }).toBe(true);
      const many = Array.from({ length: 200 }, next);
      t.expect([many.some((period) => period < 12_000), many.some((period) => period > 18_000)], {
        en: "Whether 200 periods use the whole range: is one below 12,000, and is one above 18,000",
        zh: "200 个周期是否覆盖整个范围：有没有小于 12,000 的，有没有大于 18,000 的",
      }).toEqual([true, true]);
    },
  );
}
