import { expect, it } from "vitest";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { playBreakage, readBreakages } from "@/tests/helpers/breakages";

const kit = readClusterBundle();
const breakages = ["cluster/tools/why/breakages.yaml", "bench/why/breakages.yaml"].flatMap(
  readBreakages,
);

it.each(breakages.map((one) => [one.name, one] as const))("%s", async (_name, breakage) => {
  for (const answer of await playBreakage(kit, breakage)) {
    expect(answer, answer.setup + answer.output).toMatchObject({
      missing: [],
      forbidden: [],
      isComplete: !breakage.inconclusive,
    });
  }
});
