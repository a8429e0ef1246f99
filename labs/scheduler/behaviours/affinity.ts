import type { Affinity, Pod } from "@reconcile/api";
import { InterPodAffinity } from "../plugins/inter_pod_affinity";
import { hostKey, node, pod, selects, zoneKey } from "@/labs/world/manifests";
import { Scene, type Answer } from "./scene";
import type { Builder, Context } from "./student";

const far = "UnschedulableAndUnresolvable: node(s) didn't match pod affinity rules";
const close = "Unschedulable: node(s) didn't match pod anti-affinity rules";
const refused = "Unschedulable: node(s) didn't satisfy existing pods anti-affinity rules";

interface Rule {
  readonly app: string;
  readonly by: string;
}

const required = (rules: readonly Rule[]) => ({
  requiredDuringSchedulingIgnoredDuringExecution: rules.map(({ app, by }) => ({
    topologyKey: by,
    ...selects(`app=${app}`),
  })),
});

function wants({ near = [], away = [] }: { near?: Rule[]; away?: Rule[] }): { affinity: Affinity } {
  return {
    affinity: {
      ...(near.length > 0 ? { podAffinity: required(near) } : {}),
      ...(away.length > 0 ? { podAntiAffinity: required(away) } : {}),
    },
  };
}

const app = (name: string, on: string, rules: Parameters<typeof wants>[0] = {}) =>
  pod(`${name}-on-${on}`, { on, labels: { app: name }, spec: wants(rules) });
const incoming = (name: string, rules: Parameters<typeof wants>[0]) =>
  pod("new", { labels: { app: name }, spec: wants(rules) });

function ask(
  t: Context,
  pods: readonly Pod[],
  podToSchedule: Pod,
  nodes = [node("a1", { zone: "a" }), node("a2", { zone: "a" }), node("b1", { zone: "b" })],
): Record<string, Answer> {
  const scene = new Scene(t, nodes, pods);
  return scene.filter(
    new InterPodAffinity(scene.snapshot, t.student.affinity_rules.affinityStatus),
    podToSchedule,
  );
}

