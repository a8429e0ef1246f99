import type { Node, PreScorePlugin, ScorePlugin, Toleration } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { MapCycleState } from "../framework/cycle_state";
import { IncrementalNodeInfo } from "../framework/node_info";
import { node, pod } from "@/labs/world/manifests";
import { checkReturnType, numberType } from "@/labs/world/testing/return-type";
import { Scene } from "./scene";
import type { Builder } from "./student";

const untolerated = "UnschedulableAndUnresolvable: node(s) had untolerated taint(s)";

export function taintTests(lab: Builder): void {
  lab.test(
    "filter.taints",
    {
      en: "NoSchedule and NoExecute taints reject a pod, but PreferNoSchedule taints don't",
      zh: "NoSchedule 和 NoExecute 污点会拒绝 Pod，PreferNoSchedule 不会",
    },
    (t) => {
      const scene = new Scene(t, [
        node("plain"),
        node("gpu", { taints: ["dedicated=gpu:NoSchedule"] }),
        node("dying", { taints: ["node.kubernetes.io/unreachable:NoExecute"] }),
        node("old", { taints: ["age=7:PreferNoSchedule"] }),
      ]);
      t.expect(scene.filter(new t.student.taint_toleration.TaintToleration(), pod("web")), {
        en: "The pod has no tolerations. The nodes with a NoSchedule or NoExecute taint should be rejected with UnschedulableAndUnresolvable. The untainted node and the PreferNoSchedule node should fit",
        zh: "Pod 没有任何容忍。带 NoSchedule 或 NoExecute 污点的节点应返回 unresolvable；没有污点的节点和带 PreferNoSchedule 污点的节点应通过",
      }).toEqual({ plain: "fits", gpu: untolerated, dying: untolerated, old: "fits" });
    },
  );

  lab.test(
    "filter.tolerations",
    {
      en: "A pod can use a tainted node if it tolerates the taint",
      zh: "能容忍污点的 Pod 可以调度到节点",
    },
    (t) => {
      const scene = new Scene(t, [
        node("gpu", { taints: ["dedicated=gpu:NoSchedule"] }),
        node("db", { taints: ["dedicated=db:NoSchedule"] }),
      ]);
      t.expect(
        scene.filter(
          new t.student.taint_toleration.TaintToleration(),
          pod("train", {
            tolerations: [
              { key: "dedicated", operator: "Equal", value: "gpu", effect: "NoSchedule" },
            ],
          }),
        ),
        {
          en: "The pod tolerates dedicated=gpu:NoSchedule. The node with that taint should fit, but not the node with dedicated=db:NoSchedule",
          zh: "Pod 容忍 dedicated=gpu:NoSchedule。带这个污点的节点应通过，带 dedicated=db:NoSchedule 的应被拒绝",
        },
      ).toEqual({ gpu: "fits", db: untolerated });
      t.expect(
        scene.filter(
          new t.student.taint_toleration.TaintToleration(),
          pod("train", {
            tolerations: [{ key: "dedicated", operator: "Exists", effect: "NoExecute" }],
          }),
        ),
        {
          en: 'The pod tolerates the key "dedicated" only with the effect NoExecute. Both nodes have NoSchedule taints, so both should be rejected',
          zh: "Pod 只容忍 effect 为 NoExecute 的 dedicated 污点，而两个节点的污点都是 NoSchedule，都应被拒绝",
        },
      ).toEqual({ gpu: untolerated, db: untolerated });
    },
  );

  lab.test(
    "filter.every-taint",
    { en: "The pod has to tolerate every taint", zh: "每个污点都要有对应的容忍" },
    (t) => {
      const scene = new Scene(t, [
        node("both", { taints: ["dedicated=gpu:NoSchedule", "maintenance:NoExecute"] }),
      ]);
      const gpu = { key: "dedicated", operator: "Exists" as const };
      const plugin = new t.student.taint_toleration.TaintToleration();
      t.expect(scene.filter(plugin, pod("train", { tolerations: [gpu] })), {
        en: "The node has two taints, and the pod tolerates only the first. The node should be rejected",
        zh: "节点有两个污点，Pod 只容忍第一个，节点应被拒绝",
      }).toEqual({ both: untolerated });
      t.expect(
        scene.filter(
          plugin,
          pod("train", { tolerations: [gpu, { key: "maintenance", operator: "Exists" }] }),
        ),
        {
          en: "The pod tolerates both of the node's taints, so it should fit. A toleration without an effect covers all effects",
          zh: "Pod 容忍节点的两个污点，应当通过。没有写 effect 的容忍对所有 effect 有效",
        },
      ).toEqual({ both: "fits" });
      t.expect(
        scene.filter(
          plugin,
          pod("train", {
            tolerations: [{ key: "maintenance", operator: "Exists", effect: "NoExecute" }],
          }),
        ),
        {
          en: "The node has two taints, and the pod tolerates only the second. The node should be rejected",
          zh: "节点有两个污点，Pod 只容忍第二个，节点应被拒绝",
        },
      ).toEqual({ both: untolerated });
      for (const tolerationSeconds of [0, 300]) {
        const limited = {
          key: "maintenance",
          operator: "Exists",
          effect: "NoExecute",
          tolerationSeconds,
        } as const;
        t.expect(scene.filter(plugin, pod("train", { tolerations: [gpu, limited] })), {
          en: `The pod tolerates both taints, one with tolerationSeconds ${tolerationSeconds}. That field only limits how long it may stay, so it should fit`,
          zh: `Pod 容忍这两个污点，其中一个的 tolerationSeconds 为 ${tolerationSeconds}。这个字段只限制它能停留多久，节点应通过`,
        }).toEqual({ both: "fits" });
      }
      t.expect(scene.filter(plugin, pod("agent", { tolerations: [{ operator: "Exists" }] })), {
        en: "The pod has a single toleration without a key. It covers every taint, so the pod should fit",
        zh: "Pod 只有一条不带 key 的容忍。它能容忍所有污点，应当通过",
      }).toEqual({ both: "fits" });
    },
  );

  lab.test(
    "filter.taints-mixed",
    {
      en: "A PreferNoSchedule taint doesn't stop later taints from being checked",
      zh: "遇到 PreferNoSchedule 污点之后，仍要检查后面的污点",
    },
    (t) => {
      const scene = new Scene(t, [
        node("old-gpu", { taints: ["age=7:PreferNoSchedule", "dedicated=gpu:NoSchedule"] }),
        node("old", { taints: ["age=7:PreferNoSchedule"] }),
      ]);
      t.expect(scene.filter(new t.student.taint_toleration.TaintToleration(), pod("web")), {
        en: 'The node "old-gpu" has a PreferNoSchedule taint followed by a NoSchedule taint, so it should be rejected. The node "old" has only the first. Use the third argument of findMatchingUntoleratedTaint to select which taints are checked',
        zh: "节点 old-gpu 先有一个 PreferNoSchedule 污点，后有一个 NoSchedule 污点，应被拒绝；old 只有前一个。可以用 findMatchingUntoleratedTaint 的第三个参数筛选污点",
      }).toEqual({ "old-gpu": untolerated, old: "fits" });
    },
  );
}

