import { deepEqual } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { Random } from "@/lib/sim";
import { describeFailure, type Step } from "@/labs/world/testing/sequence-message";
import { valuesOf, webApp, type Spec } from "../play/objects";
import { Scene, web } from "./scene";
import type { Context } from "./student";

const wrongOutcome = {
  en: "The last apply has the wrong outcome.",
  zh: "最后一次 apply 的结果不对。",
};
const wrongValues = {
  en: "The fields have the wrong values after the last apply.",
  zh: "最后一次 apply 之后，字段的值不对。",
};

function randomSpec(random: Random): Spec {
  const has = () => random.next() < 0.5;
  const limits = {
    ...(has() && { cpu: random.pick(["1", "2"]) }),
    ...(has() && { memory: random.pick(["1Gi", "2Gi"]) }),
  };
  return {
    ...(has() && { replicas: random.int(1, 3) }),
    ...(has() && { image: random.pick(["web:1", "web:2"]) }),
    ...(Object.keys(limits).length > 0 && { limits }),
  };
}

/** Three appliers and an autoscaler write at random. Each apply is judged by what the others had asked for. */
export function randomWrites(t: Context, seed: number, count: number): void {
  const { random } = t.sim({ seed });
  const scene = new Scene(t, seed);
  const steps: Step[] = [["apply", { manager: "ci", spec: {} }]];
  scene.apply("ci", {});
  const check = (rule: Text, actual: unknown, expected: unknown): void => {
    if (!deepEqual(actual, expected)) t.fail(describeFailure(rule, steps), { expected, actual });
  };
  const values = () => valuesOf(scene.store.get(web));
  /** The managers whose latest wish for each field still stands. */
  const wishes = new Map<string, string[]>();
  for (let step = 0; step < count; step++) {
    const before = values();
    if (random.next() < 0.2) {
      const replicas = random.int(1, 3);
      if (replicas !== scene.spec?.replicas) wishes.set(".spec.replicas", ["hpa"]);
      steps.push(["update", { manager: "hpa", spec: { replicas } }]);
      scene.edit("hpa", (spec) => (spec.replicas = replicas));
      continue;
    }
    const manager = random.pick(["ci", "ops", "mesh"]);
    const spec = randomSpec(random);
    const force = random.next() < 0.4;
    const asked = valuesOf({ spec });
    const others = (path: string) => (wishes.get(path) ?? []).filter((name) => name !== manager);
    const differs = (path: string) => asked.get(path) !== before.get(path);
    const isRefused = !force && [...asked.keys()].some((path) => differs(path) && others(path)[0]);
    steps.push(["apply", { manager, spec, force }]);
    const outcome = scene.attempt(manager, webApp(spec), force);
    check(
      wrongOutcome,
      outcome === "accepted" ? outcome : "refused",
      isRefused ? "refused" : "accepted",
    );
    if (isRefused) continue;

    const expected = new Map([...before, ...asked]);
    for (const path of before.keys()) {
      if (!asked.has(path) && deepEqual(wishes.get(path), [manager])) expected.delete(path);
      wishes.set(path, others(path));
    }
    for (const path of asked.keys())
      wishes.set(path, [...(differs(path) ? [] : others(path)), manager]);
    check(wrongValues, Object.fromEntries(values()), {
      ".spec.replicas": "1",
      ...Object.fromEntries(expected),
    });
  }
}
