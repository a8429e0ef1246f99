import type { FilterPlugin, NodeInfo, PodAffinityTerm, PreFilterPlugin } from "@reconcile/api";
import { pod, selects } from "@/labs/world/manifests";
import { sequences, type Sequence, type SequencePlan } from "@/labs/world/testing/sequences";
import { MapCycleState } from "../../framework/cycle_state";
import { IncrementalNodeInfo } from "../../framework/node_info";
import { ParsedPodInfo } from "../../framework/pod_info";
import { AffinityCounts, NamespaceLabels } from "../../starter/affinity_counts";
import { answerOf } from "../scene";
import { evenly, uneven, unlabelled } from "../spread-scene";
import type { Context } from "../student";

const rules = {
  label: {
    en: "A node that lacks a constraint's label is rejected as UnschedulableAndUnresolvable.",
    zh: "节点缺少某个约束的标签时，应以 UnschedulableAndUnresolvable 拒绝它。",
  },
  skew: {
    en: "A node fits unless, for some constraint, the matching pods in its domain, including the new pod if it matches, exceed the minimum by more than maxSkew. Only eligible nodes are counted, and with fewer domains than minDomains the minimum is 0.",
    zh: "对任一约束，节点所在域的匹配 Pod 数（新 Pod 匹配时也算上）减去最小值超过 maxSkew，就拒绝该节点，否则接受。只统计合格的节点；域的数量少于 minDomains 时，最小值为 0。",
  },
  affinity: {
    en: "Affinity is checked first. Every term needs the node's label, and a matching pod in its domain, unless no pod matches anywhere and the pod matches its own terms.",
    zh: "先检查亲和性。每条规则都要求节点带有相应标签，且所在的域里有匹配的 Pod；除非任何地方都没有匹配的 Pod，而新 Pod 匹配自己的规则。",
  },
  antiAffinity: {
    en: "Anti-affinity is checked second. It rejects a node if, and only if, some term has a matching pod in the node's domain.",
    zh: "其次检查反亲和性。当且仅当某条规则在节点所在的域里有匹配的 Pod 时，才拒绝该节点。",
  },
  existing: {
    en: "Other pods' anti-affinity is checked last. It rejects a node that shares a domain with a pod whose anti-affinity matches the new pod.",
    zh: "最后检查其他 Pod 的反亲和性。节点与某个排斥新 Pod 的已有 Pod 同在一个域时，拒绝该节点。",
  },
};

const keys = ["zone", "zone-2"] as const;

/** Labels whose values are empty, look like numbers, or are the same for both keys. */
function randomLabels(run: Sequence): Record<string, string> {
  const present = keys.filter(() => run.chance(0.85));
  return Object.fromEntries(present.map((key) => [key, run.pick("", "", "east", "10")]));
}

/** Stage 12: each step adds a node with its pods. Then the new pod is tried on all nodes. */
export function spreadSequences(t: Context, plan: SequencePlan): Promise<void> {
  const running = {
    web: new ParsedPodInfo(pod("web", { labels: { app: "web" } })),
    db: new ParsedPodInfo(pod("db", { labels: { app: "db" } })),
  };

  return sequences(t, plan, (run) => {
    const plugin: PreFilterPlugin & FilterPlugin =
      new t.student.topology_spread.PodTopologySpread();
    // The API server refuses a pod that has two such constraints with the same key.
    const ownKeys = run.chance(0.5) ? keys : keys.toReversed();
    const constraints = run.list(1, 2, (i) => ({
      topologyKey: ownKeys[i]!,
      app: run.pick("web", "web", "db"),
      maxSkew: run.pick(1, 1, 2),
      minDomains: run.pick(undefined, undefined, 2, 3),
      nodeTaintsPolicy: run.pick(undefined, "Honor"),
    }));
    run.noteValue("pod", { app: "web", constraints });
    const topologySpreadConstraints = constraints.map(({ app, ...rest }) =>
      evenly(rest.topologyKey, { ...rest, ...selects(`app=${app}`) }),
    );
    const web = pod("new", { labels: { app: "web" }, spec: { topologySpreadConstraints } });

    const base = run.pick(0, 0, 1, 9);
    const nodes: { info: NodeInfo; isTainted: boolean; pods: Record<"web" | "db", number> }[] = [];
    while (run.next()) {
      const name = `n${nodes.length + 1}`;
      const labels = randomLabels(run);
      const isTainted = run.chance(0.25);
      const pods = { web: base + run.pick(0, 0, 1, 2), db: run.pick(0, 1, 2) };
      run.noteValue(name, { labels, tainted: isTainted || undefined, podCountByApp: pods });
      const info = new IncrementalNodeInfo({
        metadata: { name, labels },
        spec: { taints: isTainted ? [{ key: "x", effect: "NoSchedule" }] : [] },
      });
      info.pods.push(
        ...Array<ParsedPodInfo>(pods.db).fill(running.db),
        ...Array<ParsedPodInfo>(pods.web).fill(running.web),
      );
      nodes.push({ info, isTainted, pods });
    }

    const isLabeled = ({ labels }: NodeInfo) =>
      constraints.every(({ topologyKey }) => topologyKey in labels);
    const tooUneven = constraints.map(
      ({ topologyKey, app, maxSkew, minDomains = 1, nodeTaintsPolicy }) => {
        const counts = new Map<string | undefined, number>();
        for (const { info, isTainted, pods } of nodes) {
          if (isLabeled(info) && !(isTainted && nodeTaintsPolicy)) {
            counts.set(
              info.labels[topologyKey],
              (counts.get(info.labels[topologyKey]) ?? 0) + pods[app],
            );
          }
        }
        const allowed =
          (counts.size < minDomains ? 0 : Math.min(...counts.values())) +
          maxSkew -
          (app === "web" ? 1 : 0);
        return ({ labels }: NodeInfo) => (counts.get(labels[topologyKey]) ?? 0) > allowed;
      },
    );

    const state = new MapCycleState();
    const isSkipped =
      plugin.preFilter(
        state,
        web,
        nodes.map(({ info }) => info),
      )?.status?.code === "Skip";
    for (const { info } of nodes) {
      const actual = isSkipped ? "fits" : answerOf(plugin.filter(state, web, info));
      const isUneven = tooUneven.some((test) => test(info));
      if (isLabeled(info)) {
        run.check(
          rules.skew,
          `filter(state, pod, ${info.name})`,
          actual,
          isUneven ? uneven : "fits",
        );
      }
      // If a node breaks two constraints in different ways, either may be reported.
      else if (!(isUneven && actual === uneven)) {
        run.check(rules.label, `filter(state, pod, ${info.name})`, actual, unlabelled);
      }
    }
  });
}

