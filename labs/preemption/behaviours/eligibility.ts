import { newStatus } from "@/labs/scheduler/starter/status";
import { frozen } from "@/labs/world/testing/given";
import { node, pod } from "./manifests";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

export const vip = frozen(pod("vip", { priority: 100, cpu: "2" }));
export const again = frozen(pod("vip", { priority: 100, cpu: "2", nominated: "a" }));

function refusal(
  { student }: Context,
  scene: Scene,
  code?: "Unschedulable" | "UnschedulableAndUnresolvable",
): string {
  return (
    student.eligible.notEligibleToPreempt(
      again,
      scene.info("a"),
      frozen(code === undefined ? undefined : newStatus(code)),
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
          en: "notEligibleToPreempt should return the preemptionPolicy reason for a pod whose policy is Never",
          zh: "对 preemptionPolicy 为 Never 的 Pod，notEligibleToPreempt 应返回相应的原因",
        },
      ).toBe("not eligible due to preemptionPolicy=Never.");
      t.expect(
        t.student.eligible.notEligibleToPreempt(vip, undefined, undefined) ?? "may preempt",
        {
          en: "A pod without a policy or a nomination should be allowed to preempt",
          zh: "没有写策略、也没有被提名的 Pod 应可以抢占",
        },
      ).toBe("may preempt");
      const policy = (preemptionPolicy: "Never" | "PreemptLowerPriority") =>
        pod("vip", { priority: 100, nominated: "a", spec: { preemptionPolicy } });
      const a = new Scene(t, [node("a")]).info("a");
      t.expect(
        t.student.eligible.notEligibleToPreempt(
          policy("Never"),
          a,
          frozen(newStatus("UnschedulableAndUnresolvable")),
        ),
        {
          en: "A pod with preemptionPolicy Never should not preempt, even if its nominated node is UnschedulableAndUnresolvable",
          zh: "即使提名节点是 UnschedulableAndUnresolvable，策略为 Never 的 Pod 也不应抢占",
        },
      ).toBe("not eligible due to preemptionPolicy=Never.");
      t.expect(
        t.student.eligible.notEligibleToPreempt(policy("PreemptLowerPriority"), a, undefined) ??
          "may preempt",
        {
          en: "A pod with preemptionPolicy PreemptLowerPriority should be allowed to preempt",
          zh: "策略为 PreemptLowerPriority 的 Pod 应可以抢占",
        },
      ).toBe("may preempt");
    },
  );

  lab.test(
    "plugin.waits",
    {
      en: "A pod doesn't preempt again while its victims are terminating",
      zh: "牺牲者还在终止时，Pod 不再次抢占",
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
          en: "A victim is terminating on the pod's nominated node, so the pod should not preempt again",
          zh: "提名节点上有牺牲者正在终止，Pod 不应再次抢占",
        },
      ).toBe(leaving);

      t.expect(
        refusal(
          t,
          new Scene(t, [node("a")], [pod("p1", { on: "a", priority: 1 })]),
          "Unschedulable",
        ),
        {
          en: "No pod is terminating on the nominated node, so another pod must have taken the room. The pod should be allowed to preempt again",
          zh: "提名节点上没有正在终止的 Pod，说明位置已被占用，应允许再次抢占",
        },
      ).toBe("may preempt");

      t.expect(
        refusal(
          t,
          new Scene(t, [node("a")], [pod("p1", { on: "a", priority: 1, terminating: "deleted" })]),
          "Unschedulable",
        ),
        {
          en: "A pod is terminating on the nominated node, but the scheduler didn't preempt it. The pod should be allowed to preempt",
          zh: "提名节点上有 Pod 正在终止，但它不是被调度器抢占的，应允许抢占",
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
          en: "The terminating pod has a higher priority, so it isn't this pod's victim. The pod should be allowed to preempt",
          zh: "正在终止的 Pod 优先级更高，不是这个 Pod 的牺牲者，应允许抢占",
        },
      ).toBe("may preempt");

      const others = [
        pod("p1", { on: "a", priority: 1 }),
        pod("peer", { on: "a", priority: 100, terminating: "preempted" }),
      ];
      t.expect(refusal(t, new Scene(t, [node("a")], others), "Unschedulable"), {
        en: "The lower-priority pod is still running, and the terminating pod has the same priority as the preemptor. Preemption should be allowed",
        zh: "优先级更低的 Pod 还在运行，正在终止的那个与抢占者优先级相同，应允许抢占",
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
          en: "The third pod on the nominated node (priority 99) is terminating after a preemption. The preemptor (priority 100) should wait, even though the node has no status",
          zh: "提名节点上的第三个 Pod（优先级 99）被抢占后正在终止。即使该节点没有状态，抢占者（优先级 100）也应等待",
        },
      ).toBe(leaving);
    },
  );

  lab.test(
    "plugin.waits-in-vain",
    {
      en: "If the nominated node can no longer take the pod, it may preempt elsewhere",
      zh: "提名节点不可能再放下 Pod 时，允许到其他节点抢占",
    },
    (t) => {
      const scene = new Scene(
        t,
        [node("a")],
        [pod("p1", { on: "a", priority: 1, terminating: "preempted" })],
      );
      t.expect(refusal(t, scene, "UnschedulableAndUnresolvable"), {
        en: "A victim is terminating on the nominated node, but that node is now UnschedulableAndUnresolvable. The pod should be allowed to preempt elsewhere",
        zh: "提名节点上有牺牲者正在终止，但该节点现在是 UnschedulableAndUnresolvable，应允许到别处抢占",
      }).toBe("may preempt");
    },
  );
}
