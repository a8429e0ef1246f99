import type { PodDisruptionBudget, Pod } from "@reconcile/api";
import { ParsedPodInfo } from "@/labs/scheduler/framework/pod_info";
import { booleanType, checkReturnType } from "@/labs/world/testing/return-type";
import { frozen } from "@/labs/world/testing/given";
import { nameOf } from "../picture";
import { budget, pod } from "./manifests";
import type { Builder, Context } from "./student";

/** Which of two pods is more important: its name, or "neither". */
function moreImportant(t: Context, a: Pod, b: Pod): string {
  const { moreImportantPod } = t.student.importance;
  const first = checkReturnType(
    t,
    "moreImportantPod",
    booleanType,
    moreImportantPod(frozen(a), frozen(b)),
  );
  const second = checkReturnType(
    t,
    "moreImportantPod",
    booleanType,
    moreImportantPod(frozen(b), frozen(a)),
  );
  return first && second ? "both" : first ? nameOf(a) : second ? nameOf(b) : "neither";
}

function split({ student }: Context, pods: readonly Pod[], pdbs: readonly PodDisruptionBudget[]) {
  const { violating, nonViolating } = student.budgets.filterPodsWithPDBViolation(
    frozen(pods.map((one) => new ParsedPodInfo(one))),
    frozen(pdbs),
  );
  return {
    violating: violating.map((info) => nameOf(info.pod)),
    nonViolating: nonViolating.map((info) => nameOf(info.pod)),
  };
}

const web = [1, 2, 3].map((i) => pod(`web-${i}`, { app: "web" }));
const anyApp = (allowed: number): PodDisruptionBudget => ({
  ...budget("any", allowed),
  spec: { selector: { matchExpressions: [{ key: "app", operator: "Exists" }] } },
});
const db = pod("db", { app: "db" });

