import { expect, it } from "vitest";
import { en, zh } from "./class-forms";

it("says how many scores rise and fall, and leaves out a count of zero", () => {
  expect(en.scoreTrend(18, 2, 0)).toBe("If you confirm, 18 scores rise and 2 fall.");
  expect(en.scoreTrend(0, 1, 3)).toBe("If you confirm, 1 score falls and 3 change in another way.");
  expect(en.scoreTrend(0, 0, 1)).toBe("If you confirm, 1 score changes.");
  expect(zh.scoreTrend(18, 2, 0)).toBe("确认后，18 项成绩提高，2 项成绩降低。");
});
