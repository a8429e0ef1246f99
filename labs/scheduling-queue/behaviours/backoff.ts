import { attempt } from "./cache-scene";
import { Scene, namesake, places, pod } from "./scene";
import type { Builder } from "./student";

export function backoffTests(lab: Builder): void {
  lab.test(
    "backoff.duration",
    { en: "The backoff doubles from 1 s up to 10 s", zh: "退避从 1 秒起翻倍，最多 10 秒" },
    (t) => {
      const { backoffDuration } = t.student.backoff_queue;
      t.expect(
        [0, 1, 2, 3, 4, 5, 32, 33, 60, 2000].map(
          (count) => `${count}: ${backoffDuration(count, 1000, 10_000)}`,
        ),
        {
          en: "With an initial backoff of 1000 ms and a maximum of 10,000 ms, backoffDuration should double up to the maximum. Results by number of failures",
          zh: "初始退避 1000 ms，上限 10000 ms，backoffDuration 应逐次翻倍，直到上限。各失败次数对应的结果",
        },
      ).toEqual([
        "0: 0",
        "1: 1000",
        "2: 2000",
        "3: 4000",
        "4: 8000",
        "5: 10000",
        "32: 10000",
        "33: 10000",
        "60: 10000",
        "2000: 10000",
      ]);
      t.expect(
        [1, 2, 3].map((count) => backoffDuration(count, 300, 700)),
        {
          en: "With an initial backoff of 300 ms and a maximum of 700 ms, the first three backoffs should be 300, 600 and 700",
          zh: "初始退避 300 ms，上限 700 ms，前三次退避应为 300、600、700",
        },
      ).toEqual([300, 600, 700]);
    },
  );

  lab.test(
    "backoff.error",
    {
      en: "Each consecutive error makes a pod's backoff longer",
      zh: "出错之后 Pod 退避，一次比一次久",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a"));
      const waits: string[] = [];
      for (let tries = 0; tries < 6; tries++) {
        let info = await scene.pop();
        const since = scene.sim.now;
        for (let looked = 0; info === undefined && looked < 240; looked++) {
          await scene.pass(50);
          info = await scene.pop();
        }
        if (info === undefined) break;
        if (tries > 0) waits.push(`${Math.floor((scene.sim.now - since) / 1000)} s`);
        await scene.pass(300);
        scene.refuse(info);
        t.expect(
          scene.places,
          places(
            'Pod "a" failed with an error, and no plugin rejected it. It should back off instead of waiting for an event.',
            "a 出了错，没有插件拒绝它。它应当退避，而不是等待事件。",
          ),
        ).toEqual({ a: "backoffQ" });
      }
      t.expect(waits, {
        en: "The pod failed five times, each 300 ms after it was popped. Its backoff should double each time, up to 10 s. Time spent in each backoff, rounded down to seconds",
        zh: "Pod 连续出错五次，每次都在 pop 之后 300 ms。退避应逐次翻倍，最多 10 秒。每次退避的时长（向下取整到秒）",
      }).toEqual(["1 s", "2 s", "4 s", "8 s", "10 s"]);
    },
  );

  lab.test(
    "backoff.error-count",
    {
      en: "After an error, the number of errors decides how long the backoff is",
      zh: "出错之后，退避只看出错次数",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a"));
      const info = await scene.take(t, "a");
      info.unschedulableCount = 4;
      await scene.pass(300);
      scene.refuse(info);
      t.expect(
        {
          consecutiveErrorsCount: info.consecutiveErrorsCount,
          unschedulableCount: info.unschedulableCount,
        },
        {
          en: 'Pod "a" has been rejected four times, and now returns with its first error. consecutiveErrorsCount should become 1, and unschedulableCount should not change',
          zh: "a 曾被拒绝四次，现在第一次出错归队。consecutiveErrorsCount 应变为 1，unschedulableCount 应保持不变",
        },
      ).toEqual({ consecutiveErrorsCount: 1, unschedulableCount: 4 });
      await scene.pass(2_000);
      t.expect(
        scene.places,
        places(
          "It is now 2300 ms. The backoff after one error is 1 s regardless of earlier rejections, so it should be over.",
          "现在是 2300 ms。出错一次只退避 1 秒，与之前被拒绝几次无关，所以退避应已结束。",
        ),
      ).toEqual({ a: "activeQ" });
    },
  );

  lab.test(
    "backoff.flush",
    {
      en: "The periodic flush moves only pods whose backoff is over",
      zh: "定时检查只移走退避结束的 Pod",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("often"), pod("once", 5));
      const often = [await scene.take(t, "once"), await scene.take(t, "often")];
      const [once, other] = often as [(typeof often)[0], (typeof often)[0]];
      other.consecutiveErrorsCount = 2;
      await scene.pass(300);
      scene.refuse(other);
      scene.refuse(once);
      await scene.pass(2_000);
      t.expect(
        scene.places,
        places(
          'At 300 ms, the pod "once" returned with its first error (1 s backoff), and "often" with its third (4 s). At 2300 ms, only "once" should be active.',
          "300 ms 时，once 第一次出错（退避 1 秒），often 第三次出错（退避 4 秒）。到 2300 ms，只有 once 应结束退避。",
        ),
      ).toEqual({ once: "activeQ", often: "backoffQ" });
      t.expect(await scene.popName(), {
        en: 'pop() should return the pod "once", whose backoff is over',
        zh: "pop() 应返回退避已经结束的 once",
      }).toBe("once");
      await scene.pass(3_000);
      t.expect(await scene.popName(), {
        en: 'At 5300 ms, pop() should have returned the pod "often". The flush must wake a waiting pop()',
        zh: "5300 ms 时，pop() 应已返回 often。定时检查移走 Pod 之后，要唤醒等待中的 pop()",
      }).toBe("often");
    },
  );

  lab.test(
    "backoff.all-due",
    {
      en: "The periodic flush moves every pod whose backoff is over, in whatever order they arrived",
      zh: "定时检查移走所有退避结束的 Pod，与入队顺序无关",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("often", 5), pod("a", 2), namesake(pod("a", 1)));
      await scene.pass(300);
      const often = await scene.take(t, "often");
      often.consecutiveErrorsCount = 2;
      scene.refuse(often);
      await scene.tryInVain(t, "a");
      await scene.tryInVain(t, "other/a");
      await scene.pass(1_700);
      t.expect(
        scene.places,
        places(
          'At 300 ms, the pod "often" (priority 5) started a 4 s backoff, and then default/a and other/a each started a 1 s backoff. The flush at 2000 ms should move the last two.',
          "300 ms 时，often（优先级 5）开始 4 秒的退避，随后 default/a 和 other/a 各开始 1 秒的退避。2000 ms 的定时检查应移走后两个。",
        ),
      ).toEqual({ often: "backoffQ", a: "activeQ", "other/a": "activeQ" });
    },
  );

  lab.test(
    "backoff.config",
    { en: "The backoff follows the queue's configuration", zh: "退避时长由队列的配置决定" },
    async (t) => {
      const scene = new Scene(t, { podInitialBackoff: 3_000, podMaxBackoff: 5_000 });
      scene.add(pod("once", 2), pod("twice", 1));
      await scene.pass(300);
      await scene.tryInVain(t, "once");
      const twice = await scene.take(t, "twice");
      twice.consecutiveErrorsCount = 1;
      scene.refuse(twice);
      for (const [now, expected] of [
        [3_200, { once: "backoffQ", twice: "backoffQ" }],
        [5_200, { once: "activeQ", twice: "backoffQ" }],
        [6_200, { once: "activeQ", twice: "activeQ" }],
      ] as const) {
        await scene.pass(now - scene.sim.now);
        t.expect(
          scene.places,
          places(
            `The initial backoff is 3 s, and the maximum is 5 s. At 300 ms, the pod "once" returned with its first error, and "twice" with its second. It is now ${now} ms.`,
            `退避从 3 秒起，最多 5 秒。300 ms 时 once 第一次出错，twice 第二次出错。现在 ${now} ms。`,
          ),
        ).toEqual(expected);
      }
    },
  );

  lab.test(
    "backoff.fresh",
    {
      en: "Each backoff starts when the pod returns to the queue",
      zh: "每次退避都从 Pod 归队时算起",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a"));
      const info = await scene.take(t, "a");
      info.backoffExpiration = 1_000;
      await scene.pass(3_300);
      scene.refuse(info);
      await scene.pass(900);
      t.expect(
        scene.places,
        places(
          'Pod "a" returned with an error at 3300 ms, still carrying an old backoffExpiration that must be cleared. At 4200 ms, its new 1 s backoff should not be over yet.',
          "a 在 3300 ms 出错归队，还带着一个应当清除的旧 backoffExpiration。到 4200 ms，新的 1 秒退避不应已经结束。",
        ),
      ).toEqual({ a: "backoffQ" });
    },
  );

  lab.test(
    "backoff.twice",
    { en: "A pod is never in the queue twice", zh: "同一个 Pod 不会在队列里出现两次" },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a"));
      const info = await scene.take(t, "a");
      scene.refuse(info);
      let thrown = "nothing";
      try {
        scene.queue.addUnschedulableIfNotPresent(info);
      } catch {
        thrown = "an exception";
      }
      t.expect(
        { thrown, places: scene.places, inFlight: [...scene.queue.inFlightPods()] },
        {
          en: "addUnschedulableIfNotPresent was called for a pod that is already in backoffQ. It should throw, leave the pod there, and mark it as done",
          zh: "对已经在 backoffQ 里的 Pod 调用 addUnschedulableIfNotPresent，应抛出异常，Pod 留在原处，并标记为 done",
        },
      ).toEqual({ thrown: "an exception", places: { a: "backoffQ" }, inFlight: [] });
    },
  );

  lab.test(
    "backoff.twice-done",
    {
      en: "A pod is marked done even if it can't be requeued",
      zh: "不能归队的 Pod 也要标记为 done",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a"));
      const info = await scene.take(t, "a");
      scene.add(pod("a"));
      const threw = attempt(() => scene.refuse(info)) === "an exception";
      t.expect([...scene.queue.inFlightPods()], {
        en: 'Pod "a" was added again while in flight, so addUnschedulableIfNotPresent throws. It should still call done. Pods in flight',
        zh: "a 在途期间又被加入一次，所以 addUnschedulableIfNotPresent 抛出异常，但仍应调用 done。在途的 Pod",
      }).toEqual([]);
      t.expect(
        { threw, places: scene.places },
        {
          en: "addUnschedulableIfNotPresent should throw for a pod that is already in activeQ, and leave it there",
          zh: "对已经在 activeQ 里的 Pod，addUnschedulableIfNotPresent 应抛出异常，Pod 留在原处",
        },
      ).toEqual({ threw: true, places: { a: "activeQ" } });
    },
  );
}
