import { expect, it } from "vitest";
import { Player } from "@/cluster/session/player";
import type { Mission } from "@/lib/contract/mission";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "../cluster/built";
import type { Finding } from "../checks/finding";
import { proveMission } from "./prove";
import { asInExam, evidenceFindings, falseEvidenceFindings } from "./prove-diagnosis";
import { variantWith } from "./seeds";
import { playable } from "./testing";

const options = { kit: readClusterBundle(), drain };
const { mission, answer } = await playable("connection-refused");

const withEvidence = (evidence: string): Mission => ({
  ...mission,
  possibleCauses: mission.possibleCauses!.map((one) => (one.evidence ? { ...one, evidence } : one)),
});

const problemsIn = (findings: readonly Finding[]): string[] =>
  findings.flatMap(({ problem }) => problem ?? []);

it("refuses evidence that the solution does not print", async () => {
  const changed = withEvidence("never printed");
  expect(problemsIn(await proveMission(options, { mission: changed, answer }, "quick"))).toEqual([
    expect.stringContaining("no line from the cluster matches"),
  ]);
});

it("accepts a pattern for YAML if the solution prints that field with `describe`", async () => {
  const possibleCauses = [
    { ...mission.possibleCauses![0]!, id: "port-name", evidence: "^targetPort: [a-z]+$" },
  ];
  const variant = variantWith({ ...mission, possibleCauses }, ["port-name"]);
  const player = await Player.start(options, asInExam(variant));
  await player.type("kubectl describe service");
  expect(evidenceFindings(player).map(({ problem }) => problem)).toEqual([undefined]);
});

it("advises about evidence that counts in `describe` but not in JSON", async () => {
  const possibleCauses = mission.possibleCauses!.map(({ id, label }) => ({
    id,
    label,
    ...(id === "selector" && { evidence: "^Endpoints:\\s+<none>" }),
    ...(id === "port-name" && { evidence: "never printed" }),
  }));
  const changed = { ...mission, possibleCauses };
  const variant = variantWith(changed, ["selector"]);
  const findings = await falseEvidenceFindings(options, { mission: changed, answer }, variant);
  expect(findings.flatMap(({ suggestion }) => suggestion ?? [])).toEqual([
    expect.stringContaining("no line of `kubectl get service -o json` counts"),
  ]);
});

it("refuses evidence that another cause's cluster prints too", async () => {
  const changed = withEvidence("^Endpoints:");
  const variant = variantWith(changed, ["selector"]);
  expect(
    problemsIn(await falseEvidenceFindings(options, { mission: changed, answer }, variant)),
  ).toEqual([expect.stringContaining('"port-number" matches this line: Endpoints:')]);
});
