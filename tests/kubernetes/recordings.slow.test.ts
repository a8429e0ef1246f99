/** The recorded answers are still those of a real control plane. */
// @isolated: a process that other tests have made large is slow to start kubectl.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { check } from "./check";
import { includesGenerated, recordedVerdicts, verdictsOf } from "./generated/verdicts";
import { startRealCluster } from "./real-cluster";
import { readAreas } from "./suite";
import { controlPlaneSkipReason as skipReason } from "@/scripts/shared/control-plane/version";

describe.skipIf(skipReason)(
  `a real control plane${skipReason ? `: skipped, ${skipReason}` : ""}`,
  () => {
    let player: Awaited<ReturnType<typeof startRealCluster>>;
    beforeAll(async () => {
      player = await startRealCluster();
    });
    afterAll(() => player?.stop());

    for (const { name, cases } of readAreas())
      for (const one of cases) it.concurrent(`${name}: ${one.name}`, () => check(player, one));

    it.runIf(includesGenerated(readAreas()))("generated manifests", async () => {
      expect(await verdictsOf(player)).toEqual(recordedVerdicts());
    });
  },
);
