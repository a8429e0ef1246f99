import type { Pod, ResourceEventHandler } from "@reconcile/api";
import { Recorder } from "@/labs/world/pod-watch/recorder";
import { expectEach } from "@/labs/world/testing/expect-each";
import type { Builder, Context } from "./student";

export function listener(
  t: Context,
  handler: ResourceEventHandler<Pod>,
  resyncPeriod: number,
  now = 0,
  requestedResyncPeriod = resyncPeriod,
) {
  return new t.student.resync_listener.ResyncListener<Pod>({
    handler,
    upstreamHasSynced: () => true,
    requestedResyncPeriod,
    resyncPeriod,
    now,
  });
}

export function listenerTests(lab: Builder): void {
  lab.test(
    "listener.due",
    {
      en: "A listener is due one period after its last resync",
      zh: "监听器在上一次 resync 的一个周期之后到期",
    },
    (t) => {
      const tested = listener(t, new Recorder(), 3_000, 1_000);
      const said = [3_999, 4_000, 5_500].map((now) => tested.shouldResync(now));
      tested.determineNextResync(5_500);
      said.push(tested.shouldResync(8_499), tested.shouldResync(8_500));
      expectEach(
        t,
        said,
        {
          en: "A listener with a period of 3000 ms was created at 1000 ms, so it should be due from 4000 ms on. After determineNextResync(5500), it should be due from 8500 ms on",
          zh: "周期为 3000 ms 的监听器在 1000 ms 时创建，应从 4000 ms 起到期；determineNextResync(5500) 之后，应从 8500 ms 起到期",
        },
        [3999, 4000, 5500, 8499, 8500].map((now) => `shouldResync(${now})`),
      ).toEqual([false, true, true, false, true]);

      const slower = listener(t, new Recorder(), 1_000, 0);
      slower.setResyncPeriod(3_000);
      const due = [slower.shouldResync(999), slower.shouldResync(1_000)];
      slower.determineNextResync(1_000);
      expectEach(
        t,
        [...due, slower.shouldResync(3_999), slower.shouldResync(4_000)],
        {
          en: "A listener was due at 1000 ms, and setResyncPeriod(3000) should not change that time. After determineNextResync(1000), it should be due from 4000 ms on",
          zh: "监听器原定在 1000 ms 到期，setResyncPeriod(3000) 不应改变它；determineNextResync(1000) 之后，应从 4000 ms 起到期",
        },
        [999, 1000, 3999, 4000].map((now) => `shouldResync(${now})`),
      ).toEqual([false, true, false, true]);

      const never = listener(t, new Recorder(), 0, 0);
      expectEach(
        t,
        [0, 1, 1e9].map((now) => never.shouldResync(now)),
        {
          en: "With a period of 0, shouldResync() should always be false",
          zh: "周期为 0 时，shouldResync() 应始终为 false",
        },
        ["shouldResync(0)", "shouldResync(1)", "shouldResync(1e9)"],
      ).toEqual([false, false, false]);
      never.setResyncPeriod(500);
      t.expect(never.shouldResync(1e9), {
        en: "After setResyncPeriod(500), a listener that had period 0 should become due",
        zh: "周期原为 0 的监听器在 setResyncPeriod(500) 之后应能到期",
      }).toBe(true);

      const raised = listener(t, new Recorder(), 3_000, 0, 1_000);
      const first = [raised.shouldResync(2_999), raised.shouldResync(3_000)];
      raised.determineNextResync(3_000);
      expectEach(
        t,
        [...first, raised.shouldResync(5_999)],
        {
          en: "A listener has requestedResyncPeriod 1000 and resyncPeriod 3000, and should use the latter",
          zh: "监听器的 requestedResyncPeriod 为 1000，resyncPeriod 为 3000，应以后者为准",
        },
        [
          "shouldResync(2999)",
          "shouldResync(3000)",
          {
            en: "shouldResync(5999), after determineNextResync(3000)",
            zh: "determineNextResync(3000) 之后的 shouldResync(5999)",
          },
        ],
      ).toEqual([false, true, false]);

      raised.setResyncPeriod(0);
      raised.determineNextResync(6_000);
      t.expect(raised.shouldResync(1e9), {
        en: "After setResyncPeriod(0), the listener should never be due again",
        zh: "setResyncPeriod(0) 之后，监听器不应再到期",
      }).toBe(false);
    },
  );

  lab.test(
    "listener.period",
    {
      en: "determineResyncPeriod returns at least the check period",
      zh: "determineResyncPeriod 的结果不短于检查周期",
    },
    (t) => {
      const { determineResyncPeriod } = t.student.resync_listener;
      for (const [desired, check, expected] of [
        [5_000, 2_000, 5_000],
        [1_000, 2_000, 2_000],
        [0, 2_000, 0],
        [5_000, 0, 0],
      ] as const) {
        t.expect(determineResyncPeriod(desired, check), {
          en: `determineResyncPeriod(${desired}, ${check}) should return the longer period, or 0 if either is 0`,
          zh: `determineResyncPeriod(${desired}, ${check}) 应返回较长的周期，其中一个为 0 时返回 0`,
        }).toBe(expected);
      }
    },
  );
}
