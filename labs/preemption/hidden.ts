import type { Affinity, Node, Pod, Random } from "@reconcile/api";
import { suite } from "@/lib/grader/harness/api";
import { hostKey, selects, zoneKey } from "@/labs/world/manifests";
import { lowestRandom } from "@/labs/world/testing/fakes";
import { budget, node, pod } from "./behaviours/manifests";
import { Scene } from "./behaviours/scene";
import type { Context, Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";
import * as reference from "./solution";

/** The hidden tests: random clusters, compared with the reference. Titles name behaviours, nothing computed. */
export default suite<Modules>((lab) => {
  lab.group("choice", { en: "Stage 3: choose the node", zh: "阶段 3：选择哪个节点" }, () => {
    lab.test(
      "hidden.victims",
      {
        en: "For random pods, the victims on every node match the reference solution",
        zh: "对随机生成的 Pod，每个节点上的牺牲者都与参考实现一致",
      },
      (t) =>
        t.seeds(3, (seed) =>
          compare(t, seed, async (scene, preemptors) => preemptors.map((one) => scene.dryRun(one))),
        ),
    );
  });

  lab.group("telling", { en: "Stage 5: remove the victims", zh: "阶段 5：移走牺牲者" }, () => {
    lab.test(
      "hidden.preempt",
      {
        en: "For random pods, the victims and the nomination match the reference solution",
        zh: "对随机生成的 Pod，牺牲者和提名节点都与参考实现一致",
      },
      (t) =>
        t.seeds(3, (seed) =>
          compare(t, seed, async (scene, preemptors) => {
            const results: unknown[] = [];
            for (const one of preemptors) {
              const { nominated, status, calls } = await scene.preempt(one);
              // A victim of an earlier preemptor may be deleted again, or skipped.
              const deletions = new Set(calls.filter((call) => call.startsWith("delete")));
              results.push([nominated, status, [...deletions].sort()]);
            }
            return results;
          }),
        ),
    );
  });

  hiddenCases(lab);
});

/** What the student's code and the reference make of the same cluster. The offset is always 0: when it is drawn is the student's business. */
async function compare(
  t: Context,
  seed: number,
  ask: (scene: Scene, preemptors: readonly Pod[]) => Promise<unknown>,
): Promise<void> {
  const answers: unknown[] = [];
  for (const student of [reference, t.student]) {
    const { random } = t.sim({ seed });
    const { nodes, pods, pdbs } = randomCluster(random);
    const preemptors = Array.from({ length: 4 }, (_, i) => randomPreemptor(random, i));
    const context: Context = { ...t, student, sim: (options) => t.sim({ ...options, seed }) };
    answers.push(
      await ask(new OffsetZero(context, nodes, pods, { pdbs, quiet: true }), preemptors),
    );
  }
  t.expect(answers[1], {
    en: "Your result differs from the reference solution's",
    zh: "你的结果与参考实现不一致",
  }).toEqual(answers[0]);
}

class OffsetZero extends Scene {
  override plugin() {
    return super.plugin(lowestRandom);
  }
}

const apps = ["web", "db", "batch"];

function randomCluster(random: Random) {
  const nodes: Node[] = Array.from({ length: 6 }, (_, i) =>
    node(`n${i}`, String(random.int(3, 6)), {
      zone: random.pick(["east", "west"]),
      cordoned: random.int(1, 8) === 1,
    }),
  );
  const pods = nodes.flatMap((on, n) =>
    Array.from({ length: random.int(2, 5) }, (_, i) => {
      const app = random.pick(apps);
      return pod(`p${n}${i}`, {
        on: on.metadata?.name ?? "",
        app,
        priority: random.int(-2, 6) * 10,
        cpu: `${random.int(5, 16)}00m`,
        // Two pods that are alike in everything could go in either order.
        start: n * 10 + i,
        ...(random.int(1, 6) === 1 ? { spec: { affinity: rule(random, "podAntiAffinity") } } : {}),
      });
    }),
  );
  return {
    nodes,
    pods,
    pdbs: apps.filter(() => random.int(0, 1) === 0).map((app) => budget(app, random.int(0, 2))),
  };
}

function randomPreemptor(random: Random, i: number): Pod {
  const app = random.pick(apps);
  return pod(`vip${i}`, {
    app,
    priority: random.int(0, 7) * 10 + 5,
    cpu: `${random.int(8, 40)}00m`,
    spec: {
      ...(random.int(1, 3) === 1
        ? { affinity: rule(random, random.pick(["podAffinity", "podAntiAffinity"])) }
        : {}),
      ...(random.int(1, 3) === 1
        ? {
            topologySpreadConstraints: [
              {
                maxSkew: random.int(1, 3),
                topologyKey: random.pick([zoneKey, hostKey]),
                whenUnsatisfiable: "DoNotSchedule" as const,
                ...selects(`app=${app}`),
              },
            ],
          }
        : {}),
    },
  });
}

function rule(random: Random, kind: "podAffinity" | "podAntiAffinity"): Affinity {
  return {
    [kind]: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey: random.pick([zoneKey, hostKey]), ...selects(`app=${random.pick(apps)}`) },
      ],
    },
  };
}
