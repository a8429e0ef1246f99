import type { NodeInfo, PluginStatus } from "@reconcile/api";
import { sequences, type SequencePlan } from "@/labs/world/testing/sequences";
import { IncrementalNodeInfo } from "../../framework/node_info";
import { newStatus } from "../../starter/status";
import type { Context } from "../student";

const rules = {
  parts: {
    en: "The message has one part for each reason, with the number of nodes that have it. Nodes that are not in nodeToStatus count under absentNodesStatus. The parts are sorted as strings.",
    zh: "每个原因在消息里占一项，带上具有该原因的节点数。不在 nodeToStatus 里的节点按 absentNodesStatus 计。各项按字符串排序。",
  },
  texts: {
    en: "A preFilterMsg replaces the parts and is followed by a period. A postFilterMsg is appended unchanged after a space.",
    zh: "preFilterMsg 取代所有各项，后面加一个句点。postFilterMsg 原样追加在一个空格之后。",
  },
  enough: {
    en: "Below 100 nodes or from 100%, all nodes are needed. Otherwise it is the percentage, rounded down, but at least 100. The default percentage is 50, minus 1 for every full 125 nodes, but at least 5.",
    zh: "节点少于 100 个或百分比达到 100 时，需要全部节点。否则按百分比向下取整，但至少 100 个。默认百分比是 50，每满 125 个节点减 1，最低为 5。",
  },
  starts: {
    en: "A search starts after the last node that the previous search checked, and wraps around.",
    zh: "每次查找都从上次检查的最后一个节点之后开始，到末尾后绕回开头。",
  },
  checks: {
    en: "A search checks nodes in order, each once, until enough have passed or none is left.",
    zh: "查找按顺序检查节点，每个只查一次，直到通过的节点足够多，或者全部查完。",
  },
  outcome: {
    en: "feasible has the nodes that passed, and nodeToStatus has the status of every other node that was checked.",
    zh: "feasible 里是通过的节点，nodeToStatus 里是其余已检查节点的状态。",
  },
  highest: {
    en: "selectHost returns a node with the highest total.",
    zh: "selectHost 返回总分最高的节点。",
  },
  ties: { en: "Tied nodes are equally likely to be chosen.", zh: "并列的节点被选中的概率相同。" },
};

/** These sort in the same order with `<` and with `localeCompare`. */
const reasons = [
  "disk is full",
  "insufficient gpu",
  "insufficient gpu2",
  "no room, 2 left",
  "10 are too many",
];

/** Stage 10: each step rejects some nodes for the same reasons. */
export function messageSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, (run) => {
    const someStatus = () =>
      newStatus(
        run.pick("Unschedulable", "UnschedulableAndUnresolvable", "Pending"),
        ...new Set(run.list(1, 3, () => run.random.pick(reasons))),
      );
    const nodeToStatus = new Map<string, PluginStatus>();
    const absent = run.pick(0, 1, 10, 1_000);
    const absentNodesStatus = run.chance(0.6) ? someStatus() : undefined;
    const preFilterMsg = run.chance(0.2) ? run.pick('claim "$&" is lost', "try later.") : "";
    const postFilterMsg = run.pick("", "", "preemption: no victims", "$& 0/2 nodes, b, a. ");

    const counts = new Map<string, number>();
    const count = ({ reasons: own }: PluginStatus, nodes: number) =>
      own.forEach((reason) => counts.set(reason, (counts.get(reason) ?? 0) + nodes));
    while (run.next()) {
      const status = someStatus();
      const nodes = run.pick(1, 1, 2, 9, 10);
      run.note({
        en: `${nodes} × \`${JSON.stringify(status.reasons)}\` in nodeToStatus`,
        zh: `nodeToStatus 里有 ${nodes} 个 \`${JSON.stringify(status.reasons)}\``,
      });
      for (let i = 0; i < nodes; i++) nodeToStatus.set(`n${nodeToStatus.size}`, status);
      count(status, nodes);
    }
    if (absentNodesStatus && absent > 0) count(absentNodesStatus, absent);

    // The instructions give no message for a diagnosis without reasons.
    if (counts.size === 0) return;
    const total = nodeToStatus.size + absent;
    const parts = [...counts]
      .map(([reason, nodes]) => `${nodes} ${reason}`)
      .sort()
      .join(", ");
    const start = `0/${total} nodes are available: ${preFilterMsg || parts}.`;

    const actual = t.student.fit_error.fitErrorMessage(total, {
      nodeToStatus,
      absentNodesStatus,
      preFilterMsg,
      postFilterMsg,
      unschedulablePlugins: new Set(),
      pendingPlugins: new Set(),
    });
    run.check(
      preFilterMsg || String(actual).startsWith(start) ? rules.texts : rules.parts,
      [
        "fitErrorMessage",
        total,
        { absentNodesStatus: absentNodesStatus?.reasons, preFilterMsg, postFilterMsg },
      ],
      actual,
      postFilterMsg ? `${start} ${postFilterMsg}` : start,
    );
  });
}

function enoughOf(percentage: number, nodes: number): number {
  const share = percentage || Math.max(5, 50 - Math.floor(nodes / 125));
  return Math.min(nodes, Math.max(100, Math.floor((share * nodes) / 100)));
}

