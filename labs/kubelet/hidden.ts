import { newQuantity, type Pod, type Random } from "@reconcile/api";
import { suite } from "@/lib/grader/harness/api";
import { decisionOf, manifest, sidecar, type SeenNode } from "./behaviours/forms";
import { statusesOf } from "./behaviours/phase";
import type { Context, Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";
import * as reference from "./solution";

/** The hidden tests: random pods, compared with the reference. Titles name behaviours, nothing computed. */
export default suite<Modules>((lab) => {
  lab.group(
    "init",
    { en: "Stage 4: init containers and sidecars", zh: "阶段 4：Init 容器与 sidecar" },
    () => {
      lab.test(
        "hidden.actions",
        {
          en: "computePodActions matches the reference solution for random pods",
          zh: "对随机生成的 Pod，computePodActions 与参考实现一致",
        },
        (t) =>
          compare(t, 4, (modules, random) => {
            const { pod, seen } = randomPod(random);
            return decisionOf(modules, pod, seen);
          }),
      );
    },
  );

  lab.group("phase", { en: "Stage 6: the pod's phase", zh: "阶段 6：Pod 的 phase" }, () => {
    lab.test(
      "hidden.phase",
      {
        en: "getPhase matches the reference solution for random container states",
        zh: "对随机的容器状态，getPhase 与参考实现一致",
      },
      (t) =>
        compare(t, 4, ({ phase }, random) => {
          const names = ["a", "b", "c"].slice(0, random.int(1, 4));
          const states = ["running", "waiting", "ended 0", "ended 1", "crashing 0", "crashing 1"];
          const statuses = names.map((name) => [name, random.pick(states)] as const);
          return phase.getPhase(
            manifest(names, { restartPolicy: random.pick(policies) }),
            statusesOf(Object.fromEntries(statuses)),
            { terminal: random.int(0, 4) === 0, initialized: true },
          );
        }),
    );
  });

  lab.group("eviction", { en: "Stage 15: eviction", zh: "阶段 15：驱逐" }, () => {
    lab.test(
      "hidden.rank",
      {
        en: "rankPods matches the reference solution for random pods",
        zh: "对随机生成的 Pod，rankPods 与参考实现一致",
      },
      (t) =>
        compare(t, 4, ({ eviction }, random) => {
          const pods = Array.from({ length: 6 }, (_, i) => ({
            pod: manifest(
              [{ name: "app", resources: { requests: { memory: String(random.int(0, 1e9)) } } }],
              { priority: random.int(0, 3) },
              { name: `pod-${i}` },
            ),
            usage: { memory: newQuantity(random.int(0, 1e9), "BinarySI") },
          }));
          return eviction.rankPods("memory.available", pods).map(({ pod }) => pod.metadata?.name);
        }),
    );
  });

  hiddenCases(lab);
});

const policies = ["Always", "OnFailure", "Never"] as const;

/** What the student's code and the reference answer to a few dozen questions, each with chance and objects of its own that are alike. */
async function compare(
  t: Context,
  seeds: number,
  ask: (modules: Modules, random: Random) => unknown,
): Promise<void> {
  await t.seeds(seeds, (seed) => {
    const [expected, actual] = [reference, t.student].map((modules) => {
      const { random } = t.sim({ seed });
      return Array.from({ length: 30 }, () => ask(modules, random));
    });
    t.expect(actual, {
      en: "Your results differ from the reference solution's",
      zh: "你的结果与参考实现不一致",
    }).toEqual(expected);
  });
}

/** A pod that has come some distance: its init containers in their order, then the others. */
function randomPod(random: Random): { pod: Pod; seen: SeenNode } {
  const init = ["i0", "i1", "i2"]
    .slice(0, random.int(0, 4))
    .map((name) =>
      random.int(0, 2) === 0 ? sidecar(name, { livenessProbe: {} }) : { name, image: "web:1" },
    );
  const names = ["app", "log"].slice(0, random.int(1, 3));
  const reached = random.int(0, init.length + 1);
  const containers: Record<string, string> = {};
  for (const { name, restartPolicy } of init.slice(0, reached))
    containers[name] = restartPolicy ? random.pick(["running", "exited 1"]) : "exited 0";
  const next = reached < init.length ? [init[reached]!.name] : names;
  for (const name of next) {
    const state = random.pick(["", "running", "exited 0", "exited 1"]);
    if (state !== "") containers[name] = state;
  }
  const running = Object.keys(containers).filter((name) => containers[name] === "running");
  return {
    pod: manifest(names, { initContainers: init, restartPolicy: random.pick(policies) }),
    seen: {
      sandboxes: ["ready 0"],
      containers,
      probes: Object.fromEntries(
        running.map((name) => [
          name,
          random.pick(["liveness success", "liveness success", "liveness failure"]),
        ]),
      ),
    },
  };
}
