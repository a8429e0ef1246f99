import { frozen } from "@/labs/world/testing/given";
import { machine, nodeGroup, replicas } from "../fixtures";
import type { Option } from "../solution/expanders";
import type { Builder } from "./student";

export function option(id: string, nodeCount = 1, podCount = 1, template = machine(4)): Option {
  return {
    group: nodeGroup(id, 4, { template }),
    nodeCount,
    pods: replicas("web", Array<number>(podCount).fill(1)),
  };
}

export const ids = (options: readonly Option[]) => options.map(({ group }) => group.id);

export function expandTests(lab: Builder): void {
  lab.test(
    "expand.most-pods",
    {
      en: "most-pods keeps every option that places the most pods",
      zh: "most-pods 留下所有能调度最多 Pod 的方案",
    },
    (t) => {
      t.expect(
        ids(
          t.student.expanders.mostPods(
            frozen([option("a", 1, 3), option("b", 1, 2), option("c", 2, 3)]),
          ),
        ),
        {
          en: "Options a, b and c place 3, 2 and 3 pods, so mostPods should keep a and c",
          zh: "方案 a、b、c 分别能调度 3、2、3 个 Pod，mostPods 应留下 a 和 c",
        },
      ).toEqual(["a", "c"]);
      t.expect(
        ids(
          t.student.expanders.mostPods(
            frozen([option("a", 1, 9), option("b", 1, 9), option("c", 3, 10)]),
          ),
        ),
        {
          en: "Options a, b and c place 9, 9 and 10 pods, so mostPods should keep only c",
          zh: "方案 a、b、c 分别能调度 9、9、10 个 Pod，mostPods 应只留下 c",
        },
      ).toEqual(["c"]);
    },
  );

  lab.test(
    "expand.least-nodes",
    {
      en: "least-nodes prefers the fewest nodes, but at least one",
      zh: "least-nodes 选节点最少的方案，但至少要有一个",
    },
    (t) => {
      t.expect(
        ids(
          t.student.expanders.leastNodes(
            frozen([option("a", 3), option("b", 0), option("c", 2), option("d", 2)]),
          ),
        ),
        {
          en: "Options a, b, c and d add 3, 0, 2 and 2 nodes, so leastNodes should keep c and d",
          zh: "方案 a、b、c、d 分别增加 3、0、2、2 个节点，leastNodes 应留下 c 和 d",
        },
      ).toEqual(["c", "d"]);
      t.expect(ids(t.student.expanders.leastNodes(frozen([option("a", 10), option("b", 9)]))), {
        en: "Options a and b add 10 and 9 nodes, so leastNodes should keep b",
        zh: "方案 a、b 分别增加 10、9 个节点，leastNodes 应留下 b",
      }).toEqual(["b"]);
      t.expect(ids(t.student.expanders.leastNodes([option("a", 2), option("b", 1)])), {
        en: 'Option "a" adds 2 nodes and "b" adds 1, so leastNodes should keep "b"',
        zh: "方案 a、b 分别增加 2、1 个节点，leastNodes 应留下 b",
      }).toEqual(["b"]);
      t.expect(ids(t.student.expanders.leastNodes([option("a", 0)])), {
        en: "The only option adds no nodes, so leastNodes should drop it",
        zh: "唯一的方案不增加节点，leastNodes 应去掉它",
      }).toEqual([]);
    },
  );

  lab.test(
    "expand.least-waste",
    {
      en: "least-waste adds up the unused shares of CPU and memory",
      zh: "least-waste 比较 CPU 和内存的闲置比例之和",
    },
    (t) => {
      const options = frozen([
        option("a", 1, 4, machine(4, 32)),
        option("b", 1, 4, machine(4, 8)),
        option("c", 1, 4, machine(16, 4)),
        option("d", 2, 4, machine(3, 4)),
        option("e", 2, 4, machine(2, 4)),
      ]);
      t.expect(ids(t.student.expanders.leastWaste(options)), {
        en: "The pods request 4 cores and 4 GiB in total. The options add these nodes: a = 1 × (4 cores, 32 GiB), b = 1 × (4 cores, 8 GiB), c = 1 × (16 cores, 4 GiB), d = 2 × (3 cores, 4 GiB), e = 2 × (2 cores, 4 GiB). Options kept by leastWaste",
        zh: "Pod 共需 4 核 4 GiB。方案 a、b、c 各加一个节点，分别是 4 核 32 GiB、4 核 8 GiB、16 核 4 GiB；d 加两个 3 核 4 GiB 的，e 加两个 2 核 4 GiB 的。leastWaste 留下的方案",
      }).toEqual(["b", "e"]);
      t.expect(
        ids(
          t.student.expanders.leastWaste(
            frozen([option("a", 1, 1, machine(8, 8)), option("b", 1, 3, machine(16, 16))]),
          ),
        ),
        {
          en: 'Each pod requests 1 core and 1 GiB. Option "a" places 1 pod on a node with 8 cores and 8 GiB. Option "b" places 3 pods on a node twice that size, so it wastes a smaller share and should win',
          zh: "每个 Pod 请求 1 核 1 GiB。方案 a 把 1 个 Pod 放到 8 核 8 GiB 的节点上；b 把 3 个放到两倍大的节点上，闲置比例更小，应留下 b",
        },
      ).toEqual(["b"]);
      t.expect(
        ids(
          t.student.expanders.leastWaste(
            frozen([option("a", 1, 2, machine(3, 4)), option("b", 1, 2, machine(2, 8))]),
          ),
        ),
        {
          en: 'Option "a" wastes 1/3 of the CPU and 1/2 of the memory. Option "b" wastes no CPU and 3/4 of the memory. The sum is smaller for "b", so it should win',
          zh: "方案 a 闲置 1/3 的 CPU 和 1/2 的内存；b 不闲置 CPU，闲置 3/4 的内存。b 的总和更小，应留下 b",
        },
      ).toEqual(["b"]);
    },
  );

  lab.test(
    "expand.priority",
    {
      en: "The priority expander uses the highest matching rule",
      zh: "priority expander 以匹配到的最高优先级为准",
    },
    (t) => {
      const rules = frozen([
        { priority: 9, pattern: /large/ },
        { priority: 50, pattern: /spot/ },
      ]);
      for (const [groups, expected] of [
        [
          ["large", "spot-large", "spot"],
          ["spot-large", "spot"],
        ],
        [["small", "large"], ["large"]],
        [
          ["small", "tiny"],
          ["small", "tiny"],
        ],
      ] as const) {
        t.expect(
          ids(t.student.expanders.byPriority(frozen(groups.map((id) => option(id))), rules)),
          {
            en: `The groups are ${groups.join(", ")}. The pattern /large/ has priority 9, and /spot/ has 50. Options kept by byPriority`,
            zh: `节点组为 ${groups.join("、")}。/large/ 的优先级是 9，/spot/ 是 50。byPriority 留下的方案`,
          },
        ).toEqual([...expected]);
      }
    },
  );

  lab.test(
    "expand.priority-low",
    {
      en: "Any match beats no match, even with a priority of 0 or below",
      zh: "只要匹配到规则就胜过没有匹配的，即使优先级是 0 或负数",
    },
    (t) => {
      for (const priority of [0, -10]) {
        t.expect(
          ids(
            t.student.expanders.byPriority(
              frozen([option("other"), option("spot")]),
              frozen([{ priority, pattern: /spot/ }]),
            ),
          ),
          {
            en: `The pattern /spot/ has priority ${priority}. The group "spot" should beat "other", which matches no rule`,
            zh: `/spot/ 的优先级是 ${priority}。节点组 spot 应胜过没有匹配任何规则的 other`,
          },
        ).toEqual(["spot"]);
      }
    },
  );

  lab.test(
    "expand.priority-order",
    {
      en: "The highest matching priority counts, wherever its rule is in the list",
      zh: "不管规则排在哪里，都只取匹配到的最高优先级",
    },
    (t) => {
      const rules = frozen([
        { priority: 50, pattern: /spot/ },
        { priority: 9, pattern: /large/ },
        { priority: 20, pattern: /gpu/ },
      ]);
      t.expect(
        ids(t.student.expanders.byPriority(frozen([option("gpu"), option("spot-large")]), rules)),
        {
          en: 'The rules are /spot/ (50), /large/ (9) and /gpu/ (20), in that order. The group "spot-large" should get priority 50, and beat "gpu"',
          zh: "规则依次是 /spot/（50）、/large/（9）、/gpu/（20）。节点组 spot-large 的优先级应取 50，胜过 gpu",
        },
      ).toEqual(["spot-large"]);
    },
  );
}
