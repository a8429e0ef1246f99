/** Our cluster gives real kubectl the answers that were recorded from Kubernetes. */
// @isolated: a process that other tests have made large is slow to start kubectl.
import { afterAll, beforeAll, describe, it } from "vitest";
import { check } from "./check";
import { withRealKubectl } from "./simulated-cluster";
import { readAreas } from "./suite";
import { kubectlSkipReason } from "@/scripts/shared/control-plane/version";

describe.skipIf(kubectlSkipReason)(
  `real kubectl${kubectlSkipReason ? `: skipped, ${kubectlSkipReason}` : ""}`,
  () => {
    for (const { name, cases } of readAreas()) {
      describe(name, () => {
        let player: Awaited<ReturnType<typeof withRealKubectl>>;
        beforeAll(async () => {
          player = await withRealKubectl();
        });
        afterAll(() => player?.stop());

        for (const one of cases) it(one.name, () => check(player, one));
      });
    }
  },
);
