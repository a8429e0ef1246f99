import type { NodeInfo, PluginStatus } from "@reconcile/api";
import { IncrementalNodeInfo } from "../framework/node_info";
import { newStatus } from "../starter/status";
import { node } from "@/labs/world/manifests";
import { thrownBy } from "./scene";
import type { Builder, Context } from "./student";

const many = (count: number): NodeInfo[] =>
  Array.from({ length: count }, (_, i) => new IncrementalNodeInfo(node(`n${i}`)));
const busy = newStatus("Unschedulable", "Insufficient cpu");

/** One search: which nodes were looked at, as a range, and how many passed. */
function search(
  finder: InstanceType<Context["student"]["feasible_nodes"]["NodeSearch"]>,
  nodes: readonly NodeInfo[],
  refuses: (index: number) => PluginStatus | undefined = () => undefined,
) {
  const looked: number[] = [];
  const { feasible, nodeToStatus } = finder.findNodesThatPassFilters(nodes, (info) => {
    const index = nodes.indexOf(info);
    looked.push(index);
    return refuses(index);
  });
  return {
    looked:
      looked.length === 0 ? "none" : `n${looked[0]} to n${looked.at(-1)}, ${looked.length} nodes`,
    feasible: feasible.length,
    refused: nodeToStatus.size,
  };
}

