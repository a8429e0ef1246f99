import type { Pod, Random } from "@reconcile/api";
import { highestRandom, lowestRandom } from "@/labs/world/testing/fakes";
import { frozen } from "@/labs/world/testing/given";
import {
  nameOf,
  nodeGroup,
  nodeWith,
  replica,
  replicas,
  snapshotOf,
  unschedulable,
} from "../fixtures";
import type { NodeGroup } from "../starter/node_groups";
import { show, showOrder, untouched } from "./scene";
import type { Builder, Context } from "./student";

function stuck(t: Context, pending: Pod[], snapshot = snapshotOf(), groups: NodeGroup[] = []) {
  show(t, snapshot.nodes(), pending);
  return untouched(t, snapshot, () =>
    t.student.scale_up.podsNeedingNodes(snapshot, frozen(pending), frozen(groups)),
  ).map(nameOf);
}

/** The plan for three pods of 3 cores each. */
function plan(
  t: Context,
  groups: NodeGroup[],
  expanders = [t.student.expanders.leastWaste],
  random: Random = t.sim().random,
) {
  const pods = frozen(replicas("web", [3, 3, 3]).map(unschedulable));
  const snapshot = snapshotOf();
  const option = untouched(t, snapshot, () =>
    t.student.scale_up.planScaleUp(snapshot, pods, frozen(groups), frozen(expanders), random),
  );
  showOrder(t, pods, option?.group.template ?? {}, option?.nodeCount ?? 0);
  return option && `${option.nodeCount} × ${option.group.id}`;
}

