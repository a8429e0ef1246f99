import { expect, it } from "vitest";
import { roundToHundredths } from "@/lib/classes/scoring/result";
import { percentText } from "./messages";

it("shows a total as the exports have it, without rounding it a second time", () => {
  expect(percentText(roundToHundredths((100 * 72) / 132))).toBe("54.55%");
  expect(percentText(roundToHundredths((100 * 170) / 189))).toBe("89.95%");
});

it("rounds an average that was not rounded before", () => {
  expect(percentText(200 / 3)).toBe("66.67%");
});
