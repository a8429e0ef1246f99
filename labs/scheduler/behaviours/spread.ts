import type { FilterPlugin, PreFilterPlugin } from "@reconcile/api";
import { expectEach, nameCases } from "@/labs/world/testing/expect-each";
import { MapCycleState } from "../framework/cycle_state";
import { hostKey, node, pod, zoneKey } from "@/labs/world/manifests";
import { answerOf, Scene } from "./scene";
import { evenly, spreading, uneven, unlabelled, web, webs } from "./spread-scene";
import type { Builder } from "./student";

export function spreadTests(lab: Builder): void {
  lab.test(
    "spread.skew",
    {
      en: "The skew must not exceed maxSkew",
      zh: "skew 不能超过 maxSkew",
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
          en: "Zone a has 2 web pods. Zone b has 1, plus an unrelated pod. maxSkew is 1, so zone a should be rejected: it would have 3 pods to zone b's 1",
          zh: "a 区有 2 个 web Pod，b 区有 1 个（另有一个无关的 Pod）。maxSkew 为 1，放进 a 区就成了 3 比 1，所以 a 区应被拒绝",
        },
      ).toEqual({ a1: uneven, a2: uneven, b1: "fits" });
      t.expect(
        scene.filter(
          new t.student.topology_spread.PodTopologySpread(),
          spreading(evenly(zoneKey, { maxSkew: 2 })),
        ),
        {
          en: "Zone a has 2 web pods and zone b has 1. With maxSkew 2, every node should fit",
          zh: "a 区有 2 个 web Pod，b 区有 1 个。maxSkew 为 2 时，所有节点都应通过",
        },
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
      const elsewhere = pod("elsewhere", { on: "a1", labels: web });
      const ending = pod("ending", { on: "a1", labels: web });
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
          en: "a1 runs a web pod from another namespace, and one that is being deleted. Neither should count, so both zones have 0 pods. countPods handles this for you",
          zh: "a1 上有一个其他命名空间的 web Pod，还有一个正在删除。两者都不应计入，所以两个区都是 0。countPods 已经处理了这种情况",
        },
      ).toEqual({ a1: "fits", b1: "fits" });
    },
  );

  lab.test(
    "spread.empty-domain",
    {
      en: "A domain without matching pods sets the minimum to 0",
      zh: "没有匹配 Pod 的域会让最小值变成 0",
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
          en: "Zones a and b have 1 web pod each, and zone c has none. The minimum is 0, so only zone c should fit",
          zh: "a 区和 b 区各有 1 个 web Pod，c 区没有。最小值是 0，所以只有 c 区应通过",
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
          en: "Zones a and b have 1 web pod each. The third node has no zone label, so it should be rejected, and should not count as an empty zone",
          zh: "a 区和 b 区各有 1 个 web Pod。第三个节点没有 zone 标签，应被拒绝，也不应算作空的区",
        },
      ).toEqual({ a1: "fits", b1: "fits", nowhere: unlabelled });
    },
  );

  lab.test(
    "spread.self",
    {
      en: "The new pod counts only if it matches its own selector",
      zh: "新 Pod 符合自己的选择器时，才把它计入",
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
        en: "Zone a has 1 web pod, and zone b has none. The new pod's constraint counts web pods, but the new pod isn't a web pod. The skew stays at 1, so both zones should fit",
        zh: "a 区有 1 个 web Pod，b 区没有。约束统计的是 web Pod，而新 Pod 不是，所以 skew 仍为 1，两个区都应通过",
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
          en: "Zones a and b have 1 web pod each, and zone c has none. But the pod needs an SSD, and no node in zone c has one, so zone c should not count as an empty zone",
          zh: "a 区和 b 区各有 1 个 web Pod，c 区没有。但 Pod 要求 SSD，而 c 区的节点都没有 SSD，所以 c 区不应算作空的区",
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
          en: "Zone a has 1 pod and zone b has 2, so the zone constraint allows only zone a. The hostname constraint allows only the empty nodes, a2 and b2. Only a2 should pass both",
          zh: "a 区有 1 个 Pod，b 区有 2 个，按区的约束只允许 a 区。按主机的约束只允许空的 a2 和 b2。只有 a2 同时满足两条约束",
        },
      ).toEqual({ a1: uneven, a2: "fits", b1: uneven, b2: uneven });
    },
  );

  lab.test(
    "spread.min-domains",
    {
      en: "With fewer domains than minDomains, the minimum is 0",
      zh: "域的数量少于 minDomains 时，最小值按 0 算",
    },
    (t) => {
      const scene = new Scene(
        t,
        [node("a1", { zone: "a" }), node("b1", { zone: "b" })],
        webs("a1", "b1"),
      );
      const plugin = new t.student.topology_spread.PodTopologySpread();
      expectEach(
        t,
        [2, 3].map(
          (minDomains) => scene.filter(plugin, spreading(evenly(zoneKey, { minDomains }))).a1,
        ),
        {
          en: "Two zones have 1 web pod each. With minDomains 2, the pod should fit. With minDomains 3, it should be rejected until there is a third zone",
          zh: "两个区各有 1 个 web Pod。minDomains 为 2 时应通过；为 3 时应被拒绝，直到出现第三个区",
        },
        nameCases([2, 3], { en: "With minDomains #", zh: "minDomains 为 # 时" }),
      ).toEqual(["fits", uneven]);
    },
  );

  lab.test(
    "spread.all-labels",
    {
      en: "Only nodes with the labels of all constraints count",
      zh: "带有所有约束所需标签的节点，才参与统计",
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
          zh: "Pod 要同时按区和按机架分布。a1 和 b1 各有 1 个 web Pod；c1 没有，但它缺少 rack 标签，永远放不了这个 Pod，所以 c 区不应算作空的区",
        },
      ).toEqual({ a1: "fits", b1: "fits", c1: unlabelled });
    },
  );

  lab.test(
    "spread.states",
    {
      en: "PodTopologySpread keeps each pod's counts in that pod's state",
      zh: "PodTopologySpread 把每个 Pod 的统计结果存在各自的 state 里",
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
            `maxSkew ${maxSkew}: ${answerOf(plugin.filter(state, one, snapshot.list()[0]!)).split(":")[0]}`,
        ),
        {
          en: "Zone a has 2 web pods, and zone b has none. The test called preFilter for two pods (maxSkew 1 and 5), and then filter for both on a1. Each should be judged by its own constraints",
          zh: "a 区有 2 个 web Pod，b 区没有。测试先后对 maxSkew 为 1 和 5 的两个 Pod 调用 preFilter，再分别在 a1 上调用 filter。每个 Pod 应按自己的约束判断",
        },
      ).toEqual(["maxSkew 1: Unschedulable", "maxSkew 5: fits"]);
    },
  );
}
