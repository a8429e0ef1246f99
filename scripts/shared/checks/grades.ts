import type { LabManifest } from "@/lib/contract/lab";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { describeFailure } from "@/lib/grader/publish/describe-failure";
import { fuelLimit } from "@/lib/grader/publish/fuel-limit";
import type { GraderPool } from "@/lib/grader/server/pool";
import type { TrustedGrader } from "@/lib/grader/trusted/grader";
import { earlierTestsCheck } from "./earlier-tests";
import { finding, type Finding } from "./finding";
import { applyMutant, type Mutant } from "@/lib/grader/mutant";
import { isBuiltInLab, recordedCostProblem } from "./recorded-cost";
import type { LabSources } from "@/lib/lab-folder/sources";
import { isVitestLab } from "@/lib/grader/publish/vitest/folder";

/** Seeds with which the reference must pass: the usual one, its neighbors, the largest, and others far apart. */
const seeds = [
  0, 1, 2, 3, 4, 5, 6, 7, 42, 100, 1_000, 4_711, 65_535, 1_000_003, 0x7fffffff, 0xffffffff,
];
/** The seeds that run in the sandbox, which also counts their cost. Every recorded grade uses seed 1. */
export const countedSeeds = [1, 0xffffffff];
const alternativeSeeds = [1, 2, 3, 4];

/**
 * Verifies that the starter fails first at `startsAt`, the reference passes with seed 1, and each
 * mutant is caught by the test it names.
 *
 * @param caught the mutants that failed their test when the hints were made; they do not run again
 */
export async function quickFindings(
  lab: LabSources,
  manifest: LabManifest,
  pool: GraderPool,
  caught: readonly string[],
): Promise<Finding[]> {
  const reference = pool.grade({ lab: manifest.id, files: lab.solution, seed: 1 });
  const findings = await Promise.all([
    starterFinding(lab, manifest, pool),
    reference.then((report) => referenceFindings(lab, [report])),
    ...lab.mutants.map(async (mutant) =>
      caught.includes(mutant.name)
        ? finding(mutantFindingTitle(mutant), undefined)
        : mutantFinding(lab, mutant, manifest, pool),
    ),
  ]);
  return findings.flat();
}

/**
 * Verifies the same with more seeds and the second solution, and that no earlier test catches a mutant.
 * Most runs are made on V8, as in a student's browser. Any with an unexpected result is repeated in the sandbox, which decides.
 *
 * @param caught as for {@link quickFindings}
 */
export async function deepFindings(
  lab: LabSources,
  manifest: LabManifest,
  pool: GraderPool,
  trusted: TrustedGrader,
  caught: readonly string[],
): Promise<Finding[]> {
  const { id } = manifest;
  const gradeCorrect = async (files: SourceFiles, seed: number, counted: boolean) => {
    const report = counted ? undefined : await trusted.grade(files, { seed });
    return report?.verdict === "passed" ? report : pool.grade({ lab: id, files, seed });
  };
  const { solution, alternative } = lab;
  const passesEarlierTests = earlierTestsCheck(solution, visibleTests(manifest), trusted);
  const findings = await Promise.all([
    starterFinding(lab, manifest, pool),
    Promise.all(
      seeds.map((seed) => gradeCorrect(solution, seed, countedSeeds.includes(seed))),
    ).then((reports) => referenceFindings(lab, reports)),
    alternative
      ? Promise.all(
          alternativeSeeds.map((seed) => gradeCorrect(alternative, seed, seed === 1)),
        ).then((reports) => solutionFindings(id, reports, "alternative"))
      : [],
    ...lab.mutants.map(async (mutant) =>
      caught.includes(mutant.name) && (await passesEarlierTests(mutant))
        ? finding(mutantFindingTitle(mutant), undefined)
        : mutantFinding(lab, mutant, manifest, pool),
    ),
  ]);
  return findings.flat();
}

const visibleTests = ({ tests }: LabManifest): string[] =>
  tests.filter((test) => !test.hidden).map((test) => test.id);

async function starterFinding(
  { definition: { id, startsAt }, starter }: LabSources,
  manifest: LabManifest,
  pool: GraderPool,
): Promise<Finding> {
  const report = await pool.grade({ lab: id, files: starter, seed: 1 });
  if (isBuiltInLab(id)) {
    const problem = startProblem(startsAt, visibleTests(manifest), report);
    return finding(`starter fails first at ${startsAt}`, problem);
  }
  return finding(
    "the starter runs, and fails a test",
    report.stop || report.verdict === "passed" ? describeOutcome(report) : undefined,
    "学生的初始代码应当能够运行，并且至少有一个测试不通过。请检查 starter/。",
  );
}

