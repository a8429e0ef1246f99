import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { budget, mounting, outcomes, safeToEvict, scratch, system } from "./behaviours/drain-scene";
import { ids, option } from "./behaviours/expand";
import { now } from "./behaviours/scene";
import type { Builder } from "./behaviours/student";
import { dueAt } from "./behaviours/timers";
import {
  machine,
  nameOf,
  nodeGroup,
  nodeWith,
  replica,
  replicas,
  snapshotOf,
  unschedulable,
} from "./fixtures";

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "estimate",
    {
      en: "estimate packs other pods onto another node size",
      zh: "estimate 能把其他 Pod 装入另一种规格的节点",
    },
    (t, same) => {
      const packed = (maxNodes: number) => {
        const { nodeCount, pods } = t.student.estimator.estimate(
          snapshotOf(),
          replicas("job", [2, 5, 11, 7, 3, 8, 4]),
          machine(10),
          maxNodes,
        );
        return `${nodeCount} nodes for ${pods.map(nameOf).sort().join(" ")}`;
      };
      same(
        [packed(6), packed(2)],
        ["3 nodes for job-1 job-2 job-4 job-5 job-6 job-7", "2 nodes for job-1 job-4 job-5 job-6"],
      );
    },
  );

  hiddenCase(
    lab,
    "expand",
    { en: "The expanders choose among other options", zh: "各个 expander 能在其他方案中做出选择" },
    (t, same) => {
      const { mostPods, leastNodes, leastWaste, byPriority } = t.student.expanders;
      const options = () => [
        option("arm-m", 5, 7, machine(2)),
        option("gpu-xl", 4, 6, machine(16)),
        option("arm-s", 6, 6, machine(1)),
        option("x86-l", 4, 7, machine(8)),
      ];
      same(ids(mostPods(options())), ["arm-m", "x86-l"]);
      same(ids(leastNodes(options())), ["gpu-xl", "x86-l"]);
      same(ids(leastWaste(options())), ["arm-s"]);
      same(
        ids(
          byPriority(options(), [
            { priority: 12, pattern: /x86/ },
            { priority: 30, pattern: /^arm/ },
          ]),
        ),
        ["arm-m", "arm-s"],
      );
    },
  );

  hiddenCase(
    lab,
    "up",
    {
      en: "A scale-up is planned for other pods and node groups",
      zh: "能为其他 Pod 和节点组制定扩容方案",
    },
    (t, same) => {
      const { podsNeedingNodes, planScaleUp } = t.student.scale_up;
      const pending = replicas("job", [5, 1.5, 5, 5, 5]).map(unschedulable);
      const groups = [nodeGroup("medium", 6, { targetSize: 1, maxSize: 3 }), nodeGroup("wide", 12)];
      const stuck = podsNeedingNodes(
        snapshotOf(nodeWith("n7", [replica("cache", 2.5)])),
        pending,
        groups,
      );
      same(stuck.map(nameOf), ["job-3", "job-4", "job-5"]);
      const chosen = planScaleUp(
        snapshotOf(),
        stuck,
        groups,
        [t.student.expanders.mostPods],
        t.sim().random,
      );
      same([chosen?.group.id, chosen?.nodeCount], ["wide", 2]);
    },
  );

  hiddenCase(
    lab,
    "drain",
    {
      en: "planDrain sorts other pods, and finds the one that blocks",
      zh: "planDrain 能为其他 Pod 分类，并找出阻止缩容的那一个",
    },
    (t, same) => {
      const pods = [
        replica("dns", 0.5, { metadata: system(95) }),
        replica("report", 2, { metadata: safeToEvict("on-completion") }),
        replica("cni", 0.5, { owner: "DaemonSet" }),
        replica("build", 3, mounting(scratch("layers"))),
        replica("shell", 1, { owner: "" }),
      ];
      same(outcomes(t.student, pods), {
        build: "LocalStorageRequested",
        dns: "move",
        cni: "daemonSet",
        report: "onCompletion",
      });
      same(
        outcomes(
          t.student,
          [replica("ledger", 2, { metadata: { namespace: "bank" } })],
          [budget("mail", 3), budget("bank", 0)],
        ),
        { ledger: "NotEnoughPdb" },
      );
    },
  );

  hiddenCase(
    lab,
    "down",
    {
      en: "nodeUtilization is right for other requests",
      zh: "换用其他资源请求，nodeUtilization 依然正确",
    },
    (t, same) => {
      const node = nodeWith("n7", [
        replica("cni", 2, { memory: 8 }),
        replica("job", 0.25, { memory: 3 }),
      ]);
      const { nodeUtilization } = t.student.scale_down;
      same(
        [nodeUtilization(node, now), nodeUtilization(node, now, (pod) => nameOf(pod) === "cni")],
        [0.6875, 0.375],
      );
    },
  );

  hiddenCase(
    lab,
    "timers",
    {
      en: "A node becomes due at the right time in other timelines",
      zh: "换一条时间线，节点同样在正确的时刻到期",
    },
    (t, same) => {
      same(
        [
          { neededAt: 3 },
          { ready: false, neededAt: 7 },
          { scaledUpAt: 8, failedAt: 16 },
          { neededAt: 2, failedAt: 11 },
        ].map((timeline) => dueAt(t, timeline)),
        [14, 28, 19, 14],
      );
    },
  );

  hiddenCase(
    lab,
    "karpenter",
    {
      en: "Karpenter's decisions hold for other instance types",
      zh: "换用其他机型，Karpenter 的决策依然正确",
    },
    (t, same) => {
      const { cheapestType, consolidate } = t.student.karpenter;
      const types = () => [
        { name: "c6", price: 21, template: machine(6) },
        { name: "c1", price: 6, template: machine(1) },
        { name: "c3", price: 13, template: machine(3) },
      ];
      same(
        [[0.5, 2], [3, 2.5], [7]].map(
          (cpus) => cheapestType(snapshotOf(), replicas("job", cpus), types())?.name,
        ),
        ["c3", "c6", undefined],
      );

      const decide = (usedElsewhere: number, price: number) =>
        consolidate(
          snapshotOf(
            nodeWith("n7", replicas("job", [2.5, 0.5])),
            nodeWith("n8", [replica("cache", usedElsewhere)]),
          ),
          "n7",
          price,
          types(),
        );
      same(
        [decide(0.5, 17), decide(3.5, 17), decide(3.5, 13)],
        [{ action: "delete" }, { action: "replace", type: "c3" }, { action: "keep" }],
      );
    },
  );
}