export function costTests(lab: Builder): void {
  lab.test(
    "cost.priority",
    { en: "The pod with the higher priority is more important", zh: "优先级高的 Pod 更重要" },
    (t) => {
      t.expect(
        moreImportant(
          t,
          pod("low", { priority: 1, start: 0 }),
          pod("high", { priority: 2, start: 30 }),
        ),
        {
          en: 'The pod "high" (priority 2) should be more important than "low" (priority 1), although "low" has run longer',
          zh: "high（优先级 2）应比 low（优先级 1）更重要，即使 low 运行得更久",
        },
      ).toBe("high");
      t.expect(moreImportant(t, pod("negative", { priority: -1 }), pod("none")), {
        en: "A pod without a priority counts as 0, so it should be more important than a pod with priority -1",
        zh: "没写优先级的 Pod 按 0 计算，应比优先级为 -1 的更重要",
      }).toBe("none");
    },
  );

  lab.test(
    "cost.start",
    {
      en: "If the priorities are equal, the pod that started earlier is more important",
      zh: "优先级相同时，启动更早的 Pod 更重要",
    },
    (t) => {
      t.expect(
        moreImportant(
          t,
          pod("young", { priority: 5, start: 30 }),
          pod("old", { priority: 5, start: 10 }),
        ),
        {
          en: 'Both pods have priority 5. The pod "old" started 20 minutes earlier, so it should be more important',
          zh: "两个 Pod 的优先级都是 5。old 早启动 20 分钟，应当更重要",
        },
      ).toBe("old");
      t.expect(
        moreImportant(t, pod("unseen", { priority: 5 }), pod("young", { priority: 5, start: 30 })),
        {
          en: 'The pod "unseen" hasn\'t started yet, so it should be less important than a running pod with the same priority',
          zh: "unseen 还没有启动，应不如优先级相同、已在运行的 Pod 重要",
        },
      ).toBe("young");
      t.expect(
        moreImportant(
          t,
          pod("a", { priority: 5, start: 10 }),
          pod("b", { priority: 5, start: 10 }),
        ),
        {
          en: "If two pods have the same priority and start time, neither should be more important",
          zh: "优先级和启动时间都相同的两个 Pod，应不分上下",
        },
      ).toBe("neither");
      t.expect(moreImportant(t, pod("a", { priority: 5 }), pod("b", { priority: 5 })), {
        en: "If two pods have the same priority and neither has started, neither should be more important",
        zh: "优先级相同、都还没有启动的两个 Pod，应不分上下",
      }).toBe("neither");
      t.expect(
        moreImportant(t, pod("zero", { priority: 0, start: 30 }), pod("none", { start: 10 })),
        {
          en: "No priority counts as 0, so an older pod without a priority should be more important than a pod with priority 0",
          zh: "没写优先级按 0 计算，所以启动更早、没写优先级的 Pod 应比优先级为 0 的更重要",
        },
      ).toBe("none");
    },
  );

  lab.test(
    "cost.budget",
    {
      en: "Once a budget's allowed disruptions are used up, it protects the remaining pods",
      zh: "预算的名额用完后，其余的 Pod 都受保护",
    },
    (t) => {
      t.expect(split(t, [web[0]!, db, web[1]!, web[2]!], [budget("web", 1)]), {
        en: "The pods are web-1, db, web-2 and web-3, in that order. The budget for app=web allows 1 disruption. web-1 uses it up, so web-2 and web-3 should be protected",
        zh: "Pod 依次是 web-1、db、web-2、web-3。app=web 的预算允许 1 次中断，被 web-1 用完，所以 web-2 和 web-3 应受保护",
      }).toEqual({ violating: ["web-2", "web-3"], nonViolating: ["web-1", "db"] });
    },
  );

  lab.test(
    "cost.budget-scope",
    {
      en: "A budget applies only in its own namespace, and an empty selector protects no pod",
      zh: "预算只对自己的命名空间有效；空选择器不保护任何 Pod",
    },
    (t) => {
      t.expect(
        split(
          t,
          [web[0]!, pod("web-test", { app: "web", namespace: "test" })],
          [budget("web", 0, { namespace: "test" })],
        ),
        {
          en: 'A budget in the namespace "test" allows no disruption of app=web. It should protect web-test, but not web-1, which is in "default"',
          zh: "命名空间 test 的预算不允许中断 app=web。它应保护 web-test，而不保护 default 里的 web-1",
        },
      ).toEqual({ violating: ["web-test"], nonViolating: ["web-1"] });
      t.expect(split(t, [web[0]!, db], [budget("", 0)]), {
        en: "A budget with the selector {} allows no disruption. For preemption, an empty selector matches nothing, so no pod should be protected",
        zh: "选择器为 {} 的预算不允许任何中断。抢占时，空选择器不匹配任何 Pod，所以不应有 Pod 受保护",
      }).toEqual({ violating: [], nonViolating: ["web-1", "db"] });
      const unreadable: PodDisruptionBudget = {
        ...budget("web", 0),
        spec: { selector: { matchExpressions: [{ key: "app", operator: "In", values: [] }] } },
      };
      t.expect(split(t, [web[0]!, db], [unreadable, budget("db", 0)]), {
        en: "One budget has an invalid selector (In without values), and should be ignored. Another allows no disruption of app=db, and should still protect db",
        zh: "一个预算的选择器无效（In 没有给出值），应被忽略。另一个不允许中断 app=db，仍应保护 db",
      }).toEqual({ violating: ["db"], nonViolating: ["web-1"] });
      const twins = [web[0]!, pod("web-1", { app: "web", namespace: "test" })];
      t.expect(split(t, twins, [budget("web", 1), budget("web", 1, { namespace: "test" })]), {
        en: 'The namespaces "default" and "test" each have a pod web-1, and a budget with the same name that allows 1 disruption. The budgets are separate, so neither pod should be protected',
        zh: "命名空间 default 和 test 各有一个 web-1，以及一个允许 1 次中断的同名预算。两个预算互不相干，所以两个 Pod 都不应受保护",
      }).toEqual({ violating: [], nonViolating: ["web-1", "web-1"] });
      t.expect(
        split(
          t,
          [db],
          [
            budget("db", 0, { namespace: "test" }),
            budget("", 0),
            budget("web", 0),
            budget("db", 0),
          ],
        ).violating,
        {
          en: "Only the last of four budgets applies to db. It allows no disruption, so db should be protected",
          zh: "四个预算里只有最后一个针对 db。它不允许中断，所以 db 应受保护",
        },
      ).toEqual(["db"]);
    },
  );

  lab.test(
    "cost.budget-disrupted",
    {
      en: "A pod whose eviction has already been allowed is not counted again",
      zh: "驱逐已经获准的 Pod，不再重复计数",
    },
    (t) => {
      t.expect(split(t, web, [budget("web", 1, { disrupted: ["web-1"] })]), {
        en: "disruptionsAllowed is 1. web-1 is in disruptedPods, so it has already been counted. web-2 uses up the budget, so only web-3 should be protected",
        zh: "disruptionsAllowed 是 1。web-1 在 disruptedPods 里，已经计过数；web-2 用完预算，所以只有 web-3 应受保护",
      }).toEqual({ violating: ["web-3"], nonViolating: ["web-1", "web-2"] });
      t.expect(split(t, web, [budget("web", 0, { disrupted: ["web-2"] })]), {
        en: "disruptionsAllowed is 0. web-2 is in disruptedPods, so it should be the only pod that isn't protected",
        zh: "disruptionsAllowed 是 0。web-2 在 disruptedPods 里，所以只有它不受保护",
      }).toEqual({ violating: ["web-1", "web-3"], nonViolating: ["web-2"] });
    },
  );

  lab.test(
    "cost.budget-several",
    { en: "A pod counts against every budget that selects it", zh: "Pod 要计入选中它的每个预算" },
    (t) => {
      t.expect(split(t, [...web, db], [budget("web", 0), anyApp(3)]), {
        en: "One budget allows no disruption of web pods. Another allows 3 disruptions of any pod with an app label. The three web pods use up the second budget too, so db should also be protected",
        zh: "一个预算不允许中断 web Pod，另一个允许中断 3 个带 app 标签的 Pod。三个 web Pod 会把第二个预算也用完，所以 db 也应受保护",
      }).toEqual({ violating: ["web-1", "web-2", "web-3", "db"], nonViolating: [] });
      t.expect(split(t, [web[0]!], [budget("web", 1), anyApp(0)]).violating, {
        en: "Two budgets select web-1, and only the first allows a disruption. The pod should be protected",
        zh: "两个预算都选中 web-1，只有第一个允许中断。它应受保护",
      }).toEqual(["web-1"]);
      t.expect(
        split(t, [web[0]!], [budget("web", 0, { disrupted: ["web-1"] }), anyApp(0)]).violating,
        {
          en: "web-1 is in the first budget's disruptedPods only. The second budget allows no disruption, so the pod should be protected",
          zh: "web-1 只在第一个预算的 disruptedPods 里。第二个预算不允许中断，所以它应受保护",
        },
      ).toEqual(["web-1"]);
    },
  );
}
