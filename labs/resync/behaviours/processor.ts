import type { Pod } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { Recorder } from "@/labs/world/pod-watch/recorder";
import { pod } from "@/labs/world/pod-watch/pods";
import { informerStateJson } from "@/labs/world/pod-watch/observe";
import { booleanType, checkReturnType } from "@/labs/world/testing/return-type";
import { expectEach, numberCases } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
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
      frozen({ type: "update", oldObj: pod("web", version), newObj: pod("web", version) }),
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
      zh: "变化通知所有监听器，未变的对象只通知参与 resync 的监听器",
    },
    async (t) => {
      const { sim, tested, recorders, resync } = processor(t, [0, 1_000]);
      tested.distribute(
        frozen({ type: "add", newObj: pod("web", 1), isInInitialList: false }),
        false,
      );
      await sim.advance(0);
      expectEach(
        t,
        recorders.map((recorder) => recorder.take().length),
        {
          en: "An add with sync false should reach both listeners, whatever their periods",
          zh: "sync 为 false 的新增应通知两个监听器，与它们的周期无关",
        },
        numberCases(2, { en: "Notifications for listener #", zh: "第 # 个监听器收到的通知数" }),
      ).toEqual([1, 1]);

      expectEach(
        t,
        await resync(1),
        {
          en: "Before the first shouldResync(), every listener takes part, so an unchanged object should reach both",
          zh: "第一次 shouldResync() 之前，所有监听器都参与，所以未变的对象应通知两者",
        },
        numberCases(2, { en: "Notifications for listener #", zh: "第 # 个监听器收到的通知数" }),
      ).toEqual([1, 1]);

      await sim.advance(1_000);
      tested.shouldResync();
      expectEach(
        t,
        await resync(1),
        {
          en: "Only the second listener was due at shouldResync(), so only it should get an unchanged object",
          zh: "调用 shouldResync() 时只有第二个监听器到期，未变的对象只应通知它",
        },
        numberCases(2, { en: "Notifications for listener #", zh: "第 # 个监听器收到的通知数" }),
      ).toEqual([0, 1]);

      tested.distribute({ type: "update", oldObj: pod("web", 1), newObj: pod("web", 2) }, false);
      await sim.advance(0);
      expectEach(
        t,
        recorders.map((recorder) => recorder.take().length),
        {
          en: "A real change during a resync should reach both listeners",
          zh: "resync 期间真正的变化应通知两个监听器",
        },
        numberCases(2, { en: "Notifications for listener #", zh: "第 # 个监听器收到的通知数" }),
      ).toEqual([1, 1]);
      expectEach(
        t,
        await resync(2),
        {
          en: "The second listener should keep taking part until the next shouldResync()",
          zh: "下一次 shouldResync() 之前，第二个监听器应继续参与",
        },
        numberCases(2, { en: "Notifications for listener #", zh: "第 # 个监听器收到的通知数" }),
      ).toEqual([0, 1]);
    },
  );

  lab.test(
    "processor.should-resync",
    {
      en: "Only listeners that are due take part in a resync",
      zh: "只有到期的监听器才参与 resync",
    },
    async (t) => {
      const { sim, tested, resync } = processor(t, [2_000, 3_000]);
      const said: unknown[] = [];
      for (let second = 1; second <= 6; second++) {
        await sim.advance(1_000);
        const shouldResync = tested.shouldResync();
        const [toFirst, toSecond] = await resync(1);
        said.push({ shouldResync, notifications: { toFirst, toSecond } });
      }
      expectEach(
        t,
        said,
        {
          en: "Two listeners have periods of 2000 and 3000 ms. Each should get unchanged objects only when it is due",
          zh: "两个监听器的周期是 2000 ms 和 3000 ms，各自只应在到期时收到未变的对象",
        },
        numberCases(6, { en: "At # s", zh: "第 # 秒" }),
      ).toEqual([
        { shouldResync: false, notifications: { toFirst: 0, toSecond: 0 } },
        { shouldResync: true, notifications: { toFirst: 1, toSecond: 0 } },
        { shouldResync: true, notifications: { toFirst: 0, toSecond: 1 } },
        { shouldResync: true, notifications: { toFirst: 1, toSecond: 0 } },
        { shouldResync: false, notifications: { toFirst: 0, toSecond: 0 } },
        { shouldResync: true, notifications: { toFirst: 1, toSecond: 1 } },
      ]);
    },
  );

  lab.test(
    "processor.check-period",
    {
      en: "A new check period recalculates each listener's period from its requested one",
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
        t.expect(
          [1_000, 2_000, 3_000, 5_000, 9_000].find((now) =>
            checkReturnType(t, "shouldResync", booleanType, one.shouldResync(now)),
          ) ?? 0,
          {
            en: `A listener requested a period of ${requested} ms. The check period changed to 9000 ms, then to 2000 ms, so the listener's period should be recalculated from that request. Resulting period (0 means never)`,
            zh: `监听器要求的周期是 ${requested}。检查周期先变为 9000，再变为 2000，应按最初的要求重新计算。最终的周期（0 表示不做 resync）`,
          },
        ).toBe(expected);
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
      t.expect(
        { first: recorders[0]?.take(), second: late.take() },
        {
          en: 'The test added a second listener, distributed "web", removed the first listener twice, and distributed "db". Both should get "web", and only the second should get "db". Notifications delivered by each listener',
          zh: "测试加入第二个监听器，分发 web，两次移除第一个监听器，再分发 db。两者都应收到 web，只有第二个应收到 db。各自收到的通知",
        },
      ).toEqual({ first: ["add web@1"], second: ["add web@1", "add db@2"] });
      tested.shouldResync();
      const newest = new Recorder();
      tested.addListener(listener(t, newest, 0));
      await resync(1);
      t.expect(newest.take(), {
        en: "A listener that is added after shouldResync() takes part at first, so it should get an unchanged object even with period 0. Calls to the handler",
        zh: "shouldResync() 之后加入的监听器一开始总是参与，即使周期为 0 也应收到未变的对象。收到的通知",
      }).toEqual(["update web@1 to web@1"]);
    },
  );

  lab.test(
    "processor.buffered",
    {
      en: "A listener delivers notifications only after run, and until it is removed or stopped",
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
        expectEach(
          t,
          recorders.map(({ heard }) => heard.length),
          {
            en: "Three listeners have three notifications each, and a handler call takes 100 ms. Each should deliver only while it is running",
            zh: "三个监听器各有三条通知，每次调用需要 100 ms。监听器只应在运行期间处理通知",
          },
          numberCases(3, {
            en: `Calls started by listener # ${when.en}`,
            zh: `${when.zh}，第 # 个监听器已开始的调用数`,
          }),
        ).toEqual(expected);
      };
      await expectCalls(50, [0, 0, 0], { en: "before run()", zh: "run() 之前" });
      void tested.run();
      await expectCalls(50, [1, 1, 1], { en: "50 ms after run()", zh: "run() 之后 50 ms" });
      tested.removeListener(removed!);
      await expectCalls(100, [1, 2, 2], {
        en: "at 150 ms, after the first listener was removed at 50 ms",
        zh: "第一个监听器在 50 ms 时被移除，到 150 ms 时",
      });
      t.expect(tested.shouldResync(), {
        en: "The only listener with a nonzero period was removed, so shouldResync() should be false",
        zh: "唯一一个周期不为 0 的监听器已被移除，shouldResync() 应为 false",
      }).toBe(false);
      tested.stop();
      await expectCalls(500, [1, 2, 2], {
        en: "at the end, after stop() at 150 ms",
        zh: "150 ms 时调用 stop() 之后",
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
        en: "stop() was called at 100 ms, while a handler was busy until 500 ms. run() should wait for that handler",
        zh: "100 ms 时调用了 stop()，而处理函数要工作到 500 ms。run() 应等它返回",
      }).toBe("ended at 500");
      const empty = new t.student.shared_processor.SharedProcessor<Pod>(sim.clock);
      const begin = sim.now;
      let state = "running";
      void empty.run().then(() => {
        state = `ended after ${sim.now - begin}`;
      });
      await sim.advance(100);
      t.expect(state, {
        en: "run() should wait for stop() even with no listeners, because some may be added later",
        zh: "即使没有监听器，run() 也应等到 stop()，因为之后还可能加入",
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
        en: "Two listeners were added after run(). One was busy until 600 ms, and the other was removed before stop(). run() should wait for the busy one, and then resolve",
        zh: "run() 之后加入了两个监听器，一个要工作到 600 ms，另一个在 stop() 之前被移除。run() 应等前者完成后结束",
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
        en: "No period from resyncPeriod(10000, random) should be below 10,000. Shortest of 20 periods",
        zh: "resyncPeriod(10000, random) 生成的周期不应小于 10,000。20 个周期中的最小值",
      }).toBeGreaterThanOrEqual(10_000);
      t.expect(Math.max(...drawn), {
        en: "No period should be above 20,000. Longest of 20 periods",
        zh: "周期不应大于 20,000。20 个周期中的最大值",
      }).toBeLessThanOrEqual(20_000);
      t.expect(new Set(drawn.map(Math.round)).size > 15, {
        en: "Each call should return a new random period, or all informers would resync at once. Whether the periods differ",
        zh: "每次调用都应得到新的随机周期，否则所有 Informer 会同时 resync。各个周期是否不同",
      }).toBe(true);
      const many = Array.from({ length: 200 }, next);
      t.expect(
        {
          "some below 12,000": many.some((period) => period < 12_000),
          "some above 18,000": many.some((period) => period > 18_000),
        },
        {
          en: "200 random periods should cover the whole range",
          zh: "200 个随机周期应覆盖整个范围",
        },
      ).toEqual({ "some below 12,000": true, "some above 18,000": true });
    },
  );
}
