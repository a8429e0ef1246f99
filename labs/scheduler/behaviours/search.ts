import type { NodeInfo, PluginStatus } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { IncrementalNodeInfo } from "../framework/node_info";
import { newStatus } from "../starter/status";

import { thrownBy } from "./scene";
import type { Builder, Context } from "./student";

const many = (count: number): readonly NodeInfo[] =>
  Object.freeze(
    Array.from(
      { length: count },
      (_, i) => new IncrementalNodeInfo({ metadata: { name: `n${i}` } }),
    ),
  );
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
      const cases: [Text, ...[percentage: number, nodes: number, expected: number][]][] = [
        [
          {
            en: "With fewer than 100 nodes, all of them are needed",
            zh: "节点少于 100 个时，需要全部节点",
          },
          [0, 3, 3],
          [0, 99, 99],
          [30, 50, 50],
        ],
        [
          {
            en: "The default percentage is 50, minus 1 for every full 125 nodes",
            zh: "默认百分比是 50，每满 125 个节点减 1",
          },
          [0, 250, 120],
          [0, 400, 188],
          [0, 1000, 420],
          [0, 5000, 500],
          [0, 249, 122],
          [0, 251, 120],
        ],
        [
          { en: "The default percentage is at least 5", zh: "默认百分比最低为 5" },
          [0, 6000, 300],
          [0, 15_000, 750],
        ],
        [
          {
            en: "From 100 nodes on, the result is at least 100",
            zh: "节点达到 100 个时，结果至少为 100",
          },
          [0, 100, 100],
          [1, 5000, 100],
        ],
        [
          {
            en: "With a percentage of 100 or more, all nodes are needed",
            zh: "百分比达到 100 时，需要全部节点",
          },
          [100, 5000, 5000],
          [150, 5000, 5000],
        ],
        [
          {
            en: "An explicit percentage is used as it is. Multiply before you divide, and round down",
            zh: "明确给出的百分比应照原样使用。先乘后除，并向下取整",
          },
          [40, 6000, 2400],
          [33, 5001, 1650],
          [2, 10_000, 200],
          [29, 800, 232],
          [99, 1000, 990],
          [33, 1003, 330],
        ],
      ];

      for (const [rule, ...calls] of cases) {
        for (const [percentage, nodes, expected] of calls) {
          t.expect(numFeasibleNodesToFind(percentage, nodes), {
            en: `${rule.en}. Result of numFeasibleNodesToFind(${percentage}, ${nodes})`,
            zh: `${rule.zh}。numFeasibleNodesToFind(${percentage}, ${nodes}) 的结果`,
          }).toBe(expected);
        }
      }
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
          en: "The filter rejects only n2 of four nodes. A status of Success should count as passing, just like undefined",
          zh: "四个节点里只有 n2 被拒绝。状态 Success 与 undefined 一样，都应算通过",
        },
      ).toEqual({ feasible: ["n0", "n1", "n3"], refused: { n2: busy } });
      const finder = new t.student.feasible_nodes.NodeSearch();
      for (const code of ["UnschedulableAndUnresolvable", "Pending"] as const) {
        t.expect(
          search(finder, nodes, (i) => (i === 0 ? newStatus(code, "no") : undefined)).refused,
          {
            en: `The filter rejects n0 with ${code}, which should be recorded. The size of nodeToStatus`,
            zh: `n0 被拒绝，状态为 ${code}，应当记录下来。nodeToStatus 的大小`,
          },
        ).toBe(1);
      }
      const next = search(finder, nodes);
      t.expect(
        { feasible: next.feasible, refused: next.refused },
        {
          en: "All four nodes pass in a second search with the same NodeSearch. The result should contain nothing from the first search",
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
        en: "All 400 nodes are feasible. The search should stop after 47% of them",
        zh: "400 个节点全部可行，找到 47% 就应停止",
      }).toEqual({ looked: "n0 to n187, 188 nodes", feasible: 188, refused: 0 });
      t.expect(
        search(new t.student.feasible_nodes.NodeSearch(), nodes, (i) =>
          i < 300 ? busy : undefined,
        ),
        {
          en: "The first 300 of 400 nodes are rejected. The search should continue, because only nodes that pass count toward the limit",
          zh: "400 个节点中，前 300 个被拒绝。只有通过的节点才算数，所以应继续查找",
        },
      ).toEqual({ looked: "n0 to n399, 400 nodes", feasible: 100, refused: 300 });
      t.expect(search(new t.student.feasible_nodes.NodeSearch(30), nodes), {
        en: "All 400 nodes are feasible, and the NodeSearch was created with a percentage of 30. The search should stop after 120 nodes",
        zh: "400 个节点全部可行，创建 NodeSearch 时指定了 30%，找到 120 个就应停止",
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
          en: "There are 150 nodes, and 100 are enough. Each search should start where the last one ended, and wrap around. Nodes checked in three searches",
          zh: "共有 150 个节点，找到 100 个就够。每次查找应从上次结束的位置开始，到末尾再回到开头。三次查找分别检查的节点",
        },
      ).toEqual(["n0 to n99, 100 nodes", "n100 to n49, 100 nodes", "n50 to n149, 100 nodes"]);
      const other = new t.student.feasible_nodes.NodeSearch();
      search(other, nodes, (i) => (i < 30 ? busy : undefined));
      t.expect(search(other, nodes).looked, {
        en: "The last search rejected 30 nodes and found 100, so the next one should start at n130. Nodes checked",
        zh: "上一次查找拒绝了 30 个、找到 100 个，所以下一次应从 n130 开始。检查的节点",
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
          en: 'The third search should start at n80, reject n90, wrap around, and end at n30. "passed" shows which of n30, n31, n79, n80 and n90 are in feasible. "refused" lists the nodes in nodeToStatus',
          zh: "第三次查找应从 n80 开始，拒绝 n90，绕回开头后到 n30 结束。passed 是 n30、n31、n79、n80、n90 中进入 feasible 的节点，refused 是 nodeToStatus 里的节点",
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
        en: "A search of 150 nodes ended at n99. The next search has only three nodes, and should check them all. Nodes checked, sorted by name",
        zh: "上一次在 150 个节点中查找，停在 n99。这一次只有三个节点，应全部检查。检查过的节点（按名称排序）",
      }).toEqual(["n0", "n1", "n2"]);
      t.expect(
        { none: looked(0), afterwards: looked(3) },
        {
          en: "After a search with no nodes, a search with three nodes should still check all three. Note that x % 0 is NaN",
          zh: "在空列表上查找之后，再查找三个节点，仍应全部检查。注意 x % 0 等于 NaN",
        },
      ).toEqual({ none: [], afterwards: ["n0", "n1", "n2"] });
    },
  );

  lab.test(
    "choose.error",
    {
      en: "An Error status aborts the search instead of rejecting the node",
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
        en: `A filter returned an Error status with two reasons. The search should throw an error that contains both, but the result was: ${message}`,
        zh: `filter 返回了带两个原因的 Error 状态。查找应抛出包含这两个原因的异常，实际结果是：${message}`,
      }).toBe(true);
      t.expect(checked.includes(2), {
        en: "The search should stop at the Error on n1, but it went on to check n2",
        zh: "n1 返回 Error 之后应停止查找，却继续检查了 n2",
      }).toBe(false);
    },
  );
}
