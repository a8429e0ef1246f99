import type { PreScorePlugin, ScorePlugin, Toleration } from "@reconcile/api";
import { MapCycleState } from "../framework/cycle_state";
import { IncrementalNodeInfo } from "../framework/node_info";
import { node, pod } from "@/labs/world/manifests";
import { Scene } from "./scene";
import type { Builder } from "./student";

const untolerated = "UnschedulableAndUnresolvable: node(s) had untolerated taint(s)";

export function taintTests(lab: Builder): void {
  lab.test(
    "filter.taints",
    {
      en: "NoSchedule and NoExecute taints keep a pod away, PreferNoSchedule taints do not",
      zh: "污点挡住 Pod，除非它是 PreferNoSchedule",
    },
    (t) => {
      const scene = new Scene(t, [
        node("plain"),
        node("gpu", { taints: ["dedicated=gpu:NoSchedule"] }),
        node("dying", { taints: ["node.kubernetes.io/unreachable:NoExecute"] }),
        node("old", { taints: ["age=7:PreferNoSchedule"] }),
      ]);
      t.expect(scene.filter(new t.student.taint_toleration.TaintToleration(), pod("web")), {
        en: "A pod without tolerations, and four nodes: one without taints, one with NoSchedule, one with NoExecute, one with PreferNoSchedule",
        zh: "四个节点：一个没有污点，另外三个分别带 NoSchedule、NoExecute、PreferNoSchedule 污点。对一个没有容忍的 Pod，filter 的结果",
      }).toEqual({ plain: "fits", gpu: untolerated, dying: untolerated, old: "fits" });
    },
  );

  lab.test(
    "filter.tolerations",
    {
      en: "A toleration that covers the taint lets the pod in",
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
          en: "The pod tolerates dedicated=gpu:NoSchedule. The other node has dedicated=db:NoSchedule",
          zh: "Pod 容忍 dedicated=gpu:NoSchedule；另一个节点的污点是 dedicated=db:NoSchedule",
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
          en: "The pod tolerates the key dedicated only with NoExecute, but both taints have NoSchedule",
          zh: "Pod 只容忍 effect 为 NoExecute 的 dedicated，而两个污点的 effect 都是 NoSchedule",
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
        en: "The node has two taints, and the pod tolerates only the first",
        zh: "节点有两个污点，Pod 只容忍其中第一个",
      }).toEqual({ both: untolerated });
      t.expect(
        scene.filter(
          plugin,
          pod("train", { tolerations: [gpu, { key: "maintenance", operator: "Exists" }] }),
        ),
        {
          en: "Now the pod tolerates both. A toleration without an effect covers all effects",
          zh: "现在两个都容忍；没有写 effect 的容忍对所有 effect 有效",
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
          en: "The pod tolerates only the second taint",
          zh: "Pod 只容忍第二个污点",
        },
      ).toEqual({ both: untolerated });
      t.expect(scene.filter(plugin, pod("agent", { tolerations: [{ operator: "Exists" }] })), {
        en: "The pod has a single toleration without a key, which covers every taint",
        zh: "Pod 只有一条不带 key 的容忍，它能容忍所有污点",
      }).toEqual({ both: "fits" });
    },
  );

  lab.test(
    "filter.taints-mixed",
    {
      en: "A PreferNoSchedule taint does not hide the taints after it",
      zh: "PreferNoSchedule 污点不会掩盖后面的污点",
    },
    (t) => {
      const scene = new Scene(t, [
        node("old-gpu", { taints: ["age=7:PreferNoSchedule", "dedicated=gpu:NoSchedule"] }),
        node("old", { taints: ["age=7:PreferNoSchedule"] }),
      ]);
      t.expect(scene.filter(new t.student.taint_toleration.TaintToleration(), pod("web")), {
        en: "The node old-gpu has a PreferNoSchedule taint and after it a NoSchedule taint; the node old has only the first. Use the third argument of findMatchingUntoleratedTaint to select which taints are checked",
        zh: "old-gpu 有两个污点，先是 PreferNoSchedule，后是 NoSchedule；old 只有前一个。findMatchingUntoleratedTaint 的第三个参数决定看哪些污点",
      }).toEqual({ "old-gpu": untolerated, old: "fits" });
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
        en: "The normalized scores of nodes with 0, 1 and 2 PreferNoSchedule taints, and of one with a NoSchedule taint, which does not affect the score",
        zh: "节点分别有 0、1、2 个 PreferNoSchedule 污点，还有一个 NoSchedule 污点（与打分无关）。归一化之后的分数",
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
          en: "The pod tolerates both taints, one with PreferNoSchedule and one without an effect",
          zh: "Pod 容忍两个污点：一个写明 PreferNoSchedule，一个没有写 effect。两个节点都没有不能容忍的污点",
        },
      ).toEqual({ one: 100, two: 100 });
      t.expect(
        scene.scores(
          plugin,
          pod("web", { tolerations: [{ key: "a", operator: "Exists", effect: "NoSchedule" }] }),
        ),
        {
          en: "The pod tolerates a taint only with NoSchedule, which does not cover PreferNoSchedule",
          zh: "NoSchedule 的容忍不覆盖 PreferNoSchedule 的污点",
        },
      ).toEqual({ one: 50, two: 0 });
    },
  );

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
      const info = new IncrementalNodeInfo(node("n", { taints }));
      const plugin: PreScorePlugin & ScorePlugin = new t.student.taint_toleration.TaintToleration();
      const cases: [Toleration[], number][] = [
        [[], 3],
        [[{ key: "a", operator: "Exists" }], 2],
        [[{ key: "b", operator: "Equal", value: "2" }], 3],
        [[{ key: "b", operator: "Equal", value: "1" }], 2],
        [[{ operator: "Exists" }], 0],
      ];
      const cycles = cases.map(([tolerations, expected]) => ({
        tolerations,
        expected,
        one: pod("web", { tolerations }),
        state: new MapCycleState(),
      }));
      for (const { state, one } of cycles) plugin.preScore(state, one, [info]);
      for (const { state, one, tolerations, expected } of cycles)
        t.expect(plugin.score(state, one, info), {
          en: `The node has the taints ${taints.join(", ")}. preScore was called for several pods, each with its own state. The score before normalizing for the tolerations ${JSON.stringify(tolerations)}`,
          zh: `节点的污点是 ${taints.join("、")}。已对多个 Pod 调用过 preScore，各带各的 state。容忍为 ${JSON.stringify(tolerations)} 的 Pod 在归一化之前的分数`,
        }).toBe(expected);
    },
  );
}
