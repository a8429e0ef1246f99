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
          en: "The pod must be in the same zone as cache, which runs on a1. Every node in zone a should fit",
          zh: "Pod 必须与 cache 同区，而 cache 在 a1 上。a 区的节点都应通过",
        },
      ).toEqual({ a1: "fits", a2: "fits", b1: far });
      t.expect(
        ask(t, [app("cache", "a1")], incoming("web", { near: [{ app: "cache", by: hostKey }] })),
        {
          en: "The pod must be on the same node as cache, so only a1 should fit",
          zh: "Pod 必须与 cache 在同一个节点上，所以只有 a1 应通过",
        },
      ).toEqual({ a1: "fits", a2: far, b1: far });
      t.expect(
        ask(
          t,
          [app("cache", "a1"), app("cache", "a2")],
          incoming("web", { near: [{ app: "cache", by: zoneKey }] }),
        ),
        {
          en: "The pod must be in the same zone as cache, and zone a has two cache pods. Every node in zone a should fit",
          zh: "Pod 必须与 cache 同区，而 a 区有两个 cache Pod。a 区的节点都应通过",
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
        en: "The pod has affinity to web pods by rack, and none is running yet. No node has a rack label, so none should fit, even for the first pod of a group",
        zh: "Pod 要求与 web Pod 同机架，而现在还没有 web Pod。节点都没有 rack 标签，所以即使它是这组 Pod 中的第一个，也没有节点能通过",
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
        en: "The pod must be in the same zone and on the same node as cache. Only a1 meets both terms",
        zh: "Pod 既要与 cache 同区，又要与它同节点。只有 a1 同时满足这两条",
      }).toEqual({ a1: "fits", a2: far, b1: far });
      const reversed = incoming("web", {
        near: [
          { app: "cache", by: hostKey },
          { app: "cache", by: zoneKey },
        ],
      });
      t.expect(ask(t, [app("cache", "a1")], reversed), {
        en: "The pod must be on the same node as cache and in the same zone. The order of the terms should not matter",
        zh: "Pod 既要与 cache 同节点，又要与它同区。规则的顺序不应影响结果",
      }).toEqual({ a1: "fits", a2: far, b1: far });
    },
  );

  lab.test(
    "affinity.first",
    {
      en: "Affinity: the first pod of a group may go anywhere",
      zh: "亲和：一组相互亲和的 Pod 中，第一个可以放在任何地方",
    },
    (t) => {
      const own = incoming("web", { near: [{ app: "web", by: zoneKey }] });
      t.expect(ask(t, [], own), {
        en: "A web pod has affinity to web pods, and there are none yet. Every node should fit",
        zh: "一个 web Pod 对 web Pod 有亲和要求，而现在一个都没有。所有节点都应通过",
      }).toEqual({ a1: "fits", a2: "fits", b1: "fits" });
      t.expect(ask(t, [app("web", "b1")], own), {
        en: "A web pod has affinity to web pods, and one already runs on b1. Only b1 should fit",
        zh: "一个 web Pod 对 web Pod 有亲和要求，而 b1 上已经有一个。只有 b1 应通过",
      }).toEqual({ a1: far, a2: far, b1: "fits" });
      t.expect(ask(t, [], incoming("web", { near: [{ app: "cache", by: zoneKey }] })), {
        en: "A web pod has affinity to cache, which isn't running. No node should fit, because the first-pod exception applies only to a pod that matches its own terms",
        zh: "web Pod 对 cache 有亲和要求，而 cache 不存在。它不符合自己的规则，不适用“第一个 Pod”的例外，所以没有节点能通过",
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
        en: 'The first pod of a group has one term by zone and one by rack. Only the node with both labels should fit, even though its rack label is ""',
        zh: '一组 Pod 中的第一个有两条规则，分别按区和按机架。只有两个标签都有的节点应通过，即使它的 rack 标签是 ""',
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
          en: "The pod must not share a zone with web, which runs on a1. Every node in zone a should be rejected",
          zh: "Pod 不能与 web 同区，而 web 在 a1 上。a 区的节点都应被拒绝",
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
          en: "The pod must not share a rack with db or a node with web. No node has a rack label, so the rack term should reject no node",
          zh: "Pod 不能与 db 同机架，也不能与 web 同节点。节点都没有 rack 标签，所以按机架的规则不应拒绝任何节点",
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
          en: "The pod must not share a zone with web or a node with cache. Zone a has two web pods, and there is no cache. One violated term should be enough to reject a node",
          zh: "Pod 不能与 web 同区，也不能与 cache 同节点。a 区有两个 web Pod，集群里没有 cache。违反一条规则就应拒绝节点",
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
          en: "The new web pod has no terms, but db on a1 does not allow web pods in its zone. Every node in zone a should be rejected",
          zh: "新的 web Pod 没有任何规则，但 a1 上的 db 不允许 web Pod 与它同区。a 区的节点都应被拒绝",
        },
      ).toEqual({ a1: refused, a2: refused, b1: "fits" });
    },
  );

  lab.test(
    "affinity.order",
    {
      en: "Affinity is checked first, then the pod's anti-affinity, then other pods' anti-affinity",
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
          en: "The new web pod has affinity to cache and anti-affinity to other web pods. a1 has cache and a web pod that also rejects the new pod. a2 has cache and db, which rejects web pods. b1 is empty. Each node should report only its first failed check",
          zh: "新的 web Pod 必须与 cache 在一起，并避开其他 web Pod。a1 上有 cache 和一个同样排斥新 Pod 的 web；a2 上有 cache 和排斥 web 的 db；b1 是空的。每个节点只应报告第一项未通过的检查",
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
          en: "The pod has affinity to a pod named queue, which isn't running. Every node should report that reason, even if it also fails an anti-affinity check",
          zh: "Pod 对 queue 有亲和要求，而 queue 不存在。即使节点同时违反反亲和，也应报告亲和的原因",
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
          en: "The first web pod has affinity to web pods, and must not share a node with db, which runs on a1. A pod on a2 does not allow web pods on its node. Only b1 should fit",
          zh: "第一个 web Pod 对 web Pod 有亲和要求，并且不能与 a1 上的 db 同节点。a2 上有个 Pod 不允许 web Pod 与它同节点。只有 b1 应通过",
        },
      ).toEqual({ a1: close, a2: refused, b1: "fits" });
    },
  );
}
