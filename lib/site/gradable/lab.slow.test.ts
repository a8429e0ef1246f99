import { afterAll, expect, it } from "vitest";
import { outcomeOf } from "@/lib/classes/scoring/outcome";
import { createGraderPool } from "@/lib/grader/server/pool";
import { findLab, readSolution } from "../labs";
import { gradableLab } from "./lab";

const pool = createGraderPool({ size: 1 });
afterAll(() => pool.close());

it("passes a stage although a later one ends the run", async () => {
  const lab = (await findLab("reconcile-loop"))!;
  const solution = await readSolution(lab);
  const looping = solution["controller.ts"]!.replace(/function sync\(.*\{$/m, "$&\n  for (;;);");
  const files = { ...solution, "controller.ts": looping };
  const report = await gradableLab(lab).grade(pool, { files, seed: 1 });
  expect(report).toMatchObject({ verdict: "failed", stop: { code: "too-slow" } });
  expect(outcomeOf(report).stages).toEqual(["missing"]);
});
