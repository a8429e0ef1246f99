import { expect, it } from "vitest";
import { formatNumber } from "./number-key";

it.each([
  [4 / 3, 4 / 600, "1.33333 ± 0.00667"],
  [1000 / 3, 1, "333.33 ± 1"],
  [-2e-7 / 3, 1e-9, "-6.667e-8 ± 1e-9"],
  [1e7 / 3, 1e5 / 3, "3333333 ± 33333"],
  [1 / 3000, 1, "0.000333 ± 1"],
  [3.14159265, 0.1, "3.14159265 ± 0.1"],
  [4 / 3, 0, "1.33333333333"],
])("shows %d ± %d as %s", (value, tolerance, shown) => {
  expect(formatNumber(value, undefined, tolerance)).toBe(shown);
});