export function upTests(lab: Builder): void {
  lab.test(
    "up.unschedulable",
    {
      en: "Only unschedulable pods with a high enough priority trigger a scale-up",
      zh: "只有调度失败、优先级又够的 Pod 才触发扩容",
    },
    (t) => {
      const pending = [
        replica("new"),
        unschedulable(replica("filler", 1, { spec: { priority: -11 } })),
        unschedulable(replica("web")),
      ];
      t.expect(stuck(t, pending), {
        en: 'The scheduler hasn\'t tried the pod "new" yet. It failed to schedule "web" and "filler", but "filler" has priority -11 and is expendable. Only "web" should need a node',
        zh: "调度器还没处理 new；web 和优先级为 -11 的 filler 都调度失败。应当只有 web 需要新节点",
      }).toEqual(["web"]);
      t.expect(stuck(t, pending, snapshotOf(nodeWith("a", [replica("db", 3)]))), {
        en: 'A node has 1 core free, which is enough for "web". The untried pod "new" and the expendable pod "filler" should not take that room',
        zh: "节点还剩 1 核，够 web 使用。尚未调度的 new 和优先级过低的 filler 不应占掉这个位置",
      }).toEqual([]);
    },
  );

  lab.test(
    "up.free-room",
    {
      en: "Free room on existing nodes is used first, and only once",
      zh: "先用已经空出来的位置，每个位置只算一次",
    },
    (t) => {
      t.expect(
        stuck(
          t,
          replicas("web", [2, 2]).map(unschedulable),
          snapshotOf(nodeWith("a", [replica("db", 2)])),
        ),
        {
          en: "Two 2-core pods are pending, and a node has 2 cores free. Only the second pod should need a new node",
          zh: "两个 2 核的 Pod 在等待，节点还剩 2 核。应当只有第二个需要新节点",
        },
      ).toEqual(["web-2"]);
      t.expect(
        stuck(
          t,
          replicas("web", [3, 1, 2]).map(unschedulable),
          snapshotOf(nodeWith("a", [replica("db", 2)])),
        ),
        {
          en: "Pods of 3, 1 and 2 cores are tried in that order, and a node has 2 cores free. The first and third should need a new node",
          zh: "按顺序尝试 3、1、2 核的 Pod，节点还剩 2 核。需要新节点的应是第一个和第三个",
        },
      ).toEqual(["web-1", "web-3"]);
    },
  );

  lab.test(
    "up.booting",
    { en: "Nodes that are still booting aren't requested again", zh: "正在启动的节点不会重复申请" },
    (t) => {
      const groups = [nodeGroup("small", 4, { targetSize: 3, nodes: ["a"] })];
      t.expect(
        stuck(
          t,
          replicas("web", [3, 3, 3]).map(unschedulable),
          snapshotOf(nodeWith("a", [replica("db", 4)])),
          groups,
        ),
        {
          en: "Three 3-core pods are pending. The only node is full, but two 4-core nodes are booting. Only the third pod should need another node",
          zh: "三个 3 核的 Pod 在等待。唯一的节点已满，但有两个 4 核节点正在启动。应当只有第三个 Pod 需要新节点",
        },
      ).toEqual(["web-3"]);
      const several = [
        nodeGroup("shrinking", 8, { targetSize: 0, nodes: ["b"] }),
        nodeGroup("small", 2, { targetSize: 1 }),
        nodeGroup("large", 8, { targetSize: 1 }),
      ];
      t.expect(stuck(t, replicas("web", [2, 8, 8]).map(unschedulable), snapshotOf(), several), {
        en: "Pods of 2, 8 and 8 cores are pending. One group is shrinking, a second is booting a 2-core node, and a third an 8-core node. Only the last pod should need another node",
        zh: "2、8、8 核的 Pod 在等待。第一个节点组正在缩容，第二个有一个 2 核节点正在启动，第三个有一个 8 核节点正在启动。应当只有最后一个 Pod 需要新节点",
      }).toEqual(["web-3"]);
    },
  );

  lab.test(
    "up.no-help",
    {
      en: "A group whose nodes can't run the pods isn't offered as an option",
      zh: "放不下 Pod 的节点组不作为扩容方案",
    },
    (t) => {
      t.expect(plan(t, [nodeGroup("tiny", 2)], [t.student.expanders.mostPods]), {
        en: "The pods need 3 cores each, and the only group has 2-core nodes, so there should be no plan",
        zh: "每个 Pod 请求 3 核，唯一的节点组是 2 核，不应有扩容方案",
      }).toBe(undefined);
      t.expect(
        plan(t, [nodeGroup("tiny", 2), nodeGroup("small", 4)], [(options) => options.slice(0, 1)]),
        {
          en: "The pods need 3 cores each. The groups have 2-core and 4-core nodes, and the expander keeps the first option. The useless option should be dropped before the expander runs",
          zh: "每个 Pod 请求 3 核，节点组分别是 2 核和 4 核，expander 只保留第一个方案。没用的方案应在交给 expander 之前去掉",
        },
      ).toBe("3 × small");
    },
  );

  lab.test(
    "up.max-size",
    { en: "A group never grows past its maximum", zh: "节点组不会超过上限" },
    (t) => {
      t.expect(plan(t, [nodeGroup("small", 4, { targetSize: 3, maxSize: 5 })]), {
        en: "The pods need 3 more nodes, but the group's target size is 3 and its maximum is 5. Only 2 should be added",
        zh: "Pod 还需要 3 个节点，但节点组的目标大小是 3，上限是 5，只应加 2 个",
      }).toBe("2 × small");
      for (const targetSize of [5, 6]) {
        t.expect(plan(t, [nodeGroup("small", 4, { targetSize, maxSize: 5 })]), {
          en: `The group's target size is ${targetSize} and its maximum is 5, so there should be no plan`,
          zh: `节点组的目标大小是 ${targetSize}，上限是 5，不应有扩容方案`,
        }).toBe(undefined);
      }
      t.expect(
        plan(
          t,
          [nodeGroup("capped", 8, { maxSize: 1 }), nodeGroup("small", 4)],
          [t.student.expanders.mostPods],
        ),
        {
          en: 'The group "capped" may add only one 8-core node, which holds 2 of the 3 pods. The group "small" can hold all 3, so most-pods should choose it',
          zh: "节点组 capped 只能加一个 8 核节点，放得下 3 个 Pod 中的 2 个；small 能放下全部，most-pods 应选它",
        },
      ).toBe("3 × small");
    },
  );

  lab.test(
    "up.expanders",
    {
      en: "Each expander chooses among the options that the previous one kept",
      zh: "后一个 expander 在前一个留下的方案里选",
    },
    (t) => {
      const { leastNodes, leastWaste } = t.student.expanders;
      const groups = [4, 32, 16, 64].map((cpu) => nodeGroup(`${cpu}-core`, cpu));
      t.expect(plan(t, groups), {
        en: "For three 3-core pods, least-waste should choose the 4-core group",
        zh: "对三个 3 核的 Pod，least-waste 应选 4 核的节点组",
      }).toBe("3 × 4-core");
      t.expect(plan(t, groups, [leastNodes, leastWaste]), {
        en: "For three 3-core pods, least-nodes followed by least-waste should choose one 16-core node",
        zh: "对三个 3 核的 Pod，先用 least-nodes 再用 least-waste，应选一个 16 核的节点",
      }).toBe("1 × 16-core");
    },
  );

  lab.test(
    "up.ties",
    {
      en: "random.pick breaks the ties that remain",
      zh: "最后仍并列的方案由 random.pick 选出一个",
    },
    (t) => {
      const groups = [nodeGroup("a", 4), nodeGroup("b", 4), nodeGroup("wasteful", 32)];
      for (const [random, expected] of [
        [lowestRandom, "3 × a"],
        [highestRandom, "3 × b"],
      ] as const) {
        t.expect(plan(t, groups, [t.student.expanders.leastWaste], random), {
          en: `least-waste leaves groups a and b tied, and random.pick returns the ${random === lowestRandom ? "first" : "last"} item. The plan should use that group`,
          zh: `least-waste 留下了同样好的 a 和 b，random.pick 返回${random === lowestRandom ? "第一项" : "最后一项"}，应选这个节点组`,
        }).toBe(expected);
      }
      t.expect(plan(t, [nodeGroup("small", 4)], []), {
        en: "With one group and no expanders, the plan should use that group",
        zh: "只有一个节点组、没有 expander 时，应选这个节点组",
      }).toBe("3 × small");
    },
  );
}
