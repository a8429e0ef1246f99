import { MapCycleState } from "@/labs/scheduler/framework/cycle_state";
import type { PermitReturn, PluginStatus, ReservePlugin, WaitingPod } from "@reconcile/api";
import { expectEach } from "@/labs/world/testing/expect-each";
import { frozen, requireThis } from "@/labs/world/testing/given";
import { CallLog } from "./call-log";
import { namesake, pod } from "./scene";
import { says, shown } from "./statuses";
import type { Builder, Context } from "./student";

const waits = (timeout: number): PermitReturn => ({ status: says("Wait"), timeout });
const state = () => new MapCycleState();

/** A pod that may be waiting, in a process of its own. */
function permitScene(t: Context, one = pod("p")) {
  const sim = t.sim();
  const waitingPods = new t.student.waiting_pods.WaitingPodsMap();
  const pending = () => [...(waitingPods.get("p")?.pendingPlugins ?? [])];
  const host = sim.spawn("scheduler", ({ clock }) => ({ start() {}, clock }), {
    observe: () => ({ waiting: pending() }),
  });
  const { clock } = host.component!;
  let answer = "not asked";
  return {
    sim,
    waitingPods,
    pending,
    permit: (...answers: readonly (PermitReturn | undefined)[]) => {
      const plugins = frozen(
        answers.map((said, i) => requireThis(t, { name: `P${i + 1}`, permit: () => said })),
      );
      const status = t.student.permit.runPermitPlugins(
        plugins,
        clock,
        waitingPods,
        state(),
        frozen(one),
        "n1",
      );
      host.observe();
      return shown(status);
    },
    /** Begins to wait for the answer. */
    wait: () => {
      answer = "waiting";
      t.student.permit.waitOnPermit(waitingPods, frozen(one)).then(
        (status) => {
          answer = shown(status);
          sim.note(answer);
        },
        (error: unknown) => sim.reportUnhandled(error),
      );
    },
    now: async (ms = 0) => {
      await sim.advance(ms);
      host.observe();
      return answer;
    },
  };
}