/** Stage 14: a series of searches, in a list of nodes that grows and shrinks at its end. */
export function searchSequences(t: Context, plan: SequencePlan): Promise<void> {
  const all: NodeInfo[] = Array.from(
    { length: 230 },
    (_, i) => new IncrementalNodeInfo({ metadata: { name: `n${i}` } }),
  );
  const positions = new Map(all.map((info, i) => [info, i]));

  return sequences(t, plan, (run) => {
    const { NodeSearch, numFeasibleNodesToFind } = t.student.feasible_nodes;
    const percentage = run.pick(0, 0, 1, 57, 99, 100);
    run.note(`new NodeSearch(${percentage})`);
    const search = new NodeSearch(percentage);

    /** Where the next search starts, if its list has the same last checked node and the one after it. */
    let next = { index: 0, size: 0, hasWrapped: false };
    let size = 0;

    while (run.next()) {
      for (let i = 0; i < 3; i++) {
        const share = run.pick(0, 0, 0, 1, 4, 7, 29, 57, 99, 101);
        const nodes = Math.max(
          0,
          run.pick(100, 125, 200, 700, 1_000, 5_625, 5_750, 20_000) + run.pick(-100, -1, 0, 1, 63),
        );
        run.check(
          rules.enough,
          ["numFeasibleNodesToFind", share, nodes],
          numFeasibleNodesToFind(share, nodes),
          enoughOf(share, nodes),
        );
      }

      if (size === 0 || run.chance(0.45)) size = run.pick(0, 7, 99, 101, 130, 130, 230, 230);
      const every = run.pick(1_000, 1_000, 9, 2);
      const rejection = newStatus(
        run.pick("Unschedulable", "UnschedulableAndUnresolvable", "Pending"),
        "no",
      );
      const success = run.pick(undefined, newStatus("Success"));
      run.note({
        en: `Search ${size} nodes, with ${rejection.code} where the index % ${every} is 1`,
        zh: `在 ${size} 个节点中查找，下标 % ${every} 为 1 的节点返回 ${rejection.code}`,
      });

      const checked: number[] = [];
      const { feasible, nodeToStatus } = search.findNodesThatPassFilters(
        all.slice(0, size),
        (info) => {
          const index = positions.get(info) ?? -1;
          checked.push(index);
          return index % every === 1 ? rejection : success;
        },
      );

      const isKnown = size > 0 && (size === next.size || (!next.hasWrapped && next.index < size));
      const start = isKnown ? next.index : (checked[0] ?? 0);
      if (size > 0) {
        run.check(
          rules.starts,
          { en: "the index of the first node checked", zh: "第一个被检查的节点的下标" },
          checked[0],
          start,
        );
      }

      const expected: number[] = [];
      const passed: string[] = [];
      const rejected: string[] = [];
      for (
        const enough = enoughOf(percentage, size);
        expected.length < size && passed.length < enough;
      ) {
        const index = (start + expected.length) % size;
        expected.push(index);
        (index % every === 1 ? rejected : passed).push(all[index]?.name ?? "");
      }
      if (checked.join() !== expected.join()) {
        run.fail(
          rules.checks,
          { en: "the indexes of the nodes checked", zh: "被检查的节点的下标" },
          { expected: rangesOf(expected), actual: rangesOf(checked) },
        );
      }

      const found = new Set(feasible.map(({ name }) => name));
      const wrong = [
        ...passed.filter((name) => !found.has(name)),
        ...rejected.filter((name) => nodeToStatus.get(name)?.code !== rejection.code),
      ];
      run.check(
        rules.outcome,
        "findNodesThatPassFilters()",
        { feasible: feasible.length, nodeToStatus: nodeToStatus.size, wrong },
        { feasible: passed.length, nodeToStatus: rejected.length, wrong: [] },
      );

      const index = (start + expected.length) % Math.max(1, size);
      next = { index, size, hasWrapped: index === 0 };
    }
  });
}

/** Such as `100 to 129, 0 to 69`. */
function rangesOf(indexes: readonly number[]): string {
  const firsts = indexes.filter((index, i) => indexes[i - 1] !== index - 1);
  const lasts = indexes.filter((index, i) => indexes[i + 1] !== index + 1);
  return firsts.map((first, i) => `${first} to ${lasts[i]}`).join(", ");
}

/** Stage 9: ties of several sizes, between lower totals that are tied too. */
export function hostSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, (run) => {
    const { random } = t.sim();
    for (const [ties, calls] of [
      [2, 200],
      [3, 450],
      [12, 180],
    ] as const) {
      const best = run.pick(1, 10, 2 ** 32);
      const totals = Array<number>(ties).fill(best);
      for (let i = 0; i < 3; i++)
        totals.splice(run.pick(0, 1, totals.length), 0, run.pick(0, best - 1));
      const scores = totals.map((totalScore, i) => ({ name: String(i), totalScore }));
      const counts = totals.map(() => 0);
      for (let i = 0; i < calls; i++) {
        const chosen = Number(t.student.select_host.selectHost([...scores], random));
        if (totals[chosen] !== best) {
          run.fail(rules.highest, ["selectHost", totals], {
            expected: best,
            actual: totals[chosen],
          });
        }
        counts[chosen]!++;
      }
      // A fair choice stays within five standard deviations, and chooses every node at least once.
      const mean = calls / ties;
      const allowed = Math.min(mean - 1, 5 * Math.sqrt(mean * (1 - 1 / ties)));
      const tied = counts.filter((_, i) => totals[i] === best);
      if (
        tied.some(
          (count) =>
            count < mean - allowed || count > mean + Math.max(allowed, 6 * Math.sqrt(mean)),
        )
      ) {
        run.fail(
          rules.ties,
          {
            en: `how often each best node of [${totals.join(", ")}] was chosen in ${calls} calls`,
            zh: `总分为 [${totals.join(", ")}] 时，${calls} 次调用中各个最高分节点被选中的次数`,
          },
          { expected: `≈ ${mean}`, actual: tied },
        );
      }
    }
  });
}
