import type { Random } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { suite } from "@/lib/grader/harness/api";
import { budget, outcomes } from "./behaviours/drain-scene";
import { now } from "./behaviours/scene";
import type { Context, Modules } from "./behaviours/student";
import { machine, nodeWith, replica, replicas, snapshotOf } from "./fixtures";
import { hiddenCases } from "./hidden-cases";
import * as reference from "./solution";
import { annotations } from "./starter/config";

/** Runs the reference and then the student's code on equal random inputs. Each gets its own objects. */
function compare(
  t: Context,
  count: number,
  run: (modules: Modules, random: Random) => unknown,
): void {
  const resultsOf = (modules: Modules) => {
    const { random } = t.sim();
    return Array.from({ length: count }, () => run(modules, random));
  };
  const expected = resultsOf(reference);
  t.expect(resultsOf(t.student), {
    en: "Your results differ from the reference solution's for random inputs",
    zh: "对随机的输入，你的结果与参考实现不一致",
  }).toEqual(expected);
}

const cores = (random: Random, length: number, most: number) =>
  Array.from({ length }, () => random.int(1, 2 * most) / 2);

export default suite<Modules>((lab) => {
  lab.group(
    "estimate",
    { en: "Stage 1: estimate the number of nodes", zh: "阶段 1：估算节点数" },
    () => {
      lab.test(
        "hidden.packing",
        { en: "Estimates for pods of random sizes", zh: "为大小随机的 Pod 估算节点数" },
        (t) =>
          compare(t, 4, ({ estimator }, random) => {
            const { nodeCount, pods } = estimator.estimate(
              snapshotOf(),
              replicas("web", cores(random, 8, 5)),
              machine(4),
              random.int(2, 6),
            );
            return [nodeCount, pods.length];
          }),
      );
    },
  );

  lab.group(
    "drain",
    { en: "Stage 4: pods that block scale-down", zh: "阶段 4：阻止缩容的 Pod" },
    () => {
      lab.test(
        "hidden.rule-order",
        {
          en: "When several drain rules apply, the first one wins",
          zh: "同时符合多条排空规则时，以第一条为准",
        },
        (t) =>
          compare(t, 40, (modules, random) => {
            const namespace = random.pick(["default", "kube-system"]);
            const pod = replica("app", 1, {
              owner: random.pick(["", "DaemonSet", "Job", "ReplicaSet", "StatefulSet"]),
              metadata: {
                namespace,
                creationTimestamp: timestamp(random.pick([0, now])),
                annotations: {
                  [annotations.safeToEvict]: random.pick([
                    "",
                    "",
                    "true",
                    "false",
                    "on-completion",
                  ]),
                },
              },
              spec: { volumes: random.pick([[], [{ name: "tmp", emptyDir: {} }]]) },
            });
            return outcomes(
              modules,
              [pod],
              random.pick([[], [budget(namespace, random.int(0, 1))]]),
            );
          }),
      );
    },
  );

  lab.group("down", { en: "Stage 5: unneeded nodes", zh: "阶段 5：多余的节点" }, () => {
    lab.test(
      "hidden.clusters",
      { en: "Unneeded nodes in random clusters", zh: "在随机的集群里找出多余的节点" },
      (t) =>
        compare(t, 5, ({ scale_down }, random) => {
          const names = ["a", "b", "c", "d", "e"];
          const nodes = names.map((name) =>
            nodeWith(name, replicas(name, cores(random, random.int(0, 2), 2))),
          );
          return Object.fromEntries(scale_down.findUnneeded(snapshotOf(...nodes), names, [], now));
        }),
    );
  });

  hiddenCases(lab);
});