const verdicts = [
  [rules.affinity, "UnschedulableAndUnresolvable: node(s) didn't match pod affinity rules"],
  [rules.antiAffinity, "Unschedulable: node(s) didn't match pod anti-affinity rules"],
  [rules.existing, "Unschedulable: node(s) didn't satisfy existing pods anti-affinity rules"],
] as const;

/** Stage 13: each step adds a node, which may run one pod. Then the new pod is tried on all nodes. */
export function affinitySequences(t: Context, plan: SequencePlan): Promise<void> {
  const termOf = ({ app, by }: { app: string; by: string }): PodAffinityTerm => ({
    topologyKey: by,
    ...selects(`app=${app}`),
  });
  const podOf = (app: string, near: PodAffinityTerm[], away: PodAffinityTerm[]) =>
    new ParsedPodInfo(
      pod(app, {
        labels: { app },
        spec: {
          affinity: {
            podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: near },
            podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: away },
          },
        },
      }),
    );
  const running = ["web", "db"].flatMap((app) =>
    [undefined, undefined, ...keys].map((by) => ({
      app,
      by,
      info: podOf(app, [], by ? [termOf({ app: "web", by })] : []),
    })),
  );

  return sequences(t, plan, (run) => {
    const friend = run.pick("web", "web", "db");
    const near = run.list(0, 2, () => ({
      app: run.chance(0.85) ? friend : "db",
      by: run.random.pick(keys),
    }));
    const away = run.list(0, 2, () => ({ app: run.pick("web", "db"), by: run.random.pick(keys) }));
    run.noteValue("pod", {
      app: "web",
      affinity: near.map(termOf),
      antiAffinity: away.map(termOf),
    });

    const counts = new AffinityCounts(
      podOf("web", near.map(termOf), away.map(termOf)),
      new NamespaceLabels(undefined),
    );

    const nodes: NodeInfo[] = [];
    const crowding = run.pick(0.15, 0.5);
    while (run.next()) {
      const name = `n${nodes.length + 1}`;
      const labels = randomLabels(run);
      const one = run.chance(crowding) ? run.random.pick(running) : undefined;
      run.noteValue(name, {
        labels,
        pod: one && { app: one.app, antiAffinity: one.by && [termOf({ app: "web", by: one.by })] },
      });
      const info = new IncrementalNodeInfo({ metadata: { name, labels } }, one ? [one.info] : []);
      if (one) counts.update(one.info, info, 1);
      nodes.push(info);
    }

    const isFirst = counts.affinity.isEmpty && near.every(({ app }) => app === "web");
    const broken = nodes.map((info) =>
      [
        near.some(
          ({ by }) =>
            !(by in info.labels) || (!isFirst && counts.affinity.get(by, info.labels[by]) === 0),
        ),
        away.some(({ by }) => counts.antiAffinity.get(by, info.labels[by]) > 0),
        counts.existingAntiAffinity.hasAnyOf(info),
      ].indexOf(true),
    );

    for (const [i, info] of nodes.entries()) {
      const actual = answerOf(t.student.affinity_rules.affinityStatus(counts, info));
      const [rule = rules.affinity] =
        verdicts.find(([, answer], n) => answer === actual || n === broken[i]) ?? [];
      run.check(
        rule,
        `affinityStatus(counts, ${info.name})`,
        actual,
        verdicts[broken[i]!]?.[1] ?? "fits",
      );
    }
  });
}
