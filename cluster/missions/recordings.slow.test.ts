/**
 * Each recording is a mission's solution, typed into a released version up to the moment it passed.
 * Those since 0.4.0 include the review of the fix, and some end with a diagnosis, as an exam's task
 * does. Releases 1.0.0 and 1.1.0 added no mission, so they have those that they changed most, and
 * 1.1.0 also those with failing probes or lookups. Those of 1.2.0 are the first with the second
 * version of the cluster's behavior, and 1.3.0 has the missions of the weekend's track. Those of
 * 1.4.0 are in Chinese, and first read the events and the nodes. Those of 1.5.0 include the
 * missions on deletion and finalizers, and those of 1.6.0 one on Services, one on controllers and
 * one on configuration. Those of 2.0.0 are on access control, scheduling and rollouts.
 * Never record these again.
 */
import { assert, describe, expect, it } from "vitest";
import { applyGradingRules, labOfBug, revisionName } from "@/lib/contract/mission";
import { getExamGradingRules } from "@/lib/contract/mission-diagnosis";
import { variantOf } from "@/lib/contract/mission-variant";
import type { Recording } from "@/lib/contract/recording";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { loadMissions } from "@/scripts/shared/missions/load";
import type { Replacements } from "@/cluster/live/linker/link";
import { moduleId } from "@/cluster/live/linker/module-id";
import { replay } from "@/cluster/session/recording";
import eighth from "./recordings/v1.3.json";
import eleventh from "./recordings/v1.6.json";
import fifth from "./recordings/v1.0.json";
import fourth from "./recordings/v0.4.json";
import ninth from "./recordings/v1.4.json";
import second from "./recordings/v0.2.json";
import seventh from "./recordings/v1.2.json";
import sixth from "./recordings/v1.1.json";
import tenth from "./recordings/v1.5.json";
import third from "./recordings/v0.3.json";
import twelfth from "./recordings/v2.0.json";

const kit = readClusterBundle();
const missions = await loadMissions(() => true);

/** A first revision of each faulty part, in which the reference's files replace the faulty ones. */
function fixes(bugs: readonly string[]): Replacements {
  const fixed = (bug: string) =>
    kit.bugs[bug]!.map((module) => ({
      ...module,
      code: kit.table[moduleId(labOfBug(bug), module.id)]!.code,
    }));
  return Object.fromEntries(bugs.map((bug) => [revisionName(labOfBug(bug), 1), fixed(bug)]));
}

describe.each([
  ["0.2.0", second],
  ["0.3.0", third],
  ["0.4.0", fourth],
  ["1.0.0", fifth],
  ["1.1.0", sixth],
  ["1.2.0", seventh],
  ["1.3.0", eighth],
  ["1.4.0", ninth],
  ["1.5.0", tenth],
  ["1.6.0", eleventh],
  ["2.0.0", twelfth],
])("a recording of release %s", (_version, recordings) => {
  it.each(Object.entries(recordings))("still verifies %s", async (id, json) => {
    const recording = json as Recording;
    const loaded = missions.find((one) => one.id === id);
    assert(loaded?.ok, `The mission "${id}" is missing, or has errors.`);
    const practice = loaded.value.mission;
    const hasDiagnosis = recording.inputs.some(({ type }) => type === "diagnose");
    const mission = hasDiagnosis
      ? applyGradingRules(practice, getExamGradingRules(practice))
      : practice;
    const own = fixes(variantOf(mission, recording.seed).bugs);
    const { attempt } = await replay(
      { kit, drain, mission, tracesMessages: false },
      recording,
      own,
    );
    expect(attempt?.grade.verdict).toBe("passed");
    expect(attempt?.evidence?.judge()).toBe(hasDiagnosis ? "shown" : undefined);
  });
});
