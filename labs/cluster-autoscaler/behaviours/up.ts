import type { Pod, Random } from "@reconcile/api";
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
    t.student.scale_up.podsNeedingNodes(snapshot, pending, groups),
  ).map(nameOf);
}

/** The plan for three pods of 3 cores each. */
function plan(
  t: Context,
  groups: NodeGroup[],
  expanders = [t.student.expanders.leastWaste],
  random: Random = t.sim().random,
) {
  const pods = replicas("web", [3, 3, 3]).map(unschedulable);
  const snapshot = snapshotOf();
  const option = untouched(t, snapshot, () =>
    t.student.scale_up.planScaleUp(snapshot, pods, groups, expanders, random),
  );
  showOrder(t, pods, option?.group.template ?? {}, option?.nodeCount ?? 0);
  return option && `${option.nodeCount} × ${option.group.id}`;
}

export function upTests(lab: Builder): void {
  lab.test(
    "up.unschedulable",
    {
      en: "Only rejected pods that matter trigger a scale-up",
      zh: "只有调度失败、优先级又够的 Pod 才触发扩容",
    },
    (t) => {
      const pending = [
        replica("new"),
        unschedulable(replica("filler", 1, { spec: { priority: -11 } })),
        unschedulable(replica("web")),
      ];
      t.expect(stuck(t, pending), {
        en: "The scheduler hasn't tried new yet. It rejected web, and filler, which has priority -11",
        zh: "调度器还没处理 new；web 和优先级为 -11 的 filler 都调度失败",
      }).toEqual(["web"]);
      t.expect(stuck(t, pending, snapshotOf(nodeWith("a", [replica("db", 3)]))), {
        en: "The same 1-core pods, and node a has 1 core free. Neither new nor filler may take that room from web",
        zh: "同样几个 1 核的 Pod，节点 a 还剩 1 核。new 和 filler 不应占掉 web 的位置",
      }).toEqual([]);
    },
  );

  lab.test(
    "up.free-room",
    {
      en: "Room that has opened up is used first, and only once",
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
          en: "Two pods of 2 cores are waiting, and node a has 2 cores free",
          zh: "两个 2 核的 Pod 在等待，节点 a 还剩 2 核",
        },
      ).toEqual(["web-2"]);
      t.expect(
        stuck(
          t,
          replicas("web", [3, 1, 2]).map(unschedulable),
          snapshotOf(nodeWith("a", [replica("db", 2)])),
        ),
        {
          en: "Pods of 3, 1 and 2 cores are tried in this order, and node a has 2 cores free",
          zh: "按顺序尝试 3、1、2 核的 Pod，节点 a 还剩 2 核",
        },
      ).toEqual(["web-1", "web-3"]);
    },
  );

  lab.test(
    "up.booting",
    { en: "Nodes that are still booting aren't ordered again", zh: "正在启动的节点不会重复申请" },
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
          en: "Three pods of 3 cores are waiting. Node a is full, and two more 4-core nodes are booting",
          zh: "三个 3 核的 Pod 在等待。节点 a 已满，另有两个 4 核节点正在启动",
        },
      ).toEqual(["web-3"]);
      const several = [
        nodeGroup("shrinking", 8, { targetSize: 0, nodes: ["b"] }),
        nodeGroup("small", 2, { targetSize: 1 }),
        nodeGroup("large", 8, { targetSize: 1 }),
      ];
      t.expect(stuck(t, replicas("web", [2, 8, 8]).map(unschedulable), snapshotOf(), several), {
        en: "Pods of 2, 8 and 8 cores are waiting. One group is shrinking, a second is booting a 2-core node, and a third an 8-core node",
        zh: "2、8、8 核的 Pod 在等待。第一个节点组正在缩容，第二个有一个 2 核节点正在启动，第三个有一个 8 核节点正在启动",
      }).toEqual(["web-3"]);
    },
  );

  lab.test(
    "up.no-help",
    { en: "A group that can't help isn't an option", zh: "帮不上忙的节点组不算方案" },
    (t) => {
      t.expect(plan(t, [nodeGroup("tiny", 2)], [t.student.expanders.mostPods]), {
        en: "The plan for 3-core pods when the only group has 2-core nodes",
        zh: "Pod 申请 3 核，唯一的节点组是 2 核，扩容方案",
      }).toBe(undefined);
      t.expect(
        plan(t, [nodeGroup("tiny", 2), nodeGroup("small", 4)], [(options) => options.slice(0, 1)]),
        {
          en: "The plan for 3-core pods with a 2-core group, a 4-core group, and an expander that keeps the first option. Drop useless options before the expanders see them",
          zh: "Pod 申请 3 核，节点组分别是 2 核和 4 核，expander 只保留第一个方案。没用的方案要在交给 expander 之前去掉",
        },
      ).toBe("3 × small");
    },
  );

  lab.test(
    "up.max-size",
    { en: "A group never grows past its maximum", zh: "节点组不会超过上限" },
    (t) => {
      t.expect(plan(t, [nodeGroup("small", 4, { targetSize: 3, maxSize: 5 })]), {
        en: "The pods need 3 more nodes. The group's target size is 3 and its maximum is 5",
        zh: "Pod 还需要 3 个节点，节点组的目标大小是 3，上限是 5",
      }).toBe("2 × small");
      for (const targetSize of [5, 6])
        t.expect(plan(t, [nodeGroup("small", 4, { targetSize, maxSize: 5 })]), {
          en: `The plan when the group's target size is ${targetSize} and its maximum is 5`,
          zh: `节点组的目标大小是 ${targetSize}，上限是 5，扩容方案`,
        }).toBe(undefined);
      t.expect(
        plan(
          t,
          [nodeGroup("capped", 8, { maxSize: 1 }), nodeGroup("small", 4)],
          [t.student.expanders.mostPods],
        ),
        {
          en: "With most-pods, the group capped may add one 8-core node, which holds 2 of the 3 pods. The group small can hold all 3",
          zh: "使用 most-pods。节点组 capped 只能加一个 8 核节点，放得下 3 个 Pod 中的 2 个；small 能放下全部 3 个",
        },
      ).toBe("3 × small");
    },
  );

  lab.test(
    "up.expanders",
    {
      en: "Each expander breaks the ties of the one before",
      zh: "后一个 expander 在前一个留下的方案里选",
    },
    (t) => {
      const { leastNodes, leastWaste } = t.student.expanders;
      const groups = [4, 32, 16, 64].map((cpu) => nodeGroup(`${cpu}-core`, cpu));
      t.expect(plan(t, groups), {
        en: "Three pods of 3 cores, with least-waste",
        zh: "三个 3 核的 Pod，使用 least-waste",
      }).toBe("3 × 4-core");
      t.expect(plan(t, groups, [leastNodes, leastWaste]), {
        en: "Three pods of 3 cores, with least-nodes and then least-waste",
        zh: "三个 3 核的 Pod，先用 least-nodes，再用 least-waste",
      }).toBe("1 × 16-core");
    },
  );

  lab.test(
    "up.ties",
    { en: "random.pick breaks the ties that remain", zh: "剩下的平局由 random.pick 决定" },
    (t) => {
      const groups = [nodeGroup("a", 4), nodeGroup("b", 4), nodeGroup("wasteful", 32)];
      for (const [index, expected] of [
        [0, "3 × a"],
        [-1, "3 × b"],
      ] as const) {
        const random = {
          next: () => 0,
          int: (min: number) => min,
          pick: <T>(items: readonly T[]) => items.at(index) as T,
        };
        t.expect(plan(t, groups, [t.student.expanders.leastWaste], random), {
          en: `least-waste leaves the equal groups a and b, and random.pick returns the ${index === 0 ? "first" : "last"} item`,
          zh: `least-waste 留下了同样好的 a 和 b，random.pick 返回${index === 0 ? "第一项" : "最后一项"}`,
        }).toBe(expected);
      }
      t.expect(plan(t, [nodeGroup("small", 4)], []), {
        en: "The plan with one group and no expanders",
        zh: "只有一个节点组、没有 expander 时的扩容方案",
      }).toBe("3 × small");
    },
  );
}
