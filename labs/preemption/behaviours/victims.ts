import type { Affinity } from "@reconcile/api";
import { hostKey, selects, zoneKey } from "@/labs/world/manifests";
import { budget, node, pod } from "./manifests";
import { Scene } from "./scene";
import type { Builder } from "./student";

const vip = (cpu = "2", spec = {}) => pod("vip", { priority: 100, cpu, app: "vip", spec });
const required = (app: string, topologyKey: string) => ({
  requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey, ...selects(`app=${app}`) }],
});
const near = (app: string): { affinity: Affinity } => ({
  affinity: { podAffinity: required(app, hostKey) },
});
const away = (app: string): { affinity: Affinity } => ({
  affinity: { podAntiAffinity: required(app, hostKey) },
});

export function victimsTests(lab: Builder): void {
  lab.test(
    "victims.lower",
    { en: "Only pods with a lower priority can be victims", zh: "只有优先级更低的 Pod 才会被抢占" },
    (t) => {
      const scene = new Scene(
        t,
        [node("a")],
        [
          pod("equal", { on: "a", priority: 100 }),
          pod("low-1", { on: "a", priority: 5 }),
          pod("low-2", { on: "a", priority: 5 }),
          pod("low-3", { on: "a", priority: 5 }),
        ],
      );
      t.expect(scene.victims(vip("3")), {
        en: "The node has 4 CPUs and four pods with 1 CPU each. vip (priority 100) needs 3. The three pods with priority 5 have to go, and the one with priority 100 stays",
        zh: "4 个 CPU，四个 Pod 各占一个。vip（优先级 100）需要 3 个：三个优先级 5 的必须离开，优先级 100 的留下",
      }).toBe("low-1, low-2, low-3");
      t.expect(scene.victims(vip("4")), {
        en: "vip needs 4 CPUs, and does not fit even without all lower pods. The status, which must be that of the filters",
        zh: "vip 需要 4 个 CPU：优先级更低的全部移走也放不下。此时过滤插件返回的原因",
      }).toBe("Unschedulable: Insufficient cpu");
    },
  );

  lab.test(
    "victims.none",
    {
      en: "On a node without lower pods there are no victims",
      zh: "节点上没有优先级更低的 Pod，就没有可以抢占的",
    },
    (t) => {
      const scene = new Scene(t, [node("a")], [pod("equal", { on: "a", priority: 100, cpu: "4" })]);
      t.expect(scene.victims(vip()), {
        en: "The only pod on the node has the same priority as vip",
        zh: "节点上唯一的 Pod 与 vip 优先级相同",
      }).toBe("UnschedulableAndUnresolvable: No preemption victims found for incoming pod");
    },
  );

  lab.test(
    "victims.reprieve",
    {
      en: "Pods that still fit next to the new one may stay, the most important first",
      zh: "放得回去的都能留下，从最重要的开始",
    },
    (t) => {
      const pods = [
        pod("p1", { on: "a", priority: 1 }),
        pod("p3", { on: "a", priority: 3 }),
        pod("p2", { on: "a", priority: 2 }),
        pod("p4", { on: "a", priority: 4 }),
      ];
      t.expect(new Scene(t, [node("a")], pods).victims(vip("2")), {
        en: "Four pods with priorities 1 to 4 use 4 CPUs, and vip needs 2 of them. p4 and p3 can be put back",
        zh: "4 个 CPU 被优先级 1 到 4 的四个 Pod 占满。vip 需要 2 个：p4 和 p3 可以放回去",
      }).toBe("p2, p1");
      const mixed = [
        pod("large", { on: "a", priority: 9, cpu: "3" }),
        pod("small", { on: "a", priority: 1 }),
      ];
      t.expect(new Scene(t, [node("a")], mixed).victims(vip("2")), {
        en: 'The pod "large" (priority 9, 3 CPUs) does not fit next to vip. "small" (priority 1, 1 CPU) does, so it stays, although it is less important',
        zh: "large（优先级 9，3 个 CPU）放不下；small（优先级 1，1 个 CPU）放得下，所以虽然不重要也能留下",
      }).toBe("large");
    },
  );

  lab.test(
    "victims.importance",
    {
      en: "Start times and all kinds of priorities decide who is put back first",
      zh: "启动时间和各种取值的优先级共同决定谁先放回",
    },
    (t) => {
      const pods = [
        pod("young", { on: "a", priority: -10, start: 30 }),
        pod("old", { on: "a", priority: -10, start: 20 }),
        pod("oldest", { on: "a", priority: -10, start: 10 }),
        pod("higher", { on: "a", priority: -9, start: 40 }),
      ];
      t.expect(new Scene(t, [node("a")], pods).victims(pod("plain", { cpu: "2" })), {
        en: 'A pod without a priority needs 2 of 4 CPUs. "higher" has priority -9, and "oldest", "old" and "young" have -10 and started in this order. The victims, the most important first',
        zh: "没写优先级的 Pod 需要 4 个 CPU 中的 2 个。higher 的优先级是 -9；oldest、old、young 都是 -10，并按这个顺序启动。牺牲者，最重要的在前",
      }).toBe("old, young");
      const twins = [
        pod("web", { on: "a", priority: 9, cpu: "2" }),
        pod("web", { on: "a", priority: 1, cpu: "2", namespace: "test" }),
      ];
      t.expect(new Scene(t, [node("a")], twins).victims(vip("2")), {
        en: "Two pods with the same name in two namespaces use 2 CPUs each, and vip needs 2. Only one has to go",
        zh: "两个命名空间里的同名 Pod 各占 2 个 CPU，vip 需要 2 个。只需移走一个",
      }).toBe("web");
    },
  );

  lab.test(
    "victims.budget-first",
    {
      en: "Pods that a budget protects are put back before all others",
      zh: "受预算保护的 Pod 最先放回",
    },
    (t) => {
      const pods = [
        pod("batch", { on: "a", priority: 9, cpu: "2" }),
        pod("web", { on: "a", priority: 1, cpu: "2", app: "web" }),
      ];
      t.expect(
        new Scene(t, [node("a")], pods, { pdbs: [budget("web", 0)] })
          .victims(vip("2"))
          .split(" ")[0],
        {
          en: "One of two pods has to go. web is less important, but a budget protects it",
          zh: "两个 Pod 必须移走一个。web 不如 batch 重要，但有预算保护",
        },
      ).toBe("batch");
    },
  );

  lab.test(
    "victims.budget-count",
    {
      en: "Only protected pods that have to go count as budget violations",
      zh: "受保护却仍要移走的，才算违反预算",
    },
    (t) => {
      const pods = [1, 2, 3, 4].map((i) => pod(`web-${i}`, { on: "a", priority: i, app: "web" }));
      t.expect(new Scene(t, [node("a")], pods, { pdbs: [budget("web", 1)] }).victims(vip("3")), {
        en: "There are four web pods with priorities 1 to 4, and one disruption is allowed. web-4 uses it up, so the others are protected. vip needs 3 CPUs. web-3 is put back, and three pods have to go",
        zh: "四个 web Pod，优先级 1 到 4，允许 1 次中断：web-4 可以离开，其余受保护。vip 需要 3 个 CPU，于是 web-3 放回，移走三个",
      }).toBe("web-4, web-2, web-1 (2 protected)");
      const mixed = [
        pod("web-king", { on: "a", priority: 500, app: "web" }),
        pod("web", { on: "a", priority: 1, cpu: "3", app: "web" }),
      ];
      t.expect(new Scene(t, [node("a")], mixed, { pdbs: [budget("web", 1)] }).victims(vip("2")), {
        en: "One disruption is allowed. web-king is more important than vip and cannot be a victim, so it must not use up the budget",
        zh: "预算允许 1 次中断。web-king 比 vip 更重要，不可能成为牺牲者，所以不应消耗预算",
      }).toBe("web");
    },
  );

  lab.test(
    "victims.anti-affinity",
    {
      en: "A pod whose anti-affinity keeps the new one away has to go, and the plugins are told",
      zh: "与新 Pod 互斥的 Pod 必须离开，并且要通知插件",
    },
    (t) => {
      const pods = [
        pod("hermit", { on: "a", priority: 1, spec: away("vip") }),
        pod("other", { on: "a", priority: 1 }),
      ];
      t.expect(new Scene(t, [node("a")], pods).victims(vip("1")), {
        en: "There is enough room, but hermit does not allow vip on its node. The plugins only count correctly if they are told about every pod that is removed or put back",
        zh: "资源够，但 hermit 的反亲和规则不允许与 vip 同节点。每次移走、放回都要通知插件，它们的统计才正确",
      }).toBe("hermit");
      const ranked = [
        pod("hermit", { on: "a", priority: 2, spec: away("vip") }),
        pod("other", { on: "a", priority: 1 }),
      ];
      t.expect(new Scene(t, [node("a")], ranked).victims(vip("1")), {
        en: 'The same, but hermit is put back first. When it is removed again, the plugins must be told, or "other" seems not to fit',
        zh: "同上，但 hermit 先被放回。再次移走它时也要通知插件，否则 other 看起来也放不回去",
      }).toBe("hermit");
    },
  );

  lab.test(
    "victims.spread",
    { en: "Preemption can reduce a skew", zh: "抢占可以降低 skew" },
    (t) => {
      const spread = {
        topologySpreadConstraints: [
          {
            maxSkew: 1,
            topologyKey: zoneKey,
            whenUnsatisfiable: "DoNotSchedule" as const,
            ...selects("app=vip"),
          },
        ],
      };
      const pods = [
        pod("vip-1", { on: "a", priority: 50, app: "vip" }),
        pod("vip-2", { on: "a", priority: 10, app: "vip" }),
        pod("other", { on: "a", priority: 1 }),
      ];
      t.expect(
        new Scene(
          t,
          [node("a", "8", { zone: "east" }), node("b", "8", { zone: "west", cordoned: true })],
          pods,
        ).victims(vip("1", spread)),
        {
          en: "Zone east has two vip pods, zone west has none, and maxSkew is 1. Both have to go before a third one fits (0 others, skew 1). The pod that does not match the constraint stays",
          zh: "east 区有两个 vip Pod，west 区没有，maxSkew 为 1。要放入第三个，那两个都必须离开：剩 0 个，skew 为 1。不匹配约束的 Pod 留下",
        },
      ).toBe("vip-1, vip-2");
    },
  );

  lab.test(
    "victims.affinity",
    {
      en: "If the new pod must be near a lower one, preemption does not help",
      zh: "新 Pod 必须与优先级更低的 Pod 相邻时，抢占没有用",
    },
    (t) => {
      const pods = [
        pod("cache", { on: "a", priority: 1, app: "cache" }),
        pod("batch", { on: "a", priority: 1, cpu: "3" }),
      ];
      t.expect(new Scene(t, [node("a")], pods).victims(vip("2", near("cache"))), {
        en: "vip must run next to cache, and batch is in its way. All lower pods are removed first, including cache, so vip does not fit. Kubernetes does not try other combinations",
        zh: "vip 必须与 cache 同节点，而 batch 占着位置。第一步移走所有优先级更低的 Pod，包括 cache：上游到此为止",
      }).toBe("UnschedulableAndUnresolvable: node(s) didn't match pod affinity rules");
      const important = [
        pod("cache", { on: "a", priority: 200, app: "cache" }),
        pod("batch", { on: "a", priority: 1, cpu: "3" }),
      ];
      t.expect(new Scene(t, [node("a")], important).victims(vip("2", near("cache"))), {
        en: "Now cache has a higher priority than vip, so it stays, and only batch has to go",
        zh: "cache 的优先级比 vip 高，不受影响：只移走 batch",
      }).toBe("batch");
    },
  );

  lab.test(
    "victims.nominated",
    {
      en: "Room for a more important nominated pod cannot be used",
      zh: "更重要的 Pod 被提名到这个节点，它的位置算已占用",
    },
    (t) => {
      const pods = [
        pod("p1", { on: "a", priority: 1, cpu: "2" }),
        pod("p2", { on: "a", priority: 2, cpu: "2" }),
      ];
      const king = pod("king", { priority: 1000, cpu: "2", nominated: "a" });
      t.expect(new Scene(t, [node("a")], pods, { nominated: [king] }).victims(vip("2")), {
        en: "king (priority 1000, 2 CPUs) is nominated for the node but not there yet. vip needs 2 CPUs, so both pods have to go",
        zh: "king（优先级 1000，2 个 CPU）被提名到这个节点，但还没到。vip 要 2 个 CPU，两个 Pod 都必须离开",
      }).toBe("p2, p1");
    },
  );
}
