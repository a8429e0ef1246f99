import type { Pod } from "@reconcile/api";
import { ParsedPodInfo } from "@/labs/scheduler/framework/pod_info";
import { comparedCases } from "@/labs/world/testing/hidden-case";
import { budget, node, pod } from "./behaviours/manifests";
import { Scene } from "./behaviours/scene";
import type { Builder } from "./behaviours/student";
import { nameOf } from "./picture";
import * as reference from "./solution";

/** The visible rules of each stage, with other names and numbers. Random clusters cover the last stage. */
export function hiddenCases(lab: Builder): void {
  const compared = comparedCases(lab, reference);

  compared(
    "cost",
    {
      en: "Other pods are ranked, and counted against other budgets",
      zh: "其他 Pod 同样能正确排序，并计入其他预算",
    },
    ({ importance, budgets }) => {
      const pods = tenants();
      const { violating, nonViolating } = budgets.filterPodsWithPDBViolation(
        pods.map((one) => new ParsedPodInfo(one)),
        [budget("mail", 1, { disrupted: ["mail-a"] }), budget("cron", 0, { namespace: "lab" })],
      );
      return [
        pods.map((a) => pods.map((b) => importance.moreImportantPod(a, b))),
        [violating, nonViolating].map((infos) => infos.map((info) => nameOf(info.pod))),
      ];
    },
  );

  compared(
    "victims",
    {
      en: "selectVictimsOnNode finds the victims on another node",
      zh: "selectVictimsOnNode 能在另一个节点上选出牺牲者",
    },
    (student, t) => {
      const scene = new Scene({ ...t, student }, [node("k7", "6")], tenants(), {
        pdbs: [budget("mail", 1)],
        quiet: true,
      });
      return (
        [
          [80, "3"],
          [80, "6"],
          [45, "5"],
          [11, "2"],
        ] as const
      ).map(([priority, cpu]) => scene.victims(pod("urgent", { priority, cpu }), "k7"));
    },
  );

  compared(
    "choice",
    {
      en: "Other numbers of nodes and other candidates lead to the right choice",
      zh: "换用其他节点数和候选节点，选择同样正确",
    },
    ({ dry_run, pick_node }) => {
      // Each candidate loses to the next one by a later criterion than the one before it did.
      const candidates = (
        [
          [3, [[12, 4]]],
          [2, [[70, 4]]],
          [
            2,
            [
              [64, 4],
              [33, 4],
            ],
          ],
          [
            2,
            [
              [64, 4],
              [21, 4],
            ],
          ],
          [
            2,
            [
              [64, 17],
              [21, 2],
            ],
          ],
        ] as const
      ).map(([numPDBViolations, victims], i) => ({
        name: `k${i}`,
        victims: {
          numPDBViolations,
          pods: victims.map(([priority, start], n) => pod(`k${i}-${n}`, { priority, start })),
        },
      }));
      return [
        [13, 240, 1234].map((nodes) =>
          dry_run.calculateNumCandidates(nodes, {
            minCandidateNodesPercentage: 15,
            minCandidateNodesAbsolute: 40,
          }),
        ),
        candidates.map(
          (_, i) => pick_node.pickOneNodeForPreemption(candidates.slice(0, i + 1))?.name,
        ),
      ];
    },
  );

  compared(
    "plugin",
    {
      en: "The evaluator decides for other pods and nodes",
      zh: "换用其他 Pod 和节点，是否抢占的决定同样正确",
    },
    (student, t) => {
      const scene = new Scene(
        { ...t, student },
        [node("k7", "6"), node("k8", "3"), node("k9", "6", { cordoned: true })],
        [
          ...tenants(),
          pod("leaving", { on: "k8", priority: 66, cpu: "3", terminating: "preempted" }),
        ],
        { quiet: true },
      );
      const prepared: string[] = [];

      const evaluator = new student.evaluator.Evaluator(
        scene.framework,
        {
          prepareCandidate: ({ name, victims }) =>
            void prepared.push(name, ...victims.pods.map(nameOf)),
        },
        scene.sim.random,
        { minCandidateNodesPercentage: 20, minCandidateNodesAbsolute: 5 },
      );

      const decisions = [
        pod("urgent", { priority: 80, cpu: "3" }),
        pod("patient", { priority: 80, cpu: "3", nominated: "k8" }),
        pod("polite", { priority: 80, cpu: "3", spec: { preemptionPolicy: "Never" } }),
        pod("minor", { priority: 11, cpu: "3" }),
      ].map((preemptor) => {
        const { state, diagnosis } = scene.framework.findFeasible(preemptor);
        const { status, nominatingInfo } = evaluator.preempt(state, preemptor, diagnosis);
        return [
          status.code,
          status.code === "Success" ? [] : status.reasons,
          nominatingInfo?.nominatedNodeName,
        ];
      });
      return [decisions, prepared];
    },
  );
}

function tenants(): Pod[] {
  return [
    pod("mail-a", { on: "k7", app: "mail", priority: 40, start: 25 }),
    pod("cron", { on: "k7", app: "cron", priority: 12, start: 3, cpu: "2" }),
    pod("mail-b", { on: "k7", app: "mail", priority: 40, start: 7 }),
    pod("mail-c", { on: "k7", app: "mail", priority: 55, start: 44, cpu: "2" }),
  ];
}