function referenceFindings(
  { definition, folder }: LabSources,
  reports: readonly Report[],
): Finding[] {
  // The build measures the cost of such a lab.
  if (definition.referenceFuel === undefined && isVitestLab(folder))
    return solutionFindings(definition.id, reports);
  const measured = Math.max(...reports.map(({ fuel }) => fuel));
  // A reference that fails has its own finding, and its fuel is not the cost of a solution.
  const isExact =
    isBuiltInLab(definition.id) && reports.every(({ verdict }) => verdict === "passed");
  return [
    ...solutionFindings(definition.id, reports),
    finding(
      "referenceFuel matches the solution's cost",
      isExact
        ? recordedCostProblem(definition.referenceFuel, measured)
        : costProblem(definition.referenceFuel, measured, checkedExcess),
      "请对这个实验运行 generate，更新 lab.ts 里的 referenceFuel。",
    ),
  ];
}

const mutantFindingTitle = ({ name, killedBy }: Mutant): string =>
  `mutant ${name} is caught by ${killedBy}`;

/** Grades a mutant in the sandbox, which decides whenever V8 gave an unexpected result. */
async function mutantFinding(
  lab: LabSources,
  mutant: Mutant,
  manifest: LabManifest,
  pool: GraderPool,
): Promise<Finding> {
  const what = mutantFindingTitle(mutant);
  const fixZh = "这份错误解法应当在 killed-by 所指的测试上失败。请修改 mutants.yaml 或测试。";
  const visible = visibleTests(manifest);
  if (!visible.includes(mutant.killedBy)) {
    return finding(
      what,
      `there is no visible test "${mutant.killedBy}". The ids are ${visible.join(", ")}`,
      fixZh,
    );
  }
  const files = applyMutant(lab.solution, mutant);
  const report = await pool.grade({ lab: manifest.id, files, seed: 1, only: visible });
  // Only a built-in lab's mutant has to fail there first.
  const isCaught =
    !isBuiltInLab(manifest.id) &&
    report.tests.some(({ id, status }) => id === mutant.killedBy && status === "failed");
  return finding(what, isCaught ? undefined : firstFailureProblem(mutant.killedBy, report), fixZh);
}

/** One finding for each seed, or a single one if the solution fails in the same way with all of them. */
export function solutionFindings(
  lab: string,
  reports: readonly Report[],
  folder = "solution",
): Finding[] {
  const problems = reports.map((report) =>
    report.verdict === "passed" ? undefined : describeOutcome(report),
  );
  const why = `To see why: npm run grade -- ${lab} labs/${lab}/${folder}`;
  const fixZh = "参考实现没有通过测试。运行上面的 grade 命令，可以看到期望值和实际值。";
  // One failure is shown in full, because those with other seeds usually have the same cause.
  const shown = reports.find(({ tests }) => tests.some(({ failure }) => failure));
  const lines = shown ? describeFailure(shown, undefined, folder).split("\n") : [];
  const details = lines.map((line) => `\n    ${line}`).join("");
  const [first] = problems;
  if (first !== undefined && problems.every((problem) => problem === first))
    return [finding(`${folder} passes`, `${first}. ${why}${details}`, fixZh)];
  return reports.map(({ seed }, i) =>
    finding(
      `${folder} passes with seed ${seed}`,
      problems[i] && `${problems[i]}. ${why} --seed ${seed}${reports[i] === shown ? details : ""}`,
      fixZh,
    ),
  );
}

/** Reads the result of `solutionFindings` for the reference. */
export function failsWithSeedOne(findings: readonly Finding[]): boolean {
  const titles = ["solution passes", "solution passes with seed 1"];
  return findings.some(({ what, problem }) => problem && titles.includes(what));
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
    ? firstFailureProblem(startsAt, report)
    : `there is no visible test "${startsAt}". Use the id of the first visible test in lab.ts: startsAt: "${visible[0] ?? "…"}"`;
}

/**
 * Returns a problem unless `test` is the first to fail. A student reads the first failure, so later
 * ones do not matter.
 */
function firstFailureProblem(test: string, report: Report): string | undefined {
  const first = report.tests.find(({ status }) => status === "failed");
  return first?.id === test ? undefined : describeOutcome(report);
}

function describeOutcome(report: Report): string {
  if (report.stop)
    return `it stopped: ${report.stop.code} ${report.stop.test ?? ""} ${report.stop.message ?? ""}`.trimEnd();
  const failed = report.tests.filter(({ status }) => status === "failed").map(({ id }) => id);
  return failed.length === 0 ? "it passed" : `it failed ${failed.join(", ")}`;
}
