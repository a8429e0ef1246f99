/** Our cluster and the page's kubectl give the answers that were recorded from Kubernetes. */
import { beforeAll, describe, expect, it } from "vitest";
import { check } from "./check";
import { includesGenerated, recordedVerdicts, verdictsOf } from "./generated/verdicts";
import type { Player } from "./player";
import { withPageKubectl } from "./simulated-cluster";
import { readAreas } from "./suite";

// Each area has its own cluster, so that its virtual minutes don't include the others' objects.
for (const { name, cases } of readAreas()) {
  describe(name, () => {
    let player: Player;
    beforeAll(async () => {
      player = await withPageKubectl();
    });

    for (const one of cases.filter(({ notInPage }) => !notInPage)) {
      const steps = one.steps.filter((step) => !("notInPage" in step));
      it(one.name, () => check(player, { ...one, steps }));
    }
  });
}

it.runIf(includesGenerated(readAreas()))(
  "accepts and refuses generated manifests as Kubernetes does",
  async () => {
    expect(await verdictsOf(await withPageKubectl())).toEqual(recordedVerdicts());
  },
);
