import type { Pod, ResourceEventHandler } from "@reconcile/api";
import { Recorder } from "@/labs/world/pod-watch/recorder";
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
    { en: "A listener is due one period after its last resync", zh: "监听器记录自己何时该 resync" },
    (t) => {
      const tested = listener(t, new Recorder(), 3_000, 1_000);
      const said = [3_999, 4_000, 5_500].map((now) => tested.shouldResync(now));
      tested.determineNextResync(5_500);
      said.push(tested.shouldResync(8_499), tested.shouldResync(8_500));
      t.expect(said, {
        en: "Created at 1000 with a period of 3000. shouldResync(3999), (4000), (5500); then determineNextResync(5500); shouldResync(8499), (8500)",
        zh: "1000 时创建，周期 3000。shouldResync(3999)、(4000)、(5500)；然后 determineNextResync(5500)；shouldResync(8499)、(8500)",
      }).toEqual([false, true, true, false, true]);
      const slower = listener(t, new Recorder(), 1_000, 0);
      slower.setResyncPeriod(3_000);
      const due = [slower.shouldResync(999), slower.shouldResync(1_000)];
      slower.determineNextResync(1_000);
      t.expect([...due, slower.shouldResync(3_999), slower.shouldResync(4_000)], {
        en: "Created at 0 with a period of 1000. setResyncPeriod(3000) must not change the time that is already set. shouldResync(999), (1000); determineNextResync(1000); shouldResync(3999), (4000)",
        zh: "0 时创建，周期 1000；setResyncPeriod(3000) 不改变已经确定的时刻。shouldResync(999)、(1000)；determineNextResync(1000)；shouldResync(3999)、(4000)",
      }).toEqual([false, true, false, true]);
      const never = listener(t, new Recorder(), 0, 0);
      t.expect(
        [0, 1, 1e9].map((now) => never.shouldResync(now)),
        {
          en: "shouldResync() at different times, with a period of 0",
          zh: "周期为 0 时，不同时刻的 shouldResync()",
        },
      ).toEqual([false, false, false]);
      never.setResyncPeriod(500);
      t.expect(never.shouldResync(1e9), {
        en: "shouldResync() after setResyncPeriod(500)",
        zh: "setResyncPeriod(500) 之后 shouldResync() 的结果",
      }).toBe(true);
      const raised = listener(t, new Recorder(), 3_000, 0, 1_000);
      const first = [raised.shouldResync(2_999), raised.shouldResync(3_000)];
      raised.determineNextResync(3_000);
      t.expect([...first, raised.shouldResync(5_999)], {
        en: "Created at 0 with requestedResyncPeriod 1000 and resyncPeriod 3000, which is the one that counts. shouldResync(2999), (3000); determineNextResync(3000); shouldResync(5999)",
        zh: "0 时创建，requestedResyncPeriod 为 1000，resyncPeriod 为 3000，以后者为准。shouldResync(2999)、(3000)；determineNextResync(3000)；shouldResync(5999)",
      }).toEqual([false, true, false]);
      raised.setResyncPeriod(0);
      raised.determineNextResync(6_000);
      t.expect(raised.shouldResync(1e9), {
        en: "shouldResync() long after setResyncPeriod(0) and determineNextResync()",
        zh: "setResyncPeriod(0) 并 determineNextResync() 之后很久，shouldResync() 的结果",
      }).toBe(false);
    },
  );

  lab.test(
    "listener.period",
    {
      en: "determineResyncPeriod returns at least the check period",
      zh: "determineResyncPeriod：不比 Informer 检查得更频繁",
    },
    (t) => {
      const { determineResyncPeriod } = t.student.resync_listener;
      t.expect(
        [
          [5_000, 2_000],
          [1_000, 2_000],
          [0, 2_000],
          [5_000, 0],
        ].map(([desired, check]) => determineResyncPeriod(desired!, check!)),
        {
          en: "desired 5000, check 2000; desired 1000, check 2000; desired 0; check 0, which means no resyncs at all",
          zh: "determineResyncPeriod 的返回值：期望 5000、检查 2000；期望 1000、检查 2000；期望 0；检查 0：这个 Informer 不做 resync",
        },
      ).toEqual([5_000, 2_000, 0, 0]);
    },
  );
}