export function searchTests(lab: Builder): void {
  lab.test(
    "choose.enough",
    {
      en: "In a large cluster, the search ends when enough feasible nodes are found",
      zh: "大集群里，找到一部分可行节点就够了",
    },
    (t) => {
      const { numFeasibleNodesToFind } = t.student.feasible_nodes;
      const adaptive = (nodes: number) => `${nodes}: ${numFeasibleNodesToFind(0, nodes)}`;
      t.expect([3, 99, 100, 250, 400].map(adaptive), {
        en: "How many nodes are enough, without a given percentage. Below 100: all of them. Otherwise 50% minus 1 for every full 125 nodes (47% for 400 nodes), but at least 100",
        zh: "不同节点数时，找到多少个就够（未指定百分比）。不到 100 个时检查全部；比例为 50% 减去每满 125 个节点 1 个百分点（400 个节点是 47%），至少 100 个",
      }).toEqual(["3: 3", "99: 99", "100: 100", "250: 120", "400: 188"]);
      t.expect([1000, 5000, 6000, 15000].map(adaptive), {
        en: "The same for larger clusters. The percentage must not fall below 5",
        zh: "更大的集群：比例不会低于 5%",
      }).toEqual(["1000: 420", "5000: 500", "6000: 300", "15000: 750"]);
      t.expect(
        [
          [40, 6000],
          [33, 5001],
          [1, 5000],
          [100, 5000],
          [150, 5000],
        ].map(
          ([percentage = 0, nodes = 0]) =>
            `${percentage} % of ${nodes}: ${numFeasibleNodesToFind(percentage, nodes)}`,
        ),
        {
          en: "How many nodes are enough, with a given percentage. Round down, but return at least 100, and at most all nodes",
          zh: "指定了百分比：按它来，舍去小数，但不会少于 100 个节点，也不会多于总数",
        },
      ).toEqual([
        "40 % of 6000: 2400",
        "33 % of 5001: 1650",
        "1 % of 5000: 100",
        "100 % of 5000: 5000",
        "150 % of 5000: 5000",
      ]);
      for (const [percentage, nodes, expected] of [
        [0, 249, 122],
        [0, 251, 120],
        [2, 10_000, 200],
        [29, 800, 232],
        [99, 1000, 990],
        [30, 50, 50],
        [33, 1003, 330],
      ] as const)
        t.expect(numFeasibleNodesToFind(percentage, nodes), {
          en: `numFeasibleNodesToFind(${percentage}, ${nodes}). Multiply before you divide, and round every division down`,
          zh: `numFeasibleNodesToFind(${percentage}, ${nodes}) 的结果。先乘后除，每次除法都向下取整`,
        }).toBe(expected);
    },
  );

  lab.test(
    "choose.sorts-out",
    {
      en: "The search returns the nodes that passed, and why the others did not",
      zh: "查找结果包含通过的节点，以及其他节点没有通过的原因",
    },
    (t) => {
      const nodes = many(4);
      const { feasible, nodeToStatus } =
        new t.student.feasible_nodes.NodeSearch().findNodesThatPassFilters(nodes, (info) =>
          info.name === "n2" ? busy : info.name === "n3" ? newStatus("Success") : undefined,
        );
      t.expect(
        { feasible: feasible.map(({ name }) => name), refused: Object.fromEntries(nodeToStatus) },
        {
          en: "Four nodes, of which n2 is refused. A status of Success means yes too",
          zh: "四个节点里 n2 被拒绝；状态为 Success 也是通过",
        },
      ).toEqual({ feasible: ["n0", "n1", "n3"], refused: { n2: busy } });
      const finder = new t.student.feasible_nodes.NodeSearch();
      for (const code of ["UnschedulableAndUnresolvable", "Pending"] as const)
        t.expect(
          search(finder, nodes, (i) => (i === 0 ? newStatus(code, "no") : undefined)).refused,
          {
            en: `Four nodes, of which n0 is refused with ${code}. The size of nodeToStatus`,
            zh: `四个节点里，n0 被拒绝，状态为 ${code}。nodeToStatus 的大小`,
          },
        ).toBe(1);
      const next = search(finder, nodes);
      t.expect(
        { feasible: next.feasible, refused: next.refused },
        {
          en: "The next search with the same NodeSearch, in which all four nodes pass. Nothing must be left from the one before",
          zh: "用同一个 NodeSearch 再查找一次，四个节点全部通过。上一次的结果不应留下",
        },
      ).toEqual({ feasible: 4, refused: 0 });
    },
  );

  lab.test(
    "choose.stops",
    { en: "The search ends when enough nodes have passed", zh: "通过的节点足够多，查找就结束" },
    (t) => {
      const nodes = many(400);
      t.expect(search(new t.student.feasible_nodes.NodeSearch(), nodes), {
        en: "400 nodes that are all feasible. 47% of them are enough",
        zh: "400 个节点，全部可行：47% 就够了",
      }).toEqual({ looked: "n0 to n187, 188 nodes", feasible: 188, refused: 0 });
      t.expect(
        search(new t.student.feasible_nodes.NodeSearch(), nodes, (i) =>
          i < 300 ? busy : undefined,
        ),
        {
          en: "The first 300 of 400 nodes are refused. What counts is how many have passed, not how many were checked",
          zh: "前 300 个被拒绝：计数的是通过的节点，不是检查过的节点",
        },
      ).toEqual({ looked: "n0 to n399, 400 nodes", feasible: 100, refused: 300 });
      t.expect(search(new t.student.feasible_nodes.NodeSearch(30), nodes), {
        en: "400 feasible nodes, and a NodeSearch that was created with 30 percent",
        zh: "400 个节点全部可行，创建 NodeSearch 时指定了 30%",
      }).toEqual({ looked: "n0 to n119, 120 nodes", feasible: 120, refused: 0 });
    },
  );

  lab.test(
    "choose.goes-on",
    {
      en: "The next search starts after the last node that was checked",
      zh: "下一次查找从上一次结束的地方开始",
    },
    (t) => {
      const nodes = many(150);
      const finder = new t.student.feasible_nodes.NodeSearch();
      t.expect(
        [search(finder, nodes), search(finder, nodes), search(finder, nodes)].map(
          ({ looked }) => looked,
        ),
        {
          en: "150 nodes, of which 100 are enough. The nodes checked for three pods in a row. After the last node comes the first again",
          zh: "150 个节点，100 个就够；最后一个节点之后接着第一个。依次调度三个 Pod，各检查了哪些节点",
        },
      ).toEqual(["n0 to n99, 100 nodes", "n100 to n49, 100 nodes", "n50 to n149, 100 nodes"]);
      const other = new t.student.feasible_nodes.NodeSearch();
      search(other, nodes, (i) => (i < 30 ? busy : undefined));
      t.expect(search(other, nodes).looked, {
        en: "One search refused 30 nodes and found 100, so it checked 130. The nodes of the next search, which must start at n130",
        zh: "上一次查找拒绝了 30 个、找到 100 个，一共检查了 130 个：下一次从 n130 开始。下一次检查的节点",
      }).toBe("n130 to n79, 100 nodes");
      const { feasible, nodeToStatus } = other.findNodesThatPassFilters(nodes, ({ name }) =>
        name === "n90" ? busy : undefined,
      );
      t.expect(
        {
          passed: feasible
            .filter(({ name }) => ["n30", "n31", "n79", "n80", "n90"].includes(name))
            .map(({ name }) => name)
            .sort(),
          refused: [...nodeToStatus.keys()],
        },
        {
          en: "A third search starts at n80, refuses n90, and ends at n30. Which of n30, n31, n79, n80 and n90 are in feasible, and which nodes are in nodeToStatus",
          zh: "第三次查找从 n80 开始，拒绝了 n90，到 n30 结束。n30、n31、n79、n80、n90 里哪些在 feasible 中，以及 nodeToStatus 里有哪些节点",
        },
      ).toEqual({ passed: ["n30", "n80"], refused: ["n90"] });
    },
  );

  lab.test(
    "choose.other-nodes",
    {
      en: "The next search may have fewer nodes, or none",
      zh: "下一次查找时，节点可能更少，甚至一个也没有",
    },
    (t) => {
      const finder = new t.student.feasible_nodes.NodeSearch();
      const looked = (count: number): string[] => {
        const nodes = many(count);
        const names: string[] = [];
        finder.findNodesThatPassFilters(nodes, (info) => {
          names.push(nodes.includes(info) ? info.name : "no node");
          return undefined;
        });
        return names.sort();
      };
      looked(150);
      t.expect(looked(3), {
        en: "A search through 150 nodes has ended at n99, and the next one has only three nodes. Which nodes were checked, sorted by name",
        zh: "在 150 个节点中查找，停在 n99；下一个 Pod 只有三个节点可选。调用 filter 检查过的节点，按名称排序",
      }).toEqual(["n0", "n1", "n2"]);
      t.expect(
        { none: looked(0), afterwards: looked(3) },
        {
          en: "Then a search without any nodes, and one with three nodes again. What is x % 0?",
          zh: "接着一个没有节点可选，再一个又有三个节点可选。x % 0 等于什么？",
        },
      ).toEqual({ none: [], afterwards: ["n0", "n1", "n2"] });
    },
  );

  lab.test(
    "choose.error",
    {
      en: "A status of Error is not a refusal: it ends the search",
      zh: "Error 不是拒绝：立即停止查找",
    },
    (t) => {
      const checked: number[] = [];
      const message = thrownBy(() =>
        search(new t.student.feasible_nodes.NodeSearch(), many(3), (i) => {
          checked.push(i);
          return i === 1 ? newStatus("Error", "the lister is broken", "try later") : undefined;
        }),
      );
      t.expect(message.includes("the lister is broken") && message.includes("try later"), {
        en: `Whether an error was thrown that contains both reasons of the status. A filter returned the code Error, and the result was: ${message}`,
        zh: `某个 filter 返回 Error。抛出的异常是否包含状态里的两个原因；实际：${message}`,
      }).toBe(true);
      t.expect(checked.includes(2), {
        en: "Whether n2 was checked after the Error on n1",
        zh: "n1 返回 Error 之后，是否还检查了 n2",
      }).toBe(false);
    },
  );
}
