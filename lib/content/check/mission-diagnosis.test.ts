import { expect, it } from "vitest";
import { missionSchema } from "../schema/mission";
import { findDiagnosisProblems } from "./mission-diagnosis";

const a = { id: "a", label: "The selector is wrong", evidence: "app=old" };
const b = { id: "b", label: "The port is wrong", evidence: ["Port: 81", "port: 81"] };
const decoys = ["The pods are not ready", "The node is down"];

const problems = (fields: object): string[] =>
  findDiagnosisProblems(missionSchema.parse({ title: "Down", minutes: 5, ...fields })).map(
    ([path, message]) => `${path.join(".")}: ${message}`,
  );

it("accepts a mission with four choices, and one without a diagnosis", () => {
  expect(problems({ causes: [a, b], decoys })).toEqual([]);
  expect(problems({ causes: [{ id: "a" }, { id: "b" }] })).toEqual([]);
});

it.each([
  [{ causes: [a, b] }, "Add 2 more to `decoys`"],
  [{ causes: [a], decoys }, "more causes than a seed picks"],
  [{ causes: [a, b], decoys, causesAtOnce: 2 }, "more causes than a seed picks"],
  [{ causes: [a, { id: "b" }], decoys }, "causes.1: for a diagnosis, every cause needs"],
  [{ causes: [a, { ...b, evidence: "x|" }], decoys }, "causes.1.evidence: `evidence` must not"],
  [{ causes: [a, { ...b, sharedEvidence: ".*" }], decoys }, "`sharedEvidence` must not"],
  [{ causes: [a, { ...b, label: "Port ((port))" }], decoys }, "can't have parameters"],
  [{ causes: [a, b], decoys: [a.label, "Other"] }, "decoys.0: another cause or decoy"],
])("refuses %j", (fields, message) => {
  expect(problems(fields)).toEqual([expect.stringContaining(message)]);
});