export function reservingTests(lab: Builder): void {
  const reserve = (name: string, status?: PluginStatus): ReservePlugin => ({
    name,
    reserve: () => status,
    unreserve: () => {},
  });

  lab.test(
    "reserve.stops",
    {
      en: "Reserve stops at the first plugin that fails",
      zh: "Reserve 遇到第一个失败的插件就停止",
    },
    (t) => {
      const log = new CallLog(t);
      const plugins = frozen(
        [reserve("A"), reserve("B", says("Unschedulable", "taken")), reserve("C")].map((one) =>
          log.recorded(one),
        ),
      );
      t.expect(
        {
          status: shown(
            t.student.reserve.runReservePluginsReserve(plugins, state(), pod("p"), "n1"),
          ),
          calls: log.lines(),
        },
        {
          en: "Plugin B failed in Reserve. That should be the result, and no later plugin should be called",
          zh: "插件 B 预留失败。这应是最终结果，不应再调用后面的插件",
        },
      ).toEqual({
        status: "Unschedulable of B: taken",
        calls: ["reserve A on n1", "reserve B on n1"],
      });
    },
  );

  lab.test(
    "reserve.reverse",
    {
      en: "Unreserve is called for all plugins, in reverse order",
      zh: "Unreserve 按相反的顺序进行，每个插件都要调用",
    },
    (t) => {
      const log = new CallLog(t);
      const plugins = frozen(["A", "B", "C"].map((name) => log.recorded(reserve(name))));
      t.student.reserve.runReservePluginsUnreserve(plugins, state(), pod("p"), "n1");
      t.expect(log.lines(), {
        en: "Unreserve should be called on all three plugins, in reverse order",
        zh: "应按相反的顺序，对三个插件都调用 Unreserve",
      }).toEqual(["unreserve C on n1", "unreserve B on n1", "unreserve A on n1"]);
      t.expect(
        plugins.map(({ name }) => name),
        {
          en: "Unreserve should not reorder the list of plugins that was passed in",
          zh: "Unreserve 不应改变传入的插件列表的顺序",
        },
      ).toEqual(["A", "B", "C"]);
    },
  );

  lab.test(
    "permit.answers",
    {
      en: "In Permit, a pod waits only if a plugin returns Wait and none rejects it",
      zh: "只有插件返回 Wait 且没有插件拒绝时，Pod 才在 Permit 等待",
    },
    async (t) => {
      const scene = permitScene(t);
      t.expect([scene.permit(undefined, {}), ...scene.pending()], {
        en: "Both Permit plugins allowed the pod, so the status should be Success, with no plugins pending",
        zh: "两个 Permit 插件都放行，状态应为 Success，不再等待任何插件",
      }).toEqual(["Success"]);
      scene.wait();
      t.expect(await scene.now(), {
        en: "waitOnPermit should succeed at once for a pod that isn't waiting",
        zh: "对不在等待的 Pod，waitOnPermit 应立即成功",
      }).toBe("Success");
      t.expect(
        [
          scene.permit(
            { status: says("Wait"), timeout: 1000 },
            { status: says("Unschedulable", "quota") },
            undefined,
          ),
          ...scene.pending(),
        ],
        {
          en: "The first Permit plugin returned Wait, and the second rejected the pod. The pod should be rejected without waiting",
          zh: "第一个 Permit 插件返回 Wait，第二个拒绝。Pod 应直接被拒绝，不进入等待",
        },
      ).toEqual(["Unschedulable of P2: quota"]);
    },
  );

  lab.test(
    "permit.allow",
    {
      en: "A pod continues when all plugins that returned Wait have allowed it",
      zh: "所有要求等待的插件都放行，Pod 才继续",
    },
    async (t) => {
      const scene = permitScene(t);
      t.expect(
        [
          scene
            .permit({ status: says("Wait"), timeout: 60_000 }, undefined, {
              status: says("Wait"),
              timeout: 60_000,
            })
            .split(" ")[0],
          ...scene.pending(),
        ],
        {
          en: "P1 and P3 returned Wait, so the status should be Wait, with both plugins pending",
          zh: "P1 和 P3 返回 Wait，状态应为 Wait，并等待这两个插件",
        },
      ).toEqual(["Wait", "P1", "P3"]);
      scene.wait();
      scene.waitingPods.get("p")?.allow("P1");
      t.expect([await scene.now(), ...scene.pending()], {
        en: "Only P1 has allowed the pod, so waitOnPermit should still be waiting for P3",
        zh: "只有 P1 放行了，waitOnPermit 应继续等待 P3",
      }).toEqual(["waiting", "P3"]);
      scene.waitingPods.get("p")?.allow("P2");
      t.expect(await scene.now(), {
        en: "P2 allowed the pod, but it never returned Wait. waitOnPermit should still be waiting for P3",
        zh: "P2 放行了，但它并没有返回过 Wait。waitOnPermit 应继续等待 P3",
      }).toBe("waiting");
      const waiting = scene.waitingPods.get("p");
      waiting?.allow("P3");
      expectEach(
        t,
        [await scene.now(), scene.waitingPods.get("p") === undefined],
        {
          en: "Once P3 allows the pod too, waitOnPermit should succeed and remove the pod from the waiting pods",
          zh: "P3 也放行之后，waitOnPermit 应成功，并把 Pod 移出等待列表",
        },
        ["waitOnPermit", { en: "Whether the pod was removed", zh: "Pod 是否已移出" }],
      ).toEqual(["Success", true]);
      t.expect(await scene.now(120_000), {
        en: "Two minutes later, the result should still be Success. The timeouts should have no effect",
        zh: "两分钟后，结果仍应是 Success，超时不应再起作用",
      }).toBe("Success");
    },
  );

  lab.test(
    "permit.reject",
    {
      en: "One rejection is enough, even if others have allowed the pod",
      zh: "有一个拒绝就失败，即使其他插件已经放行",
    },
    async (t) => {
      const scene = permitScene(t);
      scene.permit(
        { status: says("Wait"), timeout: 60_000 },
        { status: says("Wait"), timeout: 60_000 },
      );
      scene.wait();
      scene.waitingPods.get("p")?.allow("P1");
      scene.waitingPods.get("p")?.reject("P2", "the group is too small");
      t.expect(await scene.now(), {
        en: "P1 allowed the pod and P2 rejected it, so the result should be P2's rejection",
        zh: "P1 放行，P2 拒绝，结果应是 P2 的拒绝",
      }).toBe("Unschedulable of P2: the group is too small");
      t.expect(scene.waitingPods.get("p") === undefined, {
        en: "The rejected pod should be removed from the waiting pods",
        zh: "被拒绝的 Pod 应移出等待列表",
      }).toBe(true);
    },
  );

  lab.test(
    "permit.early",
    {
      en: "A decision made before waitOnPermit is called isn't lost",
      zh: "调用 waitOnPermit 之前就有了结果，结果不能丢",
    },
    async (t) => {
      const scene = permitScene(t);
      scene.permit({ status: says("Wait"), timeout: 60_000 });
      scene.waitingPods.get("p")?.reject("P1", "no");
      await scene.now(1_000);
      scene.wait();
      t.expect(await scene.now(), {
        en: "The pod was rejected a second before waitOnPermit was called. waitOnPermit should still return the rejection",
        zh: "Pod 被拒绝一秒之后才调用 waitOnPermit，它仍应返回这次拒绝",
      }).toBe("Unschedulable of P1: no");
    },
  );

  lab.test(
    "permit.final",
    {
      en: "The first decision is final, whichever plugin makes it",
      zh: "最先作出的决定就是最终结果，不管来自哪个插件",
    },
    async (t) => {
      const decisions: [string, string, (waiting: WaitingPod) => void, string][] = [
        [
          "P1 allows the pod twice",
          "P1 放行了两次",
          (waiting) => {
            waiting.allow("P1");
            waiting.allow("P1");
          },
          "waiting",
        ],
        [
          "P1 and P2 allow the pod, and then P1 rejects it",
          "P1 和 P2 都放行，随后 P1 又拒绝",
          (waiting) => {
            waiting.allow("P1");
            waiting.allow("P2");
            waiting.reject("P1", "late");
          },
          "Success",
        ],
        [
          "P1 rejects the pod, P2 does too, and then both allow it",
          "P1 拒绝，P2 也拒绝，随后两个又都放行",
          (waiting) => {
            waiting.reject("P1", "first");
            waiting.reject("P2", "second");
            waiting.allow("P1");
            waiting.allow("P2");
          },
          "Unschedulable of P1: first",
        ],
        [
          "Preemption, which had not returned Wait, rejects the pod",
          "没有要求等待的 Preemption 拒绝了 Pod",
          (waiting) => waiting.reject("Preemption", "preempted"),
          "Unschedulable of Preemption: preempted",
        ],
      ];

      for (const [en, zh, decide, expected] of decisions) {
        const scene = permitScene(t);
        scene.permit(waits(60_000), waits(60_000));
        const waiting = scene.waitingPods.get("p");
        if (waiting !== undefined) decide(waiting);
        scene.wait();
        t.expect(await scene.now(), {
          en: `P1 and P2 returned Wait. ${en}. waitOnPermit was called afterward, and should return the first decision`,
          zh: `P1 和 P2 返回 Wait。${zh}。之后调用 waitOnPermit，应得到最先做出的决定`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "permit.by-uid",
    { en: "A waiting pod is found by its uid", zh: "按 uid 查找等待中的 Pod" },
    async (t) => {
      const scene = permitScene(t, namesake(pod("p")));
      scene.permit(waits(60_000));
      scene.wait();
      t.expect(await scene.now(), {
        en: 'A pod named "p" with the uid other-p is waiting. waitOnPermit should find it by uid, and wait',
        zh: "名为 p、uid 为 other-p 的 Pod 在等待。waitOnPermit 应按 uid 找到它，并继续等待",
      }).toBe("waiting");
      scene.waitingPods.get("other-p")?.allow("P1");
      expectEach(
        t,
        [await scene.now(), scene.waitingPods.get("other-p") === undefined],
        {
          en: "Once the pod is allowed, waitOnPermit should succeed and remove it from the waiting pods by uid",
          zh: "放行之后，waitOnPermit 应成功，并按 uid 把 Pod 移出等待列表",
        },
        ["waitOnPermit", { en: "Whether the pod was removed", zh: "Pod 是否已移出" }],
      ).toEqual(["Success", true]);
    },
  );

  lab.test(
    "permit.timeout",
    {
      en: "Each plugin has its own timeout, and the first to expire rejects the pod",
      zh: "每个插件有各自的超时时间，任何一个超时，Pod 就被拒绝",
    },
    async (t) => {
      const scene = permitScene(t);
      scene.permit(
        { status: says("Wait"), timeout: 5_000 },
        { status: says("Wait"), timeout: 2_000 },
      );
      scene.wait();
      t.expect(await scene.now(1_900), {
        en: "The timeouts are 5 s for P1 and 2 s for P2. After 1.9 s, the pod should still be waiting",
        zh: "P1 的超时是 5 秒，P2 是 2 秒。过了 1.9 秒，Pod 仍应在等待",
      }).toBe("waiting");
      t.expect((await scene.now(200)).split(":")[0], {
        en: "After 2.1 s, P2's timeout of 2 s should have rejected the pod",
        zh: "过了 2.1 秒，Pod 应因 P2 的 2 秒超时而被拒绝",
      }).toBe("Unschedulable of P2");
    },
  );

  lab.test(
    "permit.allowed-in-time",
    { en: "A plugin that has allowed the pod no longer times out", zh: "已经放行的插件不会再超时" },
    async (t) => {
      const scene = permitScene(t);
      scene.permit(waits(1_000), waits(10_000));
      await scene.now(500);
      scene.wait();
      scene.waitingPods.get("p")?.allow("P1");
      t.expect(await scene.now(9_499), {
        en: "The timeouts are 1 s for P1 and 10 s for P2. P1 allowed the pod at 500 ms, so at 9999 ms the pod should still be waiting",
        zh: "P1 的超时是 1 秒，P2 是 10 秒。P1 在 500 ms 时已放行，所以到 9999 ms，Pod 仍应在等待",
      }).toBe("waiting");
      t.expect((await scene.now(1)).split(":")[0], {
        en: "At 10 s, P2's timeout should reject the pod",
        zh: "到 10 秒时，Pod 应因 P2 超时而被拒绝",
      }).toBe("Unschedulable of P2");
    },
  );

  lab.test(
    "permit.no-timeout",
    {
      en: "Wait without a timeout expires immediately",
      zh: "要求等待却没有给出超时，超时就是 0",
    },
    async (t) => {
      for (const [timeout, answer] of [
        ["none", { status: says("Wait") }],
        ["0", waits(0)],
      ] as const) {
        const scene = permitScene(t);
        scene.permit(answer);
        scene.wait();
        t.expect((await scene.now()).split(":")[0], {
          en: `P1 returned Wait (timeout: ${timeout}), so the pod should be rejected immediately`,
          zh: `P1 返回 Wait（超时：${timeout === "none" ? "未给出" : timeout}），Pod 应立即被拒绝`,
        }).toBe("Unschedulable of P1");
      }
    },
  );

  lab.test(
    "permit.cap",
    { en: "No pod waits for longer than 15 minutes", zh: "等待不超过 15 分钟" },
    async (t) => {
      const scene = permitScene(t);
      scene.permit({ status: says("Wait"), timeout: 86_400_000 });
      scene.wait();
      t.expect(await scene.now(899_999), {
        en: "The plugin asked for a timeout of one day. After 899.999 s, the pod should still be waiting",
        zh: "插件要求等待一天。过了 899.999 秒，Pod 仍应在等待",
      }).toBe("waiting");
      t.expect((await scene.now(1)).split(":")[0], {
        en: "After 900 s, the 15-minute limit should reject the pod",
        zh: "过了 900 秒，达到 15 分钟的上限，Pod 应被拒绝",
      }).toBe("Unschedulable of P1");
    },
  );
}
