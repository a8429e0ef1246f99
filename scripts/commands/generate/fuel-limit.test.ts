import { expect, test } from "vitest";
import { withFuelLimit } from "./fuel-limit";

const lab = (limits: string): string =>
  `defineLab({\n  stages: {\n    limits: 5,\n  },\n  referenceFuel: 300,\n${limits}});\n`;

test.each([
  ["", "  limits: { fuel: 9000 },\n"],
  ["  limits: { fuel: 4_000 },\n", "  limits: { fuel: 9000 },\n"],
  ["  limits: { memoryMb: 32 },\n", "  limits: { fuel: 9000, memoryMb: 32 },\n"],
])("withFuelLimit turns %j into %j", (before, after) => {
  expect(withFuelLimit(lab(before), 9_000)).toBe(lab(after));
});
