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
          en: "The backoff in ms by number of failures, with 1000 and 10,000",
          zh: "连续失败的次数，以及对应的退避时长（ms），参数为 1000 和 10000",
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
          en: "The backoff after 1, 2 and 3 failures, with 300 and 700",
          zh: "失败 1、2、3 次之后的退避时长，参数为 300 和 700",
        },
      ).toEqual([300, 600, 700]);
    },
  );

  lab.test(
    "backoff.error",
    {
      en: "After an error, a pod goes to backoff, for longer each time",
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
            "a has failed with an error, and no plugin refused it. It needs no event, and only has to wait for its backoff.",
            "这是出错，没有插件拒绝它：不需要等待事件，只需退避。",
          ),
        ).toEqual({ a: "backoffQ" });
      }
      t.expect(waits, {
        en: "Five errors, each 300 ms after the pop. How long each backoff lasted, in full seconds. The queue checks once a second, so it may be up to a second longer",
        zh: "出错五次，每次在 pop 之后 300 ms。每次退避的时长，取整秒（每秒检查一次，所以最多多等一秒）",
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
          en: "Plugins have refused a four times (unschedulableCount). At 300 ms it returns with its first error. Both counts",
          zh: "a 曾被插件拒绝四次（unschedulableCount）；300 ms 时第一次出错归队。两个计数",
        },
      ).toEqual({ consecutiveErrorsCount: 1, unschedulableCount: 4 });
      await scene.pass(2_000);
      t.expect(
        scene.places,
        places(
          "It is 2300 ms. The backoff after one error is 1 s, however often the pod was refused before.",
          "现在 2300 ms：出错一次退避 1 秒，与之前被拒绝几次无关。",
        ),
      ).toEqual({ a: "activeQ" });
    },
  );

  lab.test(
    "backoff.flush",
    { en: "A check moves only the pods whose backoff is over", zh: "每次检查只取走退避结束的 Pod" },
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
          'At 300 ms both pods return with an error: the pod "once" for the first time (1 s), the pod "often" for the third time (4 s). Now it is 2300 ms.',
          "300 ms 时两个都出错归队：once 是第一次，often 是第三次（4 秒）。现在 2300 ms。",
        ),
      ).toEqual({ once: "activeQ", often: "backoffQ" });
      t.expect(await scene.popName(), { en: "pop()", zh: "pop()" }).toBe("once");
      await scene.pass(3_000);
      t.expect(await scene.popName(), {
        en: "pop() at 5300 ms. The check must wake a pop that is waiting",
        zh: "5300 ms 时的 pop()：取走之后要唤醒等待中的 pop()",
      }).toBe("often");
    },
  );

  lab.test(
    "backoff.all-due",
    {
      en: "A check moves all pods that are due, whatever pod is in front of them",
      zh: "每次检查都取走所有到期的 Pod，不管排在前面的是谁",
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
          'At 300 ms three pods return with an error: "often" (priority 5) for the third time (4 s), then default/a and other/a for the first time (1 s). The check at 2000 ms has just run.',
          "300 ms 时三个 Pod 出错归队：often（优先级 5）是第三次（4 秒），default/a 和 other/a 是第一次（1 秒）。2000 ms 的检查刚刚做完。",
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
            `The backoff starts at 3 s and is at most 5 s. At 300 ms "once" returns with its first error, and "twice" with its second. Now it is ${now} ms.`,
            `退避从 3 秒起，最多 5 秒。300 ms 时 once 第一次出错，twice 第二次出错。现在 ${now} ms。`,
          ),
        ).toEqual(expected);
      }
    },
  );

  lab.test(
    "backoff.fresh",
    { en: "Each backoff begins when the pod returns", zh: "每次退避都从 Pod 归队时算起" },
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
          "a is popped at 0 ms and returns with an error at 3300 ms, with an old backoffExpiration that must be cleared. Now it is 4200 ms, and its backoff of 1 s is not over.",
          "a 在 0 ms 被 pop，3300 ms 出错归队，还带着一个应当清除的旧 backoffExpiration。现在 4200 ms，1 秒的退避还没结束。",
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
          en: "addUnschedulableIfNotPresent for a pod that is already in backoffQ. What it throws, and where the pod is",
          zh: "对已经在 backoffQ 里的 Pod 调用 addUnschedulableIfNotPresent。抛出了什么，Pod 在哪里",
        },
      ).toEqual({ thrown: "an exception", places: { a: "backoffQ" }, inFlight: [] });
    },
  );

  lab.test(
    "backoff.twice-done",
    {
      en: "Even if a pod must not return to the queue, it is done",
      zh: "不能归队的 Pod 也要标记为 done",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a"));
      const info = await scene.take(t, "a");
      scene.add(pod("a"));
      const threw = attempt(() => scene.refuse(info)) === "an exception";
      t.expect([...scene.queue.inFlightPods()], {
        en: "a is in flight and was added again in the meantime, so addUnschedulableIfNotPresent throws. The pods in flight after that",
        zh: "a 在途，其间又被加入一次。addUnschedulableIfNotPresent 抛出异常；之后谁还在途",
      }).toEqual([]);
      t.expect(
        { threw, places: scene.places },
        {
          en: "Whether addUnschedulableIfNotPresent threw for the pod in the active queue, and where the pod is",
          zh: "对已经在 active 队列里的 Pod，addUnschedulableIfNotPresent 是否抛出了异常，以及 Pod 在哪里",
        },
      ).toEqual({ threw: true, places: { a: "activeQ" } });
    },
  );
}
