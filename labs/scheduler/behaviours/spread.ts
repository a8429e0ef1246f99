import type { FilterPlugin, PreFilterPlugin } from "@reconcile/api";
import { MapCycleState } from "../framework/cycle_state";
import { hostKey, node, pod, zoneKey } from "@/labs/world/manifests";
import { Scene } from "./scene";
import { evenly, spreading, uneven, unlabelled, web, webs } from "./spread-scene";
import type { Builder } from "./student";

export function spreadTests(lab: Builder): void {
  lab.test(
    "spread.skew",
    {
      en: "The skew must not exceed maxSkew",
      zh: "任何一个域都不能比最少的域多出 maxSkew 以上",
    },
    (t) => {
      const scene = new Scene(
        t,
        [node("a1", { zone: "a" }), node("a2", { zone: "a" }), node("b1", { zone: "b" })],
        [...webs("a1", "a2", "b1"), pod("db", { on: "b1", labels: { app: "db" } })],
      );
      t.expect(
        scene.filter(new t.student.topology_spread.PodTopologySpread(), spreading(evenly(zoneKey))),
        {
          en: "Zone a has 2 web pods. Zone b has 1, and another pod that does not count. maxSkew is 1, and a new pod in zone a would make it 3 against 1",
          zh: "a 区有 2 个 web Pod，b 区有 1 个（另有一个不计入的）。maxSkew 为 1：放进 a 就是 3 对 1",
        },
      ).toEqual({ a1: uneven, a2: uneven, b1: "fits" });
      t.expect(
        scene.filter(
          new t.student.topology_spread.PodTopologySpread(),
          spreading(evenly(zoneKey, { maxSkew: 2 })),
        ),
        { en: "The same with maxSkew 2", zh: "同样的情况，maxSkew 为 2" },
      ).toEqual({ a1: "fits", a2: "fits", b1: "fits" });
    },
  );

  lab.test(
    "spread.counted",
    {
      en: "Pods in other namespaces and pods that are being deleted do not count",
      zh: "其他命名空间的 Pod 和正在终止的 Pod 不计入",
    },
    (t) => {
      const [elsewhere, ending] = [
        pod("elsewhere", { on: "a1", labels: web }),
        pod("ending", { on: "a1", labels: web }),
      ];
      const scene = new Scene(
        t,
        [node("a1", { zone: "a" }), node("b1", { zone: "b" })],
        [
          { ...elsewhere, metadata: { ...elsewhere.metadata, namespace: "other" } },
          {
            ...ending,
            metadata: { ...ending.metadata, deletionTimestamp: "2026-01-01T00:00:00Z" },
          },
        ],
      );
      t.expect(
        scene.filter(new t.student.topology_spread.PodTopologySpread(), spreading(evenly(zoneKey))),
        {
          en: "a1 runs a web pod from another namespace, and one that is being deleted. countPods leaves out both, so zones a and b have 0 pods each",
          zh: "a1 上有一个其他命名空间的 web Pod，还有一个正在删除。countPods 会排除它们：a 区是 0，b 区也是 0",
        },
      ).toEqual({ a1: "fits", b1: "fits" });
    },
  );

  lab.test(
    "spread.empty-domain",
    {
      en: "A domain without matching pods is the one with the fewest",
      zh: "一个 Pod 也没有的域就是最少的那个",
    },
    (t) => {
      const scene = new Scene(
        t,
        [node("a1", { zone: "a" }), node("b1", { zone: "b" }), node("c1", { zone: "c" })],
        webs("a1", "b1"),
      );
      t.expect(
        scene.filter(new t.student.topology_spread.PodTopologySpread(), spreading(evenly(zoneKey))),
        {
          en: "Zones a and b have 1 web pod each, and zone c has none, so the smallest number is 0",
          zh: "a 区和 b 区各有 1 个 web Pod，c 区没有：最小值是 0",
        },
      ).toEqual({ a1: uneven, b1: uneven, c1: "fits" });
    },
  );

  lab.test(
    "spread.missing-label",
    { en: "A node without the label is in no domain", zh: "没有该标签的节点不属于任何域" },
    (t) => {
      const scene = new Scene(
        t,
        [node("a1", { zone: "a" }), node("b1", { zone: "b" }), node("nowhere")],
        webs("a1", "b1"),
      );
      t.expect(
        scene.filter(new t.student.topology_spread.PodTopologySpread(), spreading(evenly(zoneKey))),
        {
          en: "Zones a and b have 1 web pod each. The third node has no zone label, so it cannot take the pod, and does not count as an empty zone",
          zh: "a 区和 b 区各有 1 个 web Pod；第三个节点没有 zone 标签，它既不能放这个 Pod，也不算一个空的区",
        },
      ).toEqual({ a1: "fits", b1: "fits", nowhere: unlabelled });
    },
  );

  lab.test(
    "spread.self",
    {
      en: "The new pod counts only if it matches its own selector",
      zh: "只有 Pod 自己符合选择器时，才计入自己",
    },
    (t) => {
      const scene = new Scene(
        t,
        [node("a1", { zone: "a" }), node("b1", { zone: "b" })],
        webs("a1"),
      );
      const stranger = pod("new", {
        labels: { app: "other" },
        spec: { topologySpreadConstraints: [evenly(zoneKey)] },
      });
      t.expect(scene.filter(new t.student.topology_spread.PodTopologySpread(), stranger), {
        en: "Zone a has 1 web pod, zone b has none. The new pod spreads web pods but is not one itself, so 1 against 0 is allowed",
        zh: "a 区有 1 个 web Pod，b 区没有。约束统计的是 web Pod，而新 Pod 自己不是，所以 1 对 0 是允许的",
      }).toEqual({ a1: "fits", b1: "fits" });
    },
  );

  lab.test(
    "spread.eligible",
    {
      en: "Nodes that do not match the pod's node affinity do not count",
      zh: "被 Pod 的节点亲和性排除的节点不参与统计",
    },
    (t) => {
      const scene = new Scene(
        t,
        [
          node("a1", { zone: "a", labels: { disk: "ssd" } }),
          node("b1", { zone: "b", labels: { disk: "ssd" } }),
          node("c1", { zone: "c" }),
        ],
        webs("a1", "b1"),
      );
      const picky = pod("new", {
        labels: web,
        spec: { nodeSelector: { disk: "ssd" }, topologySpreadConstraints: [evenly(zoneKey)] },
      });
      const { a1, b1 } = scene.filter(new t.student.topology_spread.PodTopologySpread(), picky);
      t.expect(
        { a1, b1 },
        {
          en: "Zones a and b have 1 web pod each, and zone c has none. But the pod needs an SSD, and zone c has none, so it must not count as an empty zone",
          zh: "a 区和 b 区各有 1 个 web Pod，c 区没有；但 Pod 要求 SSD，而 c 区没有。不能让这个空区拦住它",
        },
      ).toEqual({ a1: "fits", b1: "fits" });
    },
  );

  lab.test(
    "spread.every-constraint",
    { en: "Every constraint must be met", zh: "每条约束都必须满足" },
    (t) => {
      const scene = new Scene(
        t,
        [
          node("a1", { zone: "a" }),
          node("a2", { zone: "a" }),
          node("b1", { zone: "b" }),
          node("b2", { zone: "b" }),
        ],
        webs("a1", "b1", "b1"),
      );
      t.expect(
        scene.filter(
          new t.student.topology_spread.PodTopologySpread(),
          spreading(evenly(zoneKey), evenly(hostKey)),
        ),
        {
          en: "By zone, a has 1 pod and b has 2, so only zone a is allowed. By hostname, a1 has 1, a2 has 0, b1 has 2 and b2 has 0, so only a2 and b2 are allowed",
          zh: "按区：a 有 1 个、b 有 2 个，只能放 a。按主机：a1 有 1 个，a2 没有，b1 有 2 个，b2 没有，只能放 a2 和 b2",
        },
      ).toEqual({ a1: uneven, a2: "fits", b1: uneven, b2: uneven });
    },
  );

  lab.test(
    "spread.min-domains",
    {
      en: "With fewer domains than minDomains, the smallest number is 0",
      zh: "域的数量少于 minDomains 时，最小值按 0 算",
    },
    (t) => {
      const scene = new Scene(
        t,
        [node("a1", { zone: "a" }), node("b1", { zone: "b" })],
        webs("a1", "b1"),
      );
      const plugin = new t.student.topology_spread.PodTopologySpread();
      t.expect(
        [2, 3].map(
          (minDomains) => scene.filter(plugin, spreading(evenly(zoneKey, { minDomains }))).a1,
        ),
        {
          en: "Two zones with 1 web pod each. minDomains is 2, and then 3, so that the pod has to wait for a third zone",
          zh: "两个区各有 1 个 web Pod。minDomains 先是 2，再是 3：这时 Pod 要等第三个区出现",
        },
      ).toEqual(["fits", uneven]);
    },
  );

  lab.test(
    "spread.all-labels",
    {
      en: "Only nodes with the labels of all constraints count",
      zh: "参与统计的节点要带齐所有约束的标签",
    },
    (t) => {
      const scene = new Scene(
        t,
        [
          node("a1", { zone: "a", labels: { rack: "r1" } }),
          node("b1", { zone: "b", labels: { rack: "r2" } }),
          node("c1", { zone: "c" }),
        ],
        webs("a1", "b1"),
      );
      t.expect(
        scene.filter(
          new t.student.topology_spread.PodTopologySpread(),
          spreading(evenly(zoneKey), evenly("rack")),
        ),
        {
          en: "The pod is spread by zone and by rack. a1 and b1 have 1 web pod each. c1 has none, but without a rack label it can never take the pod, so zone c must not count as an empty zone",
          zh: "按区，也按 rack。a1 和 b1 各有 1 个 web Pod；c1 没有，但它没有 rack 标签，永远放不了这个 Pod：c 区不能算作空的区",
        },
      ).toEqual({ a1: "fits", b1: "fits", c1: unlabelled });
    },
  );

  lab.test(
    "spread.states",
    {
      en: "Each pod is compared using its own counts",
      zh: "判断每个 Pod 时，使用为它统计的结果",
    },
    (t) => {
      const { snapshot } = new Scene(
        t,
        [node("a1", { zone: "a" }), node("b1", { zone: "b" })],
        webs("a1", "a1"),
      );
      const plugin: PreFilterPlugin & FilterPlugin =
        new t.student.topology_spread.PodTopologySpread();
      const pods = [1, 5].map((maxSkew) => ({
        maxSkew,
        one: spreading(evenly(zoneKey, { maxSkew })),
        state: new MapCycleState(),
      }));
      for (const { one, state } of pods) plugin.preFilter(state, one, snapshot.list());
      t.expect(
        pods.map(
          ({ maxSkew, one, state }) =>
            `maxSkew ${maxSkew}: ${plugin.filter(state, one, snapshot.list()[0]!)?.code ?? "fits"}`,
        ),
        {
          en: "Zone a has 2 web pods, zone b has none. preFilter is called for a pod with maxSkew 1, then for one with maxSkew 5, each with its own state; then filter is called for both on a1",
          zh: "a 区有 2 个 web Pod，b 区没有。先后对 maxSkew 为 1 和 5 的两个 Pod 调用 preFilter，各带各的 state；然后分别就 a1 调用 filter",
        },
      ).toEqual(["maxSkew 1: Unschedulable", "maxSkew 5: fits"]);
    },
  );
}
