import { MapCycleState } from "@/labs/scheduler/framework/cycle_state";
import type { PermitReturn, PluginStatus, ReservePlugin, WaitingPod } from "@reconcile/api";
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
      const plugins = answers.map((said, i) => ({ name: `P${i + 1}`, permit: () => said }));
      const status = t.student.permit.runPermitPlugins(
        plugins,
        clock,
        waitingPods,
        state(),
        one,
        "n1",
      );
      host.observe();
      return shown(status);
    },
    /** Begins to wait for the answer. */
    wait: () => {
      answer = "waiting";
      t.student.permit.waitOnPermit(waitingPods, one).then(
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
      en: "After the first plugin that cannot reserve, no other is called",
      zh: "遇到第一个无法预留的插件就终止",
    },
    (t) => {
      const log = new CallLog(t.sim());
      const plugins = [
        reserve("A"),
        reserve("B", says("Unschedulable", "taken")),
        reserve("C"),
      ].map((one) => log.recorded(one));
      t.expect(
        {
          status: shown(
            t.student.reserve.runReservePluginsReserve(plugins, state(), pod("p"), "n1"),
          ),
          calls: log.lines(),
        },
        {
          en: "B cannot reserve. The status, and the calls",
          zh: "B 预留失败。状态，以及调用了哪些插件",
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
      const log = new CallLog(t.sim());
      const plugins = ["A", "B", "C"].map((name) => log.recorded(reserve(name)));
      t.student.reserve.runReservePluginsUnreserve(plugins, state(), pod("p"), "n1");
      t.expect(log.lines(), {
        en: "The calls of Unreserve for three plugins",
        zh: "三个 Reserve 插件，对 Unreserve 的调用",
      }).toEqual(["unreserve C on n1", "unreserve B on n1", "unreserve A on n1"]);
      t.expect(
        plugins.map(({ name }) => name),
        {
          en: "The order of the plugins in the list, which must not change",
          zh: "传入的列表里插件的顺序（不应改变）",
        },
      ).toEqual(["A", "B", "C"]);
    },
  );

  lab.test(
    "permit.answers",
    {
      en: "Permit: a pod waits only if a plugin asks for it, and one refusal is enough",
      zh: "Permit：没有插件要求就不等；一个拒绝就够了",
    },
    async (t) => {
      const scene = permitScene(t);
      t.expect([scene.permit(undefined, {}), ...scene.pending()], {
        en: "Two plugins that allow the pod. The status, and the plugins that have not decided",
        zh: "两个插件都同意：状态，以及在等谁",
      }).toEqual(["Success"]);
      scene.wait();
      t.expect(await scene.now(), {
        en: "waitOnPermit for a pod that does not have to wait",
        zh: "对不在等待的 Pod 调用 waitOnPermit",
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
          en: "The first plugin returns Wait, the second refuses. The status, and the plugins that have not decided",
          zh: "第一个返回 Wait，第二个拒绝：状态，以及在等谁",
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
          en: "P1 and P3 return Wait. The code, and the plugins that have not decided",
          zh: "P1 和 P3 返回 Wait：code，以及在等谁",
        },
      ).toEqual(["Wait", "P1", "P3"]);
      scene.wait();
      scene.waitingPods.get("p")?.allow("P1");
      t.expect([await scene.now(), ...scene.pending()], {
        en: "After P1 has allowed the pod: the result of waitOnPermit, and the plugins that have not decided",
        zh: "P1 已放行。waitOnPermit 的结果，以及在等谁",
      }).toEqual(["waiting", "P3"]);
      scene.waitingPods.get("p")?.allow("P2");
      t.expect(await scene.now(), {
        en: "The same after P2 has allowed it, which had not returned Wait",
        zh: "P2 没有要求等待，却也来放行：同上",
      }).toBe("waiting");
      const waiting = scene.waitingPods.get("p");
      waiting?.allow("P3");
      t.expect([await scene.now(), scene.waitingPods.get("p") === undefined], {
        en: "After P3 has allowed it too: the result of waitOnPermit, and whether the pod is no longer in the map of waiting pods",
        zh: "P3 也放行了。waitOnPermit 的结果，以及 Pod 是否已不再等待",
      }).toEqual(["Success", true]);
      t.expect(await scene.now(120_000), {
        en: "The result two minutes later. The timeouts must have no effect any more",
        zh: "两分钟后的结果：超时不应再起作用",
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
        en: "P1 allows the pod, and P2 rejects it",
        zh: "P1 放行，P2 拒绝",
      }).toBe("Unschedulable of P2: the group is too small");
      t.expect(scene.waitingPods.get("p") === undefined, {
        en: "Whether the rejected pod is no longer in the map of waiting pods",
        zh: "被拒绝的 Pod 是否已从等待中的 Pod 里移除",
      }).toBe(true);
    },
  );

  lab.test(
    "permit.early",
    {
      en: "A decision that comes before anybody waits for it is not lost",
      zh: "调用 waitOnPermit 之前就有了结果，结果不能丢",
    },
    async (t) => {
      const scene = permitScene(t);
      scene.permit({ status: says("Wait"), timeout: 60_000 });
      scene.waitingPods.get("p")?.reject("P1", "no");
      await scene.now(1_000);
      scene.wait();
      t.expect(await scene.now(), {
        en: "The pod is rejected at once, and waitOnPermit is called a second later",
        zh: "立刻被拒绝，一秒之后才调用 waitOnPermit",
      }).toBe("Unschedulable of P1: no");
    },
  );

  lab.test(
    "permit.final",
    {
      en: "The first decision is final, whichever plugin makes it",
      zh: "第一个结果就是最终结果，不管来自哪个插件",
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
          en: `P1 and P2 return Wait. ${en}. The result of waitOnPermit, which is called after that`,
          zh: `P1 和 P2 返回 Wait。${zh}。之后才调用的 waitOnPermit 的结果`,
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
        en: "waitOnPermit for a waiting pod with the name p and the uid other-p",
        zh: "对名为 p、uid 为 other-p 的等待中的 Pod 调用 waitOnPermit",
      }).toBe("waiting");
      scene.waitingPods.get("other-p")?.allow("P1");
      t.expect([await scene.now(), scene.waitingPods.get("other-p") === undefined], {
        en: "After the pod is allowed: the result of waitOnPermit, and whether the pod is no longer in the map of waiting pods",
        zh: "放行之后 waitOnPermit 的结果，以及 Pod 是否已不再等待",
      }).toEqual(["Success", true]);
    },
  );

  lab.test(
    "permit.timeout",
    {
      en: "Each plugin has its own timeout, and the first one that ends rejects the pod",
      zh: "每个插件各有超时，最先超时的就拒绝",
    },
    async (t) => {
      const scene = permitScene(t);
      scene.permit(
        { status: says("Wait"), timeout: 5_000 },
        { status: says("Wait"), timeout: 2_000 },
      );
      scene.wait();
      t.expect(await scene.now(1_900), {
        en: "The timeouts are 5 s for P1 and 2 s for P2, and 1.9 s have passed",
        zh: "P1 是 5 秒，P2 是 2 秒；过了 1.9 秒",
      }).toBe("waiting");
      t.expect((await scene.now(200)).split(":")[0], {
        en: "The same after 2.1 s",
        zh: "过了 2.1 秒",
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
        en: "The timeouts are 1 s for P1 and 10 s for P2. At 500 ms waitOnPermit is called, and P1 allows the pod. The result at 9999 ms",
        zh: "P1 的超时是 1 秒，P2 是 10 秒。500 ms 时调用 waitOnPermit，P1 也在这时放行。9999 ms 时的结果",
      }).toBe("waiting");
      t.expect((await scene.now(1)).split(":")[0], {
        en: "The result 10 s after Permit",
        zh: "Permit 之后 10 秒时的结果",
      }).toBe("Unschedulable of P2");
    },
  );

  lab.test(
    "permit.no-timeout",
    {
      en: "A plugin that waits without a timeout has a timeout of 0",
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
          en: `P1 returns Wait (timeout: ${timeout}). The result before any time has passed`,
          zh: `P1 返回 Wait（超时：${timeout === "none" ? "未给出" : timeout}）。时间还没有流逝时的结果`,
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
        en: "The plugin asks for a day, and 899.999 s have passed",
        zh: "插件要求一天；过了 899.999 秒",
      }).toBe("waiting");
      t.expect((await scene.now(1)).split(":")[0], {
        en: "The same after 900 s",
        zh: "过了 900 秒",
      }).toBe("Unschedulable of P1");
    },
  );
}
