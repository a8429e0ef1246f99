import { afterAll, beforeAll, expect, it } from "vitest";
import { buildFixture, type Built } from "@/lib/grader/__fixtures__/grading";
import { listFailures } from "./failures";
import { outcomeOf } from "./outcome";

let tiny: Built;
beforeAll(async () => {
  tiny = await buildFixture("tiny");
});
afterAll(() => tiny.remove());

/** Grades the reference with some of its text replaced. `next` is stage "now", and `later` is stage "late". */
async function outcomeWith(...edits: [from: string, to: string][]) {
  const source = edits.reduce(
    (text, [from, to]) => text.replace(from, to),
    tiny.solution["counter.ts"] ?? "",
  );
  const report = await tiny.grade({ "counter.ts": source });
  const [failure] = listFailures(report, tiny.manifest, { "counter.ts": source });
  return { stages: outcomeOf(report).stages, blocker: failure?.test, stop: report.stop?.code };
}

const secondStage = "await this.clock.sleep(ms);";
const unwritten: [string, string] = [secondStage, 'throw new Error("not written yet: later");'];

it("passes a stage while the next one is unwritten", async () => {
  expect(await outcomeWith(unwritten)).toEqual({ stages: ["now"] });
});

it("does not pass a stage that fails only its hidden test", async () => {
  expect(
    await outcomeWith(unwritten, ["return this.count;", "return Math.min(this.count, 2);"]),
  ).toEqual({
    stages: [],
    blocker: "hidden.third",
  });
});
