import type { Pod } from "@reconcile/api";
import { expect, it } from "vitest";
import { MapCycleState } from "@/labs/scheduler/framework/cycle_state";
import { noClient, noListers } from "@/labs/scheduler/framework/nothing";
import { Snapshot } from "@/labs/scheduler/framework/snapshot";
import { ManualClock } from "@/lib/sim/manual-clock";
import { WhatIfFramework } from "./framework/what_if";
import { preemptPod } from "./solution/preempt_pod";

const victim: Pod = { metadata: { name: "victim", uid: "victim" } };

function withWaitingVictim() {
  const framework = new WhatIfFramework({
    clock: new ManualClock(),
    lister: new Snapshot([], []),
    listers: noListers,
    client: noClient,
    profile: [
      {
        plugin: {
          name: "Quota",
          permit: () => ({ status: { code: "Wait", reasons: [] }, timeout: 60_000 }),
        },
      },
    ],
  });
  framework.runPermitPlugins(new MapCycleState(), victim, "a");
  return framework;
}

it("ends a victim's waiting with an Error, so that it backs off", async () => {
  const framework = withWaitingVictim();
  const answer = framework.waitOnPermit(victim);
  await preemptPod(framework, victim, {});
  expect(await answer).toEqual({
    code: "Error",
    plugin: "DefaultPreemption",
    reasons: ["preempted"],
  });
});

it("leaves a pod unschedulable that was rejected before", async () => {
  const framework = withWaitingVictim();
  framework.getWaitingPod("victim")?.reject("Quota", "over quota");
  await preemptPod(framework, victim, {});
  expect(await framework.waitOnPermit(victim)).toEqual({
    code: "Unschedulable",
    plugin: "Quota",
    reasons: ["over quota"],
  });
});
