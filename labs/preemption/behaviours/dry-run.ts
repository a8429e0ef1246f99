import { nameOf } from "../picture";
import { budget, node, pod } from "./manifests";
import { Scene } from "./scene";
import type { Builder } from "./student";

const vip = pod("vip", { priority: 100, cpu: "2" });
const names = ["a", "b", "c", "d", "e"];

export function dryRunTests(lab: Builder): void {
  lab.test(
    "choice.enough",
    {
      en: "In a large cluster, the dry run needs only a limited number of candidates",
      zh: "大集群里，有一部分候选就够了",
    },
    (t) => {
      const enough = (
        nodes: number,
        minCandidateNodesPercentage = 10,
        minCandidateNodesAbsolute = 100,
      ) =>
        `${nodes}: ${t.student.dry_run.calculateNumCandidates(nodes, { minCandidateNodesPercentage, minCandidateNodesAbsolute })}`;
      t.expect(
        [7, 100, 500, 1999, 5000].map((nodes) => enough(nodes)),
        {
          en: "By default, calculateNumCandidates should return 10% of the nodes, but at least 100, and no more than the number of nodes. Results by cluster size",
          zh: "默认配置下，calculateNumCandidates 应返回节点数的 10%，至少 100 个，但不超过节点总数。各集群规模下的结果",
        },
      ).toEqual(["7: 7", "100: 100", "500: 100", "1999: 199", "5000: 500"]);
      t.expect(enough(50, 50, 2), {
        en: "With 50 nodes, a percentage of 50 and a minimum of 2, the result should be 25",
        zh: "有 50 个节点，比例为 50%，至少 2 个，结果应为 25",
      }).toBe("50: 25");
      t.expect(enough(100, 29, 1), {
        en: "29% of 100 nodes should be 29. Multiply before you divide: in floating point, 29 / 100 * 100 is 28.999…",
        zh: "100 个节点的 29% 应为 29。请先乘后除：浮点运算里 29 / 100 * 100 得 28.999…",
      }).toBe("100: 29");
    },
  );

  lab.test("choice.copies", { en: "A dry run changes nothing", zh: "试运行什么也不改变" }, (t) => {
    const scene = new Scene(
      t,
      [node("a"), node("b")],
      [pod("p1", { on: "a", cpu: "3" }), pod("p2", { on: "b", cpu: "3" })],
    );
    const first = scene.dryRun(vip);
    t.expect(
      names.slice(0, 2).map(
        (name) =>
          `${name}: ${scene
            .info(name)
            .pods.map((info) => nameOf(info.pod))
            .join(", ")}`,
      ),
      {
        en: "The dry run should leave the pods in the scheduler's snapshot unchanged",
        zh: "试运行不应改变调度器快照里各节点的 Pod",
      },
    ).toEqual(["a: p1", "b: p2"]);
    t.expect(first, {
      en: "Both nodes should be candidates",
      zh: "两个节点都应成为候选",
    }).toEqual({
      candidates: ["a: p1", "b: p2"],
      others: {},
    });
  });

  lab.test(
    "choice.budgets-anew",
    {
      en: "Each node starts with the full budgets",
      zh: "每个节点都从预算的初始值开始计算",
    },
    (t) => {
      const web = budget("web", 1);
      const scene = new Scene(
        t,
        [node("a"), node("b")],
        [
          pod("p1", { on: "a", cpu: "3", app: "web" }),
          pod("p2", { on: "b", cpu: "3", app: "web" }),
        ],
        { pdbs: [web] },
      );
      const result = scene.dryRun(vip);
      t.expect(web.status?.disruptionsAllowed, {
        en: "The dry run should not change the budget's status.disruptionsAllowed, because the object belongs to the informer",
        zh: "预算对象属于 Informer，试运行不应修改它的 status.disruptionsAllowed",
      }).toBe(1);
      t.expect(result, {
        en: 'The budget allows one disruption, and nodes "a" and "b" each have one victim that it covers. Neither should have a violation, because each node is counted separately',
        zh: "预算允许 1 次中断，节点 a 和 b 上各有一个它覆盖的牺牲者。各节点应分别计数，所以都不违反预算",
      }).toEqual({ candidates: ["a: p1", "b: p2"], others: {} });
    },
  );

  lab.test(
    "choice.reasons",
    {
      en: "A node that is not a candidate has a status that says why",
      zh: "不能成为候选的节点要说明原因",
    },
    (t) => {
      const scene = new Scene(
        t,
        [node("a"), node("b"), node("c")],
        [
          pod("p1", { on: "a", cpu: "3" }),
          pod("king", { on: "b", priority: 500, cpu: "3" }),
          pod("queen", { on: "c", priority: 500, cpu: "3" }),
          pod("p2", { on: "c" }),
        ],
      );
      t.expect(scene.dryRun(vip), {
        en: 'Node "a" is a candidate. Node "b" has no lower-priority pods, and the lower-priority pod on "c" is too small, so both should have a status that says why',
        zh: "节点 a 是候选。b 上没有优先级更低的 Pod，c 上的又太小，两者都应有说明原因的状态",
      }).toEqual({
        candidates: ["a: p1"],
        others: {
          b: "UnschedulableAndUnresolvable: No preemption victims found for incoming pod",
          c: "Unschedulable: Insufficient cpu",
        },
      });
    },
  );

  lab.test(
    "choice.state",
    {
      en: "For each node, the dry run starts with a fresh copy of the state",
      zh: "每个节点都从周期最初的状态开始",
    },
    (t) => {
      const away = {
        affinity: {
          podAntiAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: [
              {
                topologyKey: "topology.kubernetes.io/zone",
                labelSelector: { matchLabels: { app: "noisy" } },
              },
            ],
          },
        },
      };
      const pods = [
        pod("noisy-a", { on: "a", app: "noisy", priority: 1 }),
        pod("noisy-b", { on: "b", app: "noisy", priority: 1 }),
      ];
      const scene = new Scene(
        t,
        [node("a", "4", { zone: "one" }), node("b", "4", { zone: "one" })],
        pods,
      );
      t.expect(scene.dryRun(pod("vip", { priority: 100, spec: away })), {
        en: 'The pod must not share a zone with a "noisy" pod, and both nodes in the zone have one. Neither node should be a candidate. A pod removed while trying node "a" must be back when "b" is tried',
        zh: "Pod 不能与 noisy 同区，而区里的两个节点上各有一个，所以两者都不应成为候选。在 a 上试运行时移走的 Pod，尝试 b 时必须还在",
      }).toEqual({
        candidates: [],
        others: {
          a: "Unschedulable: node(s) didn't match pod anti-affinity rules",
          b: "Unschedulable: node(s) didn't match pod anti-affinity rules",
        },
      });
    },
  );

  lab.test(
    "choice.offset",
    {
      en: "The dry run starts at the offset, wraps around, and stops when it has enough candidates",
      zh: "试运行从 offset 开始，到末尾再回到开头，找够就停",
    },
    (t) => {
      const scene = new Scene(
        t,
        names.map((name) => node(name)),
        names.map((name) => pod(`on-${name}`, { on: name, cpu: "3" })),
      );
      t.expect(scene.dryRun(vip, { offset: 3, enough: 3 }), {
        en: 'Nodes "a" to "e" could all be candidates. With an offset of 3 and 3 candidates needed, the result should be "d", "e" and "a"',
        zh: "节点 a 到 e 都可以成为候选。offset 为 3，需要 3 个候选，结果应是 d、e、a",
      }).toEqual({ candidates: ["d: on-d", "e: on-e", "a: on-a"], others: {} });
    },
  );

  lab.test(
    "choice.budget-goes-on",
    {
      en: "The dry run does not stop before it has a candidate that violates no budget",
      zh: "候选全都违反预算时，继续找",
    },
    (t) => {
      const pods = names.map((name) =>
        pod(`on-${name}`, { on: name, cpu: "3", app: name === "d" ? "batch" : "web" }),
      );
      const scene = new Scene(
        t,
        names.map((name) => node(name)),
        pods,
        { pdbs: [budget("web", 0)] },
      );
      const { candidates } = scene.dryRun(vip, { enough: 2 });
      t.expect(
        { first: candidates[0], lookedAtE: candidates.some((text) => text.startsWith("e:")) },
        {
          en: 'Two candidates are enough, but those on nodes "a", "b" and "c" all violate a budget. The dry run should continue to "d", list it first, and not try "e"',
          zh: "2 个候选就够，但节点 a、b、c 都违反预算。试运行应继续找到 d，把它排在最前，并且不再尝试 e",
        },
      ).toEqual({ first: "d: on-d", lookedAtE: false });
      t.expect(candidates.slice(1, 3), {
        en: "The candidates that violate a budget should follow, in the order in which they were found",
        zh: "违反预算的候选应排在后面，保持找到的顺序",
      }).toEqual(["a: on-a (1 protected)", "b: on-b (1 protected)"]);
    },
  );

  lab.test(
    "choice.what-counts",
    {
      en: "Candidates that violate a budget count toward the number needed, but other nodes don't",
      zh: "违反预算的候选也计入数量，不是候选的节点则不计",
    },
    (t) => {
      const scene = new Scene(
        t,
        names.map((name) => node(name)),
        [
          pod("on-a", { on: "a", cpu: "3" }),
          pod("king", { on: "b", priority: 500, cpu: "3" }),
          pod("on-c", { on: "c", cpu: "3", app: "web" }),
          pod("on-d", { on: "d", cpu: "3" }),
          pod("queen", { on: "e", priority: 500, cpu: "3" }),
        ],
        { pdbs: [budget("web", 0)], quiet: true },
      );
      for (const [offset, enough, candidates, others] of [
        [0, 2, ["a: on-a", "c: on-c (1 protected)"], ["b"]],
        [1, 5, ["d: on-d", "a: on-a", "c: on-c (1 protected)"], ["b", "e"]],
      ] as const) {
        const result = scene.dryRun(vip, { offset, enough });
        t.expect(
          { candidates: result.candidates, others: Object.keys(result.others).sort() },
          {
            en: `Nodes "a" and "d" are candidates, "c" is a candidate that violates a budget, and "b" and "e" have no lower-priority pods. The offset is ${offset}, and ${enough} candidates are enough. The candidates, and the other nodes tried`,
            zh: `a 和 d 是候选，c 是违反预算的候选，b 和 e 上没有优先级更低的 Pod。offset 为 ${offset}，${enough} 个候选就够。候选，以及 nodeToStatus 里的节点`,
          },
        ).toEqual({ candidates: [...candidates], others: [...others] });
      }
    },
  );
}