export function taintCountTests(lab: Builder): void {
  lab.test(
    "score.taints-count",
    {
      en: "score returns the number of PreferNoSchedule taints that the pod does not tolerate",
      zh: "score 返回 Pod 不能容忍的 PreferNoSchedule 污点个数",
    },
    (t) => {
      const taints = [
        "a=1:PreferNoSchedule",
        "a=1:NoExecute",
        "b=1:PreferNoSchedule",
        "c:PreferNoSchedule",
      ];
      const info = frozen(new IncrementalNodeInfo(node("n", { taints })));
      const plugin: PreScorePlugin & ScorePlugin = new t.student.taint_toleration.TaintToleration();
      const cases: [Toleration[], number][] = [
        [[], 3],
        [[{ key: "a", operator: "Exists" }], 2],
        [[{ key: "b", operator: "Equal", value: "2" }], 3],
        [[{ key: "b", operator: "Equal", value: "1" }], 2],
        [[{ operator: "Exists" }], 0],
        [[{ key: "b", operator: "Exists", effect: "PreferNoSchedule" }], 2],
        [[{ key: "b", operator: "Exists", effect: "NoSchedule" }], 3],
        [
          [
            { key: "a", operator: "Exists" },
            { key: "c", operator: "Exists" },
          ],
          1,
        ],
      ];
      const cycles = cases.map(([tolerations, expected]) => ({
        tolerations,
        expected,
        one: frozen(pod("web", { tolerations })),
        state: new MapCycleState(),
      }));
      for (const { state, one } of cycles) plugin.preScore(state, one, [info]);
      for (const { state, one, tolerations, expected } of cycles) {
        t.expect(checkReturnType(t, "score", numberType, plugin.score(state, one, info)), {
          en: `The node has the taints ${taints.join(", ")}, and the pod has the tolerations ${JSON.stringify(tolerations)}. preScore was also called for other pods, each with its own state. The score before normalizing`,
          zh: `节点的污点是 ${taints.join("、")}，Pod 的容忍是 ${JSON.stringify(tolerations)}。测试还对其他 Pod 调用过 preScore，各有各的 state。归一化之前的分数`,
        }).toBe(expected);
      }

      const scoreOf = (one: Node): number => {
        const state = new MapCycleState();
        const web = frozen(pod("web"));
        const nodeInfo = frozen(new IncrementalNodeInfo(one));
        plugin.preScore(state, web, [nodeInfo]);
        return plugin.score(state, web, nodeInfo);
      };
      t.expect(scoreOf({ metadata: { name: "plain" } }), {
        en: "The node has no spec, and so no taints. The score before normalizing",
        zh: "节点没有 spec，也就没有污点。归一化之前的分数",
      }).toBe(0);
      t.expect(scoreOf(node("gpu", { taints: ["gpu:NoSchedule", "old:PreferNoSchedule"] })), {
        en: "The node has the taints gpu:NoSchedule and old:PreferNoSchedule, and the pod has no tolerations field. The score before normalizing",
        zh: "节点有 gpu:NoSchedule 和 old:PreferNoSchedule 两个污点，Pod 没有 tolerations 字段。归一化之前的分数",
      }).toBe(1);
    },
  );
}

