import { expect, test } from "vitest";
import { curlyQuotes, curlyQuotesAroundCode } from "./curly-quotes";

test.each([
  ["a queue's front", "a queue’s front"],
  ["\"ready\" and ('done')", "“ready” and (‘done’)"],
  ["the workers' keys", "the workers’ keys"],
  ["\"It's 'here',\" they said", "“It’s ‘here’,” they said"],
  ['先问 "谁是领导者？" 再投票。', "先问 “谁是领导者？” 再投票。"],
  ['他说："好。"然后"走了"', "他说：“好。”然后“走了”"],
])("%s is set as %s", (typed, set) => expect(curlyQuotes(typed)).toBe(set));

test("code between backticks keeps its quotes", () => {
  expect(curlyQuotesAroundCode('`Add("a")` isn\'t "new"')).toBe('`Add("a")` isn’t “new”');
});
