import { expect, it } from "vitest";
import { prune } from "./solution/pruning";
import { validateValue } from "./solution/validation";

it("reports a value whose schema has an invalid pattern as a field error", () => {
  expect(validateValue("spec.tier", "gold", { type: "string", pattern: "(gold" })).toMatchObject([
    {
      type: "FieldValueInvalid",
      field: "spec.tier",
      detail: expect.stringContaining("pattern is invalid"),
    },
  ]);
});

it("keeps kind in an embedded resource, prunes it elsewhere, and reports it only below the top level", () => {
  const value = { kind: "Job", color: "red", template: { kind: "Pod" }, owner: { kind: "Team" } };
  const properties = { template: { "x-kubernetes-embedded-resource": true }, owner: {} };
  expect(prune(value, { properties })).toEqual(["color", "owner.kind"]);
  expect(value).toEqual({ template: { kind: "Pod" }, owner: {} });
});
