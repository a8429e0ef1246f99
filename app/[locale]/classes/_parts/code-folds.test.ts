import { expect, it } from "vitest";
import { foldLines } from "./code-folds";

it.each([
  [[], "1-50"],
  [[20], "(1-16) 17-23 (24-50)"],
  [[40, 20, 21], "(1-16) 17-24 (25-36) 37-43 (44-50)"],
  [[7, 17], "1-20 (21-50)"],
  [[60], "(1-46) 47-50"],
])("folds a file of 50 lines around the lines %j", (wanted, expected) => {
  const parts = foldLines(50, wanted).map(({ first, last, isFolded }) =>
    isFolded ? `(${first}-${last})` : `${first}-${last}`,
  );
  expect(parts.join(" ")).toBe(expected);
});
