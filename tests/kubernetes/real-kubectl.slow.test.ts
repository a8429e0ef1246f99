/** Our cluster gives real kubectl the answers that were recorded from Kubernetes. */
// @isolated: a process that other tests have made large is slow to start kubectl.
import { afterAll, beforeAll, describe, it } from "vitest";
import { check } from "./check";
import { withRealKubectl } from "./simulated-cluster";
import { readAreas, type Area, type Case, type Step } from "./suite";
import { kubectlSkipReason } from "@/scripts/shared/control-plane/version";

/** These areas ask the same few questions about many situations of a controller or the scheduler. */
const repetitiveAreas = ["gpus", "jobs", "node-health", "ownership", "statefulsets"];

/** Returns the verb, kinds, flags and output format of a step, without names and values. */
function describeForm(step: Step, { files }: Case): string {
  if ("request" in step) return `${step.request.split(" ")[0]} ${JSON.stringify(step.headers)}`;

  const [verb, target, file = ""] = step.kubectl.split(" ");
  const kinds = target === "-f" ? files[file]?.match(/(?<=kind: )\w+/g) : [target];
  const flags = step.kubectl.match(/(?<= )(-o \w+|--(cascade|type)=\w+|--?[a-z-]+)/g);
  return [verb, ...new Set(kinds?.toSorted()), ...(flags ?? [])].join(" ");
}

/** The page's kubectl plays those situations, so this one plays only the cases with a new form of step. */
function chooseCases({ name, cases }: Area): readonly Case[] {
  if (!repetitiveAreas.includes(name)) return cases;

  const seen = new Set<string>();
  return cases.filter((one) => {
    const before = seen.size;
    for (const step of one.steps) seen.add(describeForm(step, one));
    return seen.size > before || [one, ...one.steps].some((each) => "notInPage" in each);
  });
}

describe.skipIf(kubectlSkipReason)(
  `real kubectl${kubectlSkipReason ? `: skipped, ${kubectlSkipReason}` : ""}`,
  () => {
    for (const area of readAreas()) {
      describe(area.name, () => {
        let player: Awaited<ReturnType<typeof withRealKubectl>>;
        beforeAll(async () => {
          player = await withRealKubectl();
        });
        afterAll(() => player?.stop());

        for (const one of chooseCases(area)) it(one.name, () => check(player, one));
      });
    }
  },
);
