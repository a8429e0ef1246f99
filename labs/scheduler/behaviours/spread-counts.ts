import type { Node, Pod } from "@reconcile/api";
import { hostKey, node, pod, selects, zoneKey } from "@/labs/world/manifests";
import { Scene, type Answer } from "./scene";
import { evenly, spreading, uneven, unlabelled, web, webs } from "./spread-scene";
import type { Builder, Context } from "./student";

function ask(t: Context, nodes: Node[], pods: Pod[], podToSchedule: Pod): Record<string, Answer> {
  return new Scene(t, nodes, pods).filter(
    new t.student.topology_spread.PodTopologySpread(),
    podToSchedule,
  );
}

const twoZones = () => [node("a1", { zone: "a" }), node("b1", { zone: "b" })];
const inShop = (one: Pod): Pod => ({ ...one, metadata: { ...one.metadata, namespace: "shop" } });

/** Which pods, nodes and domains each constraint counts. */
export function spreadCountTests(lab: Builder): void {
  lab.test(
    "spread.namespace",
    {
      en: "Pods are counted in the namespace of the new pod",
      zh: "统计的是新 Pod 所在命名空间里的 Pod",
    },
    (t) => {
      t.expect(
        ask(
          t,
          twoZones(),
          [...webs("a1").map(inShop), ...webs("b1")],
          inShop(spreading(evenly(zoneKey))),
        ),
        {
          en: 'The new pod is in the namespace "shop". Zone a has a web pod in "shop". Zone b has one in "default", which should not count',
          zh: "新 Pod 在命名空间 shop。a 区有一个 shop 里的 web Pod；b 区的那个在 default 里，不应计入",
        },
      ).toEqual({ a1: uneven, b1: "fits" });
    },
  );

  lab.test(
    "spread.left-out",
    {
      en: "An excluded node affects neither its domain's count nor how later nodes are counted",
      zh: "不参与统计的节点，既不影响所在的域，也不影响后面的节点",
    },
    (t) => {
      const labels = { disk: "ssd" };
      const nodes = [
        node("nowhere", { labels }),
        node("b-hdd", { zone: "b" }),
        node("a1", { zone: "a", labels }),
        node("b1", { zone: "b", labels }),
      ];
      const picky = pod("new", {
        labels: web,
        spec: { nodeSelector: labels, topologySpreadConstraints: [evenly(zoneKey)] },
      });
      const { a1, b1 } = ask(t, nodes, webs("a1", "b-hdd"), picky);
      t.expect(
        { a1, b1 },
        {
          en: "The pod needs an SSD. The first node has no zone, and b-hdd has no SSD, so both are excluded. a1 and b-hdd each run 1 web pod, so zone a should count 1 and zone b 0",
          zh: "Pod 要求 SSD。第一个节点没有 zone 标签，b-hdd 没有 SSD，两者都不参与统计。a1 和 b-hdd 上各有 1 个 web Pod，所以 a 区应算 1 个，b 区应算 0 个",
        },
      ).toEqual({ a1: uneven, b1: "fits" });
    },
  );

  lab.test(
    "spread.own-nodes",
    {
      en: "Each constraint decides for itself which nodes it includes",
      zh: "每条约束各自决定统计哪些节点",
    },
    (t) => {
      const nodes = [
        node("a1", { zone: "a" }),
        node("b1", { zone: "b", taints: ["dedicated=db:NoSchedule"] }),
      ];
      const honoring = evenly(hostKey, { nodeTaintsPolicy: "Honor" });
      t.expect(ask(t, nodes, webs("a1"), spreading(honoring)), {
        en: "a1 has 1 web pod. b1 has none, but it is tainted and nodeTaintsPolicy is Honor. constraint.includes excludes b1, so zone b should not count as an empty domain",
        zh: "a1 上有 1 个 web Pod。b1 上没有，但它有污点，而 nodeTaintsPolicy 是 Honor。constraint.includes 会排除 b1，所以 b 区不应算作空的域",
      }).toEqual({ a1: "fits", b1: "fits" });
      t.expect(ask(t, nodes, webs("a1"), spreading(honoring, evenly(zoneKey))).a1, {
        en: "a1 has 1 web pod, and b1 is empty and tainted. The first constraint honors taints, but the second ignores them and sees zone b as empty. a1 should be rejected",
        zh: "a1 上有 1 个 web Pod，b1 是空的，并且有污点。第一条约束排除有污点的节点；第二条忽略污点，会把 b 区算作空的域，所以 a1 应被拒绝",
      }).toBe(uneven);
      t.expect(ask(t, nodes, webs("b1"), spreading(honoring)).b1, {
        en: "The only web pod runs on b1, which the constraint excludes. A domain without a count should be treated as having 0 pods. The result for b1",
        zh: "唯一的 web Pod 在 b1 上，而约束排除了 b1。没有计数的域应按 0 个 Pod 算。b1 的结果",
      }).toBe("fits");
    },
  );

  lab.test(
    "spread.own-counts",
    {
      en: "Each constraint has its own counts, minimum and maxSkew",
      zh: "每条约束各有自己的计数、最小值和 maxSkew",
    },
    (t) => {
      const nodes = [
        node("a1", { zone: "a", labels: { rack: "b" } }),
        node("b1", { zone: "b", labels: { rack: "a" } }),
      ];
      const dbs = ["b1", "b1"].map((on, i) => pod(`db-${i}`, { on, labels: { app: "db" } }));
      const pods = [...webs("a1", "a1", "b1"), ...dbs];
      t.expect(ask(t, nodes, pods, spreading(evenly(zoneKey), evenly("rack", { maxSkew: 2 }))), {
        en: "a1 (zone a, rack b) has 2 web pods, and b1 (zone b, rack a) has 1. maxSkew is 1 by zone and 2 by rack. A zone and a rack with the same name are different domains",
        zh: "a1（a 区，rack b）上有 2 个 web Pod，b1（b 区，rack a）上有 1 个。按区的 maxSkew 是 1，按 rack 的是 2。同名的区和 rack 是不同的域",
      }).toEqual({ a1: uneven, b1: "fits" });
      for (const [maxSkew, b1] of [
        [1, uneven],
        [2, "fits"],
      ] as const) {
        t.expect(
          ask(
            t,
            nodes,
            pods,
            spreading(evenly(zoneKey), evenly("rack", { maxSkew, ...selects("app=db") })),
          ).b1,
          {
            en: `The first constraint spreads web pods by zone, and allows b1. The second spreads db pods by rack, with maxSkew ${maxSkew}. b1 has 2 db pods and a1 has none. The new pod is not a db pod. The result for b1`,
            zh: `第一条约束按区分布 web Pod，允许 b1。第二条按 rack 分布 db Pod，maxSkew 为 ${maxSkew}。b1 上有 2 个 db Pod，a1 上没有，新 Pod 也不是 db。b1 的结果`,
          },
        ).toBe(b1);
      }
    },
  );

  lab.test(
    "spread.domains-counted",
    {
      en: "minDomains is compared with the number of domains that its own constraint counts",
      zh: "每条约束的 minDomains 只与这条约束统计到的域数比较",
    },
    (t) => {
      const nodes = [...twoZones(), node("a2", { zone: "a" }), node("nowhere")];
      for (const [maxSkew, b1] of [
        [1, uneven],
        [2, "fits"],
      ] as const) {
        t.expect(
          ask(
            t,
            nodes,
            webs("a1", "b1"),
            spreading(evenly(hostKey, { maxSkew: 5 }), evenly(zoneKey, { maxSkew, minDomains: 3 })),
          ).b1,
          {
            en: `Three nodes are in two zones, and each zone has 1 web pod. A fourth node has no zone. The second constraint spreads by zone, with minDomains 3 and maxSkew ${maxSkew}. With too few domains, the minimum is 0 and the skew is 2. The result for b1`,
            zh: `三个节点分属两个区，每个区有 1 个 web Pod；第四个节点没有 zone 标签。第二条约束按区分布，minDomains 为 3，maxSkew 为 ${maxSkew}。最小值按 0 算，所以 skew 是 2。b1 的结果`,
          },
        ).toBe(b1);
      }
    },
  );

  lab.test(
    "spread.empty-value",
    { en: "A label with an empty value is a domain like any other", zh: "值为空的标签也是一个域" },
    (t) => {
      t.expect(
        ask(
          t,
          [node("a1", { zone: "a" }), node("blank", { zone: "" }), node("nowhere")],
          webs("a1"),
          spreading(evenly(zoneKey)),
        ),
        {
          en: 'a1 has 1 web pod. The node "blank" has the zone label "", which should count as a domain. The node "nowhere" has no zone label',
          zh: 'a1 上有 1 个 web Pod。节点 blank 的 zone 标签是 ""，应算作一个域；节点 nowhere 没有这个标签',
        },
      ).toEqual({ a1: uneven, blank: "fits", nowhere: unlabelled });
    },
  );

  lab.test(
    "spread.soft",
    {
      en: "A ScheduleAnyway constraint never rejects a node",
      zh: "ScheduleAnyway 约束不会拒绝任何节点",
    },
    (t) => {
      const soft = evenly("rack", { whenUnsatisfiable: "ScheduleAnyway" });
      t.expect(ask(t, twoZones(), webs("a1"), spreading(soft, evenly(zoneKey))), {
        en: "Zone a has 1 web pod. The pod has a required constraint by zone, and a ScheduleAnyway constraint by rack. No node has a rack label. Only the required constraint should be checked",
        zh: "a 区有 1 个 web Pod。Pod 有一条按区分布的硬性约束，还有一条按机架分布的 ScheduleAnyway 约束，而节点都没有 rack 标签。过滤时只应检查硬性约束",
      }).toEqual({ a1: uneven, b1: "fits" });
    },
  );
}
