import { afterAll, expect, it } from "vitest";
import { scoreDays } from "@/labs/gpus/day/score";
import { decide } from "@/labs/gpus/solution/policy";
import { outcomeOf } from "@/lib/classes/scoring/outcome";
import { scoreOf } from "@/lib/contract/open-problem";
import { createGraderPool } from "@/lib/grader/server/pool";
import { findLab, readSolution } from "../labs";
import { gradableLab } from "./lab";
import { unseenSeed } from "./unseen-seed";

const pool = createGraderPool({ size: 1 });
afterAll(() => pool.close());

const lab = (await findLab("gpus"))!;
const solution = { ...lab.starter, ...(await readSolution(lab)) };
const gradable = gradableLab(lab, "key");
const grade = (policy: string) =>
  gradable.grade(pool, { files: { ...solution, "policy.ts": policy }, seed: 1 });

it("scores on a seed that depends on the site's key and on every file, as V8 does", async () => {
  const report = await grade(solution["policy.ts"]!);
  const seed = unseenSeed("key", lab.id, solution);
  expect(report).toMatchObject({ verdict: "passed", seed: 1, openProblem: { seed } });
  expect(scoreOf(report)).toEqual(
    scoreDays(
      seed,
      () => decide,
      ({ en }) => expect.unreachable(en),
    ),
  );
  expect(report.openProblem?.fuel).toBeLessThan(lab.fuel.limit / 8);
  expect(unseenSeed("other key", lab.id, solution)).not.toBe(seed);
  expect(unseenSeed("key", lab.id, { ...solution, "gangs.ts": "" })).not.toBe(seed);
});

it("passes the lab without a second run if the problem was not attempted", async () => {
  const report = await grade(`// Later.\n${lab.starter["policy.ts"]}`);
  expect(report.verdict).toBe("passed");
  expect(report.openProblem).toBeUndefined();
  expect(outcomeOf(report).stages).toEqual(Object.keys(lab.stages));
});

it.each([
  ["does not compile", "export function decide( {", { stop: { code: "compile-error" } }],
  ["never finishes loading", "for (;;);", { stop: { code: "too-slow" } }],
  [
    "returns a score of its own",
    "export const decide = () => ({ own: { total: 100, parts: [] } });",
    { test: { status: "failed" } },
  ],
])("passes the lab with no score if the policy %s", async (_, policy, openProblem) => {
  const report = await grade(policy);
  expect(report).toMatchObject({ verdict: "passed", openProblem });
  expect(scoreOf(report)).toBeUndefined();
  expect(gradable.isCostly(report)).toBe(report.openProblem?.stop?.code === "too-slow");
});

it("keeps its own rules and baselines if the policy changes its copy of the given file", async () => {
  const starter = lab.starter["policy.ts"]!;
  const score = scoreOf(
    await grade(`import { PATIENCE, TEAMS } from "./day";
      Object.assign(PATIENCE, { inference: 1e9, training: 1e9 });
      Object.assign(TEAMS, { length: 1 });
      ${starter}`),
  );
  expect(score?.own.total).toBeLessThan(70);
  expect(score?.baselines[0]).toMatchObject(score!.own);
});