export function taintScoreTests(lab: Builder): void {
  lab.test(
    "score.taints",
    {
      en: "The more PreferNoSchedule taints a node has, the lower its score",
      zh: "PreferNoSchedule 污点越多，节点分数越低",
    },
    (t) => {
      const scene = new Scene(t, [
        node("none"),
        node("one", { taints: ["a:PreferNoSchedule"] }),
        node("two", { taints: ["a:PreferNoSchedule", "b:PreferNoSchedule"] }),
        node("hard", { taints: ["c:NoSchedule"] }),
      ]);
      t.expect(scene.scores(new t.student.taint_toleration.TaintToleration(), pod("web")), {
        en: "Three nodes have 0, 1 and 2 PreferNoSchedule taints. A fourth has a NoSchedule taint, which should not affect its score. Normalized scores",
        zh: "三个节点分别有 0、1、2 个 PreferNoSchedule 污点。第四个有 NoSchedule 污点，不应影响得分。归一化之后的分数",
      }).toEqual({ none: 100, one: 50, two: 0, hard: 100 });
    },
  );

  lab.test(
    "score.taints-tolerated",
    {
      en: "A tolerated taint does not count, but the toleration must have the right effect",
      zh: "已容忍的污点不计入，effect 不同的容忍不起作用",
    },
    (t) => {
      const scene = new Scene(t, [
        node("one", { taints: ["a:PreferNoSchedule"] }),
        node("two", { taints: ["a:PreferNoSchedule", "b:PreferNoSchedule"] }),
      ]);
      const plugin = new t.student.taint_toleration.TaintToleration();
      t.expect(
        scene.scores(
          plugin,
          pod("web", {
            tolerations: [
              { key: "a", operator: "Exists", effect: "PreferNoSchedule" },
              { key: "b", operator: "Exists" },
            ],
          }),
        ),
        {
          en: "The pod tolerates both taints: one toleration has the effect PreferNoSchedule, and the other has no effect set. Both nodes should score 100",
          zh: "Pod 容忍两个污点：一条容忍写明 PreferNoSchedule，另一条没有写 effect。两个节点都应得 100 分",
        },
      ).toEqual({ one: 100, two: 100 });
      t.expect(
        scene.scores(
          plugin,
          pod("web", { tolerations: [{ key: "a", operator: "Exists", effect: "NoSchedule" }] }),
        ),
        {
          en: "The pod's toleration has the effect NoSchedule, so the PreferNoSchedule taints should still count. Normalized scores",
          zh: "Pod 的容忍只针对 NoSchedule，所以 PreferNoSchedule 污点仍应计入。归一化之后的分数",
        },
      ).toEqual({ one: 50, two: 0 });
    },
  );
}
