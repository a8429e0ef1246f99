import { nameOf } from "../picture";
import { budget, node, pod } from "./manifests";
import { Scene } from "./scene";
import type { Builder } from "./student";

const vip = pod("vip", { priority: 100, cpu: "2" });
const names = ["a", "b", "c", "d", "e"];

export function dryRunTests(lab: Builder): void {
  lab.test(
    "choice.enough",
    { en: "In a large cluster, not all candidates are needed", zh: "大集群里，有一部分候选就够了" },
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
          en: "How many candidates are enough for a number of nodes: 10%, but at least 100, and at most all nodes",
          zh: "不同节点数时，找到多少个候选就够。节点的 10%，至少 100 个，但不会超过节点数",
        },
      ).toEqual(["7: 7", "100: 100", "500: 100", "1999: 199", "5000: 500"]);
      t.expect(enough(50, 50, 2), {
        en: "The same with 50% and at least 2",
        zh: "配置为 50%，至少 2 个",
      }).toBe("50: 25");
      t.expect(enough(100, 29, 1), {
        en: "The same with 29% and at least 1. Multiply before you divide: in floating point 29 / 100 * 100 is 28.999…",
        zh: "配置为 29%，至少 1 个。要先乘后除：浮点数里 29 / 100 * 100 得 28.999…",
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
        en: "The pods on the nodes in the snapshot after the dry run",
        zh: "试运行之后，快照里各节点的 Pod",
      },
    ).toEqual(["a: p1", "b: p2"]);
    t.expect(first, {
      en: "The candidates, which must be both nodes",
      zh: "候选节点（两个都应当是）",
    }).toEqual({
      candidates: ["a: p1", "b: p2"],
      others: {},
    });
  });

  lab.test(
    "choice.budgets-anew",
    {
      en: "For each node, the budgets are counted from the start",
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
      t.expect(scene.dryRun(vip), {
        en: "The budget for web allows one disruption, and one web pod would have to go on a and on b. A pod counted for a must not count for b, and the budget object must not change, because it belongs to the informer. The violations on each node",
        zh: "web 的预算允许 1 次中断，在 a 和 b 上都只需移走一个 web。为 a 扣减的，不能影响 b，也不能写进预算对象，因为它属于 Informer 的缓存。每个节点上违反预算的次数",
      }).toEqual({ candidates: ["a: p1", "b: p2"], others: {} });
      t.expect(web.status?.disruptionsAllowed, {
        en: "status.disruptionsAllowed of the budget after that",
        zh: "之后预算的 status.disruptionsAllowed",
      }).toBe(1);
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
        en: "a is a candidate, b has no lower pods, and the lower pod on c is too small",
        zh: "a 可以抢占；b 上没有优先级更低的 Pod；c 上有，但太小",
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
        en: "vip must not be in a zone with a noisy pod, and both nodes in the zone have one. Removing only one of them is not enough. What was removed for a must be back when b is tried",
        zh: "vip 不能与 noisy 同区，而两个节点上各有一个：只移走一个节点上的不够。在 a 上试运行的结果，不能影响 b",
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
      en: "The dry run starts at the offset, goes round, and stops when it has enough candidates",
      zh: "试运行从 offset 开始，到末尾再回到开头，找够就停",
    },
    (t) => {
      const scene = new Scene(
        t,
        names.map((name) => node(name)),
        names.map((name) => pod(`on-${name}`, { on: name, cpu: "3" })),
      );
      t.expect(scene.dryRun(vip, { offset: 3, enough: 3 }), {
        en: "Five nodes, a to e, could all be candidates. The offset is 3, and 3 candidates are enough",
        zh: "a 到 e 五个节点都可以。offset 为 3，3 个候选就够",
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
          en: "2 candidates are enough, but a budget protects the victims on a, b and c. d is the first candidate without a violation. It must come first, and e must not be tried",
          zh: "2 个候选就够，但 a、b、c 上的牺牲者都受预算保护，d 上的第一个不受保护。要找到它，把它排在最前，并且不再检查 e",
        },
      ).toEqual({ first: "d: on-d", lookedAtE: false });
      t.expect(candidates.slice(1, 3), {
        en: "The next two candidates, which violate the budget, in the order in which they were found",
        zh: "接下来两个违反预算的候选，按找到的顺序",
      }).toEqual(["a: on-a (1 protected)", "b: on-b (1 protected)"]);
    },
  );

  lab.test(
    "choice.what-counts",
    {
      en: "Candidates count toward the number even if they violate a budget, but other nodes do not",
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
            en: `a and d are candidates, c is one that violates a budget, and b and e have no lower pods. The offset is ${offset}, and ${enough} candidates are enough. The candidates, and the nodes in nodeToStatus`,
            zh: `a 和 d 是候选，c 是违反预算的候选，b 和 e 上没有优先级更低的 Pod。offset 为 ${offset}，${enough} 个候选就够。候选，以及 nodeToStatus 里的节点`,
          },
        ).toEqual({ candidates: [...candidates], others: [...others] });
      }
    },
  );
}