export function affinityTests(lab: Builder): void {
  lab.test(
    "affinity.near",
    {
      en: "Affinity: a matching pod must be in the node's domain",
      zh: "亲和：节点所在的域里必须有匹配的 Pod",
    },
    (t) => {
      t.expect(
        ask(t, [app("cache", "a1")], incoming("web", { near: [{ app: "cache", by: zoneKey }] })),
        {
          en: "The pod has to be in the same zone as cache, which runs on a1. Every node in zone a will do",
          zh: "Pod 想和 cache 在同一个区，而 cache 在 a1 上：整个 a 区都可以",
        },
      ).toEqual({ a1: "fits", a2: "fits", b1: far });
      t.expect(
        ask(t, [app("cache", "a1")], incoming("web", { near: [{ app: "cache", by: hostKey }] })),
        { en: "The pod has to be on the same node as cache", zh: "同样的要求，按主机" },
      ).toEqual({ a1: "fits", a2: far, b1: far });
      t.expect(
        ask(
          t,
          [app("cache", "a1"), app("cache", "a2")],
          incoming("web", { near: [{ app: "cache", by: zoneKey }] }),
        ),
        {
          en: "The pod has to be in the same zone as cache, and zone a has two cache pods",
          zh: "Pod 要与 cache 同区，而 a 区有两个 cache Pod",
        },
      ).toEqual({ a1: "fits", a2: "fits", b1: far });
    },
  );

  lab.test(
    "affinity.missing-label",
    {
      en: "Affinity: a node without the label is in no domain",
      zh: "亲和：没有该标签的节点不属于任何域，不能满足亲和规则",
    },
    (t) => {
      const own = incoming("web", { near: [{ app: "web", by: "rack" }] });
      t.expect(ask(t, [], own), {
        en: "No node has a rack label, and no web pod is running yet. Even the first pod of a group needs a node with all the labels",
        zh: "没有节点带 rack 标签，也还没有 web Pod。即使是一组 Pod 中的第一个，也需要带有所需标签的节点",
      }).toEqual({ a1: far, a2: far, b1: far });
    },
  );

  lab.test(
    "affinity.every-term",
    { en: "Affinity: every term must be met", zh: "亲和：每一条都必须满足" },
    (t) => {
      const both = incoming("web", {
        near: [
          { app: "cache", by: zoneKey },
          { app: "cache", by: hostKey },
        ],
      });
      t.expect(ask(t, [app("cache", "a1")], both), {
        en: "The pod has to be in the zone of cache, and on its node",
        zh: "既要与 cache 同区，又要与它同节点",
      }).toEqual({ a1: "fits", a2: far, b1: far });
      const reversed = incoming("web", {
        near: [
          { app: "cache", by: hostKey },
          { app: "cache", by: zoneKey },
        ],
      });
      t.expect(ask(t, [app("cache", "a1")], reversed), {
        en: "The same two terms in the opposite order",
        zh: "同样的两条规则，顺序相反",
      }).toEqual({ a1: "fits", a2: far, b1: far });
    },
  );

  lab.test(
    "affinity.first",
    {
      en: "Affinity: the first pod of a group may go anywhere",
      zh: "亲和：一组必须相邻的 Pod，第一个可以放在任何地方",
    },
    (t) => {
      const own = incoming("web", { near: [{ app: "web", by: zoneKey }] });
      t.expect(ask(t, [], own), {
        en: "Web pods have to be near web pods, and there are none yet",
        zh: "web Pod 必须与 web Pod 相邻，而现在一个都没有",
      }).toEqual({ a1: "fits", a2: "fits", b1: "fits" });
      t.expect(ask(t, [app("web", "b1")], own), {
        en: "Now there is one on b1, so the rule applies",
        zh: "b1 上已经有一个：规则开始生效",
      }).toEqual({ a1: far, a2: far, b1: "fits" });
      t.expect(ask(t, [], incoming("web", { near: [{ app: "cache", by: zoneKey }] })), {
        en: "A web pod has to be near cache, and there is no cache. The exception is only for pods that match their own terms",
        zh: "web Pod 必须与 cache 相邻，而现在没有 cache：它自己不符合规则，所以不能例外",
      }).toEqual({ a1: far, a2: far, b1: far });
      const two = incoming("web", {
        near: [
          { app: "web", by: zoneKey },
          { app: "web", by: "rack" },
        ],
      });
      const nodes = [
        node("zone-only", { zone: "a" }),
        node("rack-only", { labels: { rack: "r1" } }),
        node("both", { zone: "a", labels: { rack: "" } }),
      ];
      t.expect(ask(t, [], two, nodes), {
        en: 'The first pod of a group has a term by zone and one by rack. Two nodes have only one of the labels. The third has both, and its rack is ""',
        zh: '一组 Pod 中的第一个有两条规则，分别按区和按 rack。两个节点各只有其中一个标签；第三个两个都有，rack 的值是 ""',
      }).toEqual({ "zone-only": far, "rack-only": far, both: "fits" });
    },
  );

  lab.test(
    "affinity.away",
    {
      en: "Anti-affinity: there must be no matching pod in the node's domain",
      zh: "反亲和：节点所在的域里不能有匹配的 Pod",
    },
    (t) => {
      t.expect(
        ask(t, [app("web", "a1")], incoming("web", { away: [{ app: "web", by: zoneKey }] })),
        {
          en: "The pod must not be in a zone with web, which runs on a1",
          zh: "按区远离 web，而 web 在 a1 上",
        },
      ).toEqual({ a1: close, a2: close, b1: "fits" });
      t.expect(
        ask(
          t,
          [app("web", "a1"), app("db", "b1")],
          incoming("web", {
            away: [
              { app: "db", by: "rack" },
              { app: "web", by: hostKey },
            ],
          }),
        ),
        {
          en: "The pod must not share a rack with db or a node with web. No node has a rack label, so the first rule refuses none",
          zh: "按 rack 远离 db（没有节点带这个标签），按主机远离 web：不属于任何域的节点，不受这条规则限制",
        },
      ).toEqual({ a1: close, a2: "fits", b1: "fits" });
      t.expect(
        ask(
          t,
          [app("web", "a1"), app("web", "a2"), app("db", "b1")],
          incoming("web", {
            away: [
              { app: "web", by: zoneKey },
              { app: "cache", by: hostKey },
            ],
          }),
        ),
        {
          en: "The pod must not share a zone with web or a node with cache. Zone a has two web pods, and there is no cache",
          zh: "Pod 不能与 web 同区，也不能与 cache 同节点。a 区有两个 web Pod，集群里没有 cache",
        },
      ).toEqual({ a1: close, a2: close, b1: "fits" });
    },
  );

  lab.test(
    "affinity.existing",
    {
      en: "Anti-affinity works both ways: running pods can keep a new one out",
      zh: "反亲和是双向的：已有 Pod 的规则也会挡住新 Pod",
    },
    (t) => {
      t.expect(
        ask(t, [app("db", "a1", { away: [{ app: "web", by: zoneKey }] })], incoming("web", {})),
        {
          en: "The new pod has no rules, but db on a1 does not allow web pods in its zone",
          zh: "新 Pod 没有任何规则。a1 上的 db 声明了反亲和，不允许 web Pod 与它同区",
        },
      ).toEqual({ a1: refused, a2: refused, b1: "fits" });
    },
  );

  lab.test(
    "affinity.order",
    {
      en: "The order is affinity, the pod's anti-affinity, then the anti-affinity of other pods",
      zh: "先检查亲和，再检查自己的反亲和，最后检查其他 Pod 的反亲和",
    },
    (t) => {
      const pods = [
        app("web", "a1", { away: [{ app: "web", by: hostKey }] }),
        app("cache", "a1"),
        app("cache", "a2"),
        app("db", "a2", { away: [{ app: "web", by: hostKey }] }),
      ];
      t.expect(
        ask(
          t,
          pods,
          incoming("web", {
            near: [{ app: "cache", by: hostKey }],
            away: [{ app: "web", by: hostKey }],
          }),
        ),
        {
          en: "a1 has cache, and a web pod that must not share a node with the new pod, in either direction; a2 has cache, and db, which does not allow web pods; b1 has nothing. There must be one reason for each node",
          zh: "a1 上有 cache，还有一个必须避开的 web；a2 上有 cache，还有排斥 web 的 db；b1 上什么都没有。每个节点只给一个原因",
        },
      ).toEqual({ a1: close, a2: refused, b1: far });
      t.expect(
        ask(
          t,
          pods,
          incoming("web", {
            near: [{ app: "queue", by: hostKey }],
            away: [{ app: "web", by: hostKey }],
          }),
        ),
        {
          en: "The same cluster, but the pod has to be near queue, which runs nowhere. This reason comes before both kinds of anti-affinity",
          zh: "同一个集群，但 Pod 必须与 queue 相邻，而 queue 并不存在。这个原因排在两种反亲和之前",
        },
      ).toEqual({ a1: far, a2: far, b1: far });
    },
  );

  lab.test(
    "affinity.first-away",
    {
      en: "Anti-affinity applies to the first pod of a group too",
      zh: "一组 Pod 中的第一个同样受反亲和限制",
    },
    (t) => {
      const pods = [app("db", "a1"), app("cache", "a2", { away: [{ app: "web", by: hostKey }] })];
      t.expect(
        ask(
          t,
          pods,
          incoming("web", {
            near: [{ app: "web", by: zoneKey }],
            away: [{ app: "db", by: hostKey }],
          }),
        ),
        {
          en: "The first web pod has to be near web pods, and must not share a node with db, which runs on a1. A pod on a2 does not allow web pods on its node",
          zh: "第一个 web Pod 必须与 web Pod 相邻，并且不能与 a1 上的 db 同节点。a2 上有个 Pod 不允许 web Pod 与它同节点",
        },
      ).toEqual({ a1: close, a2: refused, b1: "fits" });
    },
  );
}
