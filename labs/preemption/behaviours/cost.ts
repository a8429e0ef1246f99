import type { PodDisruptionBudget, Pod } from "@reconcile/api";
import { ParsedPodInfo } from "@/labs/scheduler/framework/pod_info";
import { nameOf } from "../picture";
import { budget, pod } from "./manifests";
import type { Builder, Context } from "./student";

/** Which of two pods is more important: its name, or "neither". */
function moreImportant({ student }: Context, a: Pod, b: Pod): string {
  const { moreImportantPod } = student.importance;
  const [first, second] = [moreImportantPod(a, b), moreImportantPod(b, a)];
  return first && second ? "both" : first ? nameOf(a) : second ? nameOf(b) : "neither";
}

function split({ student }: Context, pods: readonly Pod[], pdbs: readonly PodDisruptionBudget[]) {
  const { violating, nonViolating } = student.budgets.filterPodsWithPDBViolation(
    pods.map((one) => new ParsedPodInfo(one)),
    pdbs,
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
          en: 'The pod "high" has priority 2; "low" has 1, and has been running for longer. The more important pod',
          zh: "high 的优先级是 2；low 是 1，但运行得更久。更重要的 Pod",
        },
      ).toBe("high");
      t.expect(moreImportant(t, pod("negative", { priority: -1 }), pod("none")), {
        en: "The more important of a pod without a priority, which counts as 0, and a pod with -1",
        zh: "没写优先级的 Pod（按 0 计算）与优先级为 -1 的 Pod，哪个更重要",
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
          en: 'Both have priority 5, and "old" started 20 minutes before "young". The more important pod',
          zh: "两者优先级都是 5；old 比 young 早启动 20 分钟。更重要的 Pod",
        },
      ).toBe("old");
      t.expect(
        moreImportant(t, pod("unseen", { priority: 5 }), pod("young", { priority: 5, start: 30 })),
        {
          en: 'The pod "unseen" has no start time, because the kubelet has not started it yet. No work is lost with it. The more important pod',
          zh: "kubelet 还没有处理 unseen：它没有启动时间，移走它没有损失。更重要的 Pod",
        },
      ).toBe("young");
      t.expect(
        moreImportant(
          t,
          pod("a", { priority: 5, start: 10 }),
          pod("b", { priority: 5, start: 10 }),
        ),
        {
          en: "The more important of two pods with the same priority and start time",
          zh: "优先级和启动时间都相同的两个 Pod，哪个更重要",
        },
      ).toBe("neither");
      t.expect(moreImportant(t, pod("a", { priority: 5 }), pod("b", { priority: 5 })), {
        en: "The more important of two pods with the same priority that have not started",
        zh: "优先级相同、都还没有启动的两个 Pod，哪个更重要",
      }).toBe("neither");
      t.expect(
        moreImportant(t, pod("zero", { priority: 0, start: 30 }), pod("none", { start: 10 })),
        {
          en: "The more important of a pod with priority 0 and an older pod without a priority",
          zh: "优先级为 0 的 Pod 与启动更早、没写优先级的 Pod，哪个更重要",
        },
      ).toBe("none");
    },
  );

  lab.test(
    "cost.budget",
    {
      en: "A budget protects all pods beyond the number of disruptions it allows",
      zh: "预算允许的个数之外的 Pod 受保护",
    },
    (t) => {
      t.expect(split(t, [web[0]!, db, web[1]!, web[2]!], [budget("web", 1)]), {
        en: "web-1, db, web-2 and web-3 are checked in this order. The budget for app=web allows 1 disruption, which web-1 uses up. The protected pods and the others",
        zh: "依次检查 web-1、db、web-2、web-3；app=web 的预算允许 1 次中断，web-1 就把它用完了。受保护的 Pod，以及其余的",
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
          en: "A budget in the namespace test allows no disruption of app=web. web-1 is in default, and web-test is in test. The protected pods and the others",
          zh: "命名空间 test 的预算不允许 app=web 有任何中断。web-1 在 default，web-test 在 test。受保护的 Pod，以及其余的",
        },
      ).toEqual({ violating: ["web-test"], nonViolating: ["web-1"] });
      t.expect(split(t, [web[0]!, db], [budget("", 0)]), {
        en: "A budget with the selector {} allows no disruption. For preemption, this selector matches no pod. The protected pods and the others",
        zh: "选择器为 {} 的预算不允许任何中断：抢占把它当作不针对任何 Pod。受保护的 Pod，以及其余的",
      }).toEqual({ violating: [], nonViolating: ["web-1", "db"] });
      const unreadable: PodDisruptionBudget = {
        ...budget("web", 0),
        spec: { selector: { matchExpressions: [{ key: "app", operator: "In", values: [] }] } },
      };
      t.expect(split(t, [web[0]!, db], [unreadable, budget("db", 0)]), {
        en: "One budget has an invalid selector (In without values), and another allows no disruption of app=db. The first protects no pod, but the second must still count. The protected pods and the others",
        zh: "一个预算的选择器无效（In 没有给出值），另一个针对 app=db，不允许任何中断：前者不保护任何 Pod，后者仍然有效。受保护的 Pod，以及其余的",
      }).toEqual({ violating: ["db"], nonViolating: ["web-1"] });
      const twins = [web[0]!, pod("web-1", { app: "web", namespace: "test" })];
      t.expect(split(t, twins, [budget("web", 1), budget("web", 1, { namespace: "test" })]), {
        en: "The namespaces default and test each have a pod web-1 and a budget with the same name that allows 1 disruption. The protected pods and the others",
        zh: "命名空间 default 和 test 各有一个 Pod web-1，以及一个允许 1 次中断的同名预算。受保护的 Pod，以及其余的",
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
          en: "Only the last of four budgets applies to db, and it allows no disruption. The protected pods",
          zh: "四个预算里只有最后一个针对 db，它不允许任何中断。受保护的 Pod",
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
        en: "disruptionsAllowed is 1, and web-1 is in disruptedPods, so it is already counted. web-2 may go, and web-3 is protected. The protected pods and the others",
        zh: "web-1 在 disruptedPods 里，所以 disruptionsAllowed 的 1 已经不含它：web-2 可以离开，web-3 不行。受保护的 Pod，以及其余的",
      }).toEqual({ violating: ["web-3"], nonViolating: ["web-1", "web-2"] });
      t.expect(split(t, web, [budget("web", 0, { disrupted: ["web-2"] })]), {
        en: "disruptionsAllowed is 0, and web-2 is in disruptedPods, so the budget does not protect it. The protected pods and the others",
        zh: "disruptionsAllowed 是 0，而 web-2 在 disruptedPods 里，所以预算不保护它。受保护的 Pod，以及其余的",
      }).toEqual({ violating: ["web-1", "web-3"], nonViolating: ["web-2"] });
    },
  );

  lab.test(
    "cost.budget-several",
    { en: "A pod counts for every budget that selects it", zh: "Pod 对每个选中它的预算都计数" },
    (t) => {
      t.expect(split(t, [...web, db], [budget("web", 0), anyApp(3)]), {
        en: "One budget allows no disruption of web pods, and another allows 3 disruptions of pods with any app. The three web pods use up the second budget too, although the first one protects them. The protected pods and the others",
        zh: "一个预算不允许任何 web Pod 离开，另一个允许 3 个带 app 标签的 Pod 离开。三个 web Pod 虽然已被第一个保护，也会用完第二个。受保护的 Pod，以及其余的",
      }).toEqual({ violating: ["web-1", "web-2", "web-3", "db"], nonViolating: [] });
      t.expect(split(t, [web[0]!], [budget("web", 1), anyApp(0)]).violating, {
        en: "The first budget for web-1 allows a disruption, and the second allows none. The protected pods",
        zh: "针对 web-1 的第一个预算允许 1 次中断，第二个不允许。受保护的 Pod",
      }).toEqual(["web-1"]);
      t.expect(
        split(t, [web[0]!], [budget("web", 0, { disrupted: ["web-1"] }), anyApp(0)]).violating,
        {
          en: "web-1 is in disruptedPods of the first budget only, and the second allows no disruption. The protected pods",
          zh: "web-1 只在第一个预算的 disruptedPods 里，第二个预算不允许任何中断。受保护的 Pod",
        },
      ).toEqual(["web-1"]);
    },
  );
}
