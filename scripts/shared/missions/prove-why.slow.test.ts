import { expect, it } from "vitest";
import { hasBug } from "@/lib/contract/mission";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "../cluster/built";
import { loadMissions } from "./load";
import { checksFor, tryWhy } from "./prove-why";
import { coveringVariants, nameOf, variantWith } from "./seeds";

const missions = (await loadMissions(() => true)).flatMap((loaded) =>
  loaded.ok && loaded.value.mission.kind === "mission" && !hasBug(loaded.value.mission)
    ? { id: loaded.id, ...loaded.value }
    : [],
);

it("has a check of `why` for every variant without a bug in a component", () => {
  const unchecked = missions.flatMap(({ id, mission, answer }) =>
    coveringVariants(mission)
      .filter((variant) => checksFor(answer, variant).length === 0)
      .map((variant) => `${id}, ${nameOf(variant)}`),
  );
  expect(unchecked).toEqual([]);
});

it.each([
  ["import-never-completes", "sidecar", "containers[import]"],
  ["gateway-answers-404", "exact-path", "sandbox"],
  ["new-name-unreachable", "lost-rights", "Corefile"],
  ["database-stays-down", "pod-not-replaced", "podManagementPolicy"],
])("in %s (%s), `why` does not mention the innocent %s", async (id, cause, innocent) => {
  const { mission, answer } = missions.find((one) => one.id === id)!;
  const trial = await tryWhy(
    { kit: readClusterBundle(), drain },
    variantWith(mission, [cause]),
    answer,
  );
  expect(trial).toMatchObject({ problem: undefined });
  expect(trial?.check.inconclusive).toBeFalsy();
  expect(trial?.transcript).not.toContain(innocent);
});
