import type { LabManifest } from "@/lib/contract/lab";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { fuelLimit } from "@/lib/grader/publish/fuel-limit";
import type { GraderPool } from "@/lib/grader/server/pool";
import type { TrustedGrader } from "@/lib/grader/trusted/grader";
import { finding, newRule, type Finding } from "./finding";
import { mutated } from "./mutants";
import type { LabSources } from "./sources";

/** Seeds with which the reference must pass: the usual one, its neighbors, the largest, and others far apart. */
const seeds = [
  0, 1, 2, 3, 4, 5, 6, 7, 42, 100, 1_000, 4_711, 65_535, 1_000_003, 0x7fffffff, 0xffffffff,
];
/** Those that run in the sandbox, which also counts their cost. Every recorded grade uses seed 1. */
export const countedSeeds = [1, 0xffffffff];
const alternativeSeeds = [1, 2, 3, 4];

/**
 * Grades a lab to verify that the starter fails first at `startsAt`, the reference and the second solution pass,
 * and each mutant is caught by the test it names.
 * Most runs are made on V8, as in a student's browser. Any with an unexpected result is repeated in the sandbox, which decides.
 */
export async function gradeFindings(
  lab: LabSources,
  manifest: LabManifest,
  pool: GraderPool,
  quick: TrustedGrader,
): Promise<Finding[]> {
  const { id } = lab.definition;
  const visible = manifest.tests.filter((test) => !test.hidden).map((test) => test.id);
  const starter = pool
    .grade({ lab: id, files: lab.starter, seed: 1 })
    .then((report) =>
      finding(
        `starter fails first at ${lab.definition.startsAt}`,
        startProblem(lab.definition.startsAt, visible, report),
        "学生的初始代码应当最先在 lab.ts 的 startsAt 所指的测试上失败。请检查 starter/，再运行 generate。",
      ),
    );
  const gradeCorrect = async (files: SourceFiles, seed: number, counted: boolean) => {
    const report = counted ? undefined : await quick.grade(files, { seed });
    return report?.verdict === "passed" ? report : pool.grade({ lab: id, files, seed });
  };
  const references = seeds.map((seed) =>
    gradeCorrect(lab.solution, seed, countedSeeds.includes(seed)),
  );
  const { alternative } = lab;
  const second = alternative
    ? Promise.all(alternativeSeeds.map((seed) => gradeCorrect(alternative, seed, seed === 1))).then(
        (reports) => solutionFindings(id, reports, "alternative"),
      )
    : [];
  const solution = Promise.all(references).then((reports) => [
    ...solutionFindings(id, reports),
    newRule(
      "referenceFuel matches the solution's cost",
      costProblem(
        lab.definition.referenceFuel,
        Math.max(...reports.map(({ fuel }) => fuel)),
        checkedExcess,
      ),
      "请对这个实验运行 generate，更新 lab.ts 里的 referenceFuel。",
    ),
  ]);
  const mutants = lab.mutants.map(async (mutant) => {
    const what = `mutant ${mutant.name} is caught by ${mutant.killedBy}`;
    const fixZh = "这份错误解法应当最先在 killed-by 所指的测试上失败。请修改补丁或测试。";
    if (!visible.includes(mutant.killedBy))
      return finding(what, `there is no visible test "${mutant.killedBy}"`, fixZh);
    const files = mutated(lab.solution, mutant);
    // Later tests run only if the expected test does not catch the mutant.
    const only = visible.slice(0, visible.indexOf(mutant.killedBy) + 1);
    const caught = await quick.grade(files, { seed: 1, only });
    if (caught && firstFailureIsNot(mutant.killedBy, caught) === undefined)
      return finding(what, undefined);
    const report = await pool.grade({ lab: id, files, seed: 1, only: visible });
    return finding(what, firstFailureIsNot(mutant.killedBy, report), fixZh);
  });
  return (await Promise.all([starter, solution, second, ...mutants])).flat();
}

/** One finding for each seed, or a single one if the solution fails in the same way with all of them. */
export function solutionFindings(
  lab: string,
  reports: readonly Report[],
  folder = "solution",
): Finding[] {
  const problems = reports.map((report) =>
    report.verdict === "passed" ? undefined : whatHappened(report),
  );
  const why = `To see why: npm run grade -- ${lab} labs/${lab}/${folder}`;
  const fixZh = "参考实现没有通过测试。运行上面的 grade 命令，可以看到期望值和实际值。";
  const [first] = problems;
  if (first !== undefined && problems.every((problem) => problem === first))
    return [finding(`${folder} passes`, `${first}. ${why}`, fixZh)];
  const passed = problems.filter((problem) => problem === undefined).length;
  return reports.map(({ seed }, i) => ({
    summary: `${folder} passes with ${passed} of ${reports.length} seeds`,
    ...finding(
      `${folder} passes with seed ${seed}`,
      problems[i] && `${problems[i]}. ${why} --seed ${seed}`,
      fixZh,
    ),
  }));
}

/**
 * How many times too high a stated cost may be for `npm run check`. A release that makes grading
 * cheaper must not fail the labs of other courses, and a high limit fails no student.
 */
export const checkedExcess = 10;

/**
 * Compares the stated cost with the measured one. It need not be exact: the limit that follows from
 * it may be 20% too low, or `excess` times too high.
 */
export function costProblem(
  stated: number | undefined,
  measured: number,
  excess = 2,
): string | undefined {
  const ratio = fuelLimit(stated ?? 0) / fuelLimit(measured);
  return stated !== undefined && ratio >= 0.8 && ratio <= excess
    ? undefined
    : `the measured cost is ${measured}. Set referenceFuel: ${measured} in lab.ts, or run npm run generate -- <lab>.`;
}

/** Why the untouched starter does not fail first where lab.ts says. */
export function startProblem(
  startsAt: string,
  visible: readonly string[],
  report: Report,
): string | undefined {
  return visible.includes(startsAt)
    ? firstFailureIsNot(startsAt, report)
    : `there is no visible test "${startsAt}". Use the id of the first visible test in lab.ts: startsAt: "${visible[0] ?? "…"}"`;
}

/** A student reads the first failure: it has to be the one that names the mistake. What happens after it does not matter. */
function firstFailureIsNot(test: string, report: Report): string | undefined {
  const first = report.tests.find(({ status }) => status === "failed");
  return first?.id === test ? undefined : whatHappened(report);
}

function whatHappened(report: Report): string {
  if (report.stop)
    return `it stopped: ${report.stop.code} ${report.stop.test ?? ""} ${report.stop.message ?? ""}`.trimEnd();
  const failed = report.tests.filter(({ status }) => status === "failed").map(({ id }) => id);
  return failed.length === 0 ? "it passed" : `it failed ${failed.join(", ")}`;
}
