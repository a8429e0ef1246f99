import { newStatus } from "@/labs/scheduler/starter/status";
import { node, pod } from "./manifests";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

export const vip = pod("vip", { priority: 100, cpu: "2" });
export const again = pod("vip", { priority: 100, cpu: "2", nominated: "a" });

function refusal(
  { student }: Context,
  scene: Scene,
  code?: "Unschedulable" | "UnschedulableAndUnresolvable",
): string {
  return (
    student.eligible.notEligibleToPreempt(
      again,
      scene.info("a"),
      code === undefined ? undefined : newStatus(code),
    ) ?? "may preempt"
  );
}

export function eligibilityTests(lab: Builder): void {
  lab.test(
    "plugin.never",
    {
      en: "A pod with preemptionPolicy Never does not preempt",
      zh: "preemptionPolicy 为 Never 的 Pod 不抢占",
    },
    (t) => {
      t.expect(
        t.student.eligible.notEligibleToPreempt(
          pod("meek", { priority: 100, spec: { preemptionPolicy: "Never" } }),
          undefined,
          undefined,
        ),
        {
          en: "The reason why a pod with the policy Never may not preempt",
          zh: "策略为 Never 的 Pod 为什么不能抢占",
        },
      ).toBe("not eligible due to preemptionPolicy=Never.");
      t.expect(
        t.student.eligible.notEligibleToPreempt(vip, undefined, undefined) ?? "may preempt",
        {
          en: "The reason for a pod without a policy or a nomination. It may preempt, so there must be none",
          zh: "没有写策略、也没有被提名的 Pod 不能抢占的原因（应当没有）",
        },
      ).toBe("may preempt");
      const policy = (preemptionPolicy: "Never" | "PreemptLowerPriority") =>
        pod("vip", { priority: 100, nominated: "a", spec: { preemptionPolicy } });
      const a = new Scene(t, [node("a")]).info("a");
      t.expect(
        t.student.eligible.notEligibleToPreempt(
          policy("Never"),
          a,
          newStatus("UnschedulableAndUnresolvable"),
        ),
        {
          en: "The reason for a pod with the policy Never whose nominated node is UnschedulableAndUnresolvable",
          zh: "策略为 Never、被提名的节点又是 UnschedulableAndUnresolvable 的 Pod 不能抢占的原因",
        },
      ).toBe("not eligible due to preemptionPolicy=Never.");
      t.expect(
        t.student.eligible.notEligibleToPreempt(policy("PreemptLowerPriority"), a, undefined) ??
          "may preempt",
        {
          en: "The result for a pod with the policy PreemptLowerPriority",
          zh: "策略为 PreemptLowerPriority 的 Pod 的结果",
        },
      ).toBe("may preempt");
    },
  );

  lab.test(
    "plugin.waits",
    {
      en: "While its victims are shutting down, a pod does not preempt more pods",
      zh: "自己节点上的牺牲者正在退出时，不再抢占",
    },
    (t) => {
      const leaving = "not eligible due to a terminating pod on the nominated node.";
      t.expect(
        refusal(
          t,
          new Scene(
            t,
            [node("a")],
            [pod("p1", { on: "a", priority: 1, terminating: "preempted" })],
          ),
          "Unschedulable",
        ),
        {
          en: "vip is nominated for a, where its victim is shutting down. The reason why it may not preempt",
          zh: "vip 被提名到 a，它的牺牲者正在那里终止。它不能再抢占的原因",
        },
      ).toBe(leaving);
      t.expect(
        refusal(
          t,
          new Scene(t, [node("a")], [pod("p1", { on: "a", priority: 1 })]),
          "Unschedulable",
        ),
        {
          en: "No pod on node a is shutting down, so someone else has taken the room",
          zh: "a 上没有正在终止的 Pod：位置已经被占用，不必再等",
        },
      ).toBe("may preempt");
      t.expect(
        refusal(
          t,
          new Scene(t, [node("a")], [pod("p1", { on: "a", priority: 1, terminating: "deleted" })]),
          "Unschedulable",
        ),
        {
          en: "The pod that is shutting down was deleted by someone else: it has no condition DisruptionTarget with the reason PreemptionByScheduler",
          zh: "正在终止的 Pod 是别人删的：没有原因为 PreemptionByScheduler 的 DisruptionTarget condition",
        },
      ).toBe("may preempt");
      t.expect(
        refusal(
          t,
          new Scene(
            t,
            [node("a")],
            [pod("king", { on: "a", priority: 500, terminating: "preempted" })],
          ),
          "Unschedulable",
        ),
        {
          en: "The pod that is shutting down has a higher priority, so it was not preempted for vip",
          zh: "正在终止的 Pod 优先级更高：它是为别人被抢占的",
        },
      ).toBe("may preempt");
      const others = [
        pod("p1", { on: "a", priority: 1 }),
        pod("peer", { on: "a", priority: 100, terminating: "preempted" }),
      ];
      t.expect(refusal(t, new Scene(t, [node("a")], others), "Unschedulable"), {
        en: "The lower pod on a is running, and the pod that is shutting down has the same priority as vip",
        zh: "a 上优先级更低的 Pod 还在运行，正在终止的那个与 vip 优先级相同",
      }).toBe("may preempt");
      t.expect(
        refusal(
          t,
          new Scene(
            t,
            [node("a")],
            [...others, pod("p2", { on: "a", priority: 99, terminating: "preempted" })],
          ),
        ),
        {
          en: "A third pod on a, with priority 99, is shutting down after a preemption. There is no status for the node",
          zh: "a 上的第三个 Pod（优先级 99）被抢占后正在终止。这个节点没有状态",
        },
      ).toBe(leaving);
    },
  );

  lab.test(
    "plugin.waits-in-vain",
    {
      en: "If the nominated node can no longer take the pod, it may preempt elsewhere",
      zh: "被提名的节点再也放不下它时，可以去别处抢占",
    },
    (t) => {
      const scene = new Scene(
        t,
        [node("a")],
        [pod("p1", { on: "a", priority: 1, terminating: "preempted" })],
      );
      t.expect(refusal(t, scene, "UnschedulableAndUnresolvable"), {
        en: "A victim is shutting down on node a, but node a was cordoned, and the filters now return UnschedulableAndUnresolvable",
        zh: "a 上有牺牲者正在终止，但 a 被 cordon 了：过滤插件返回 UnschedulableAndUnresolvable",
      }).toBe("may preempt");
    },
  );
}
