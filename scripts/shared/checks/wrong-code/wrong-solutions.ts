/** Grades code that is known to be wrong, and finds the stages and tests that it passes. */
import ts from "typescript";
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import { declarationOf } from "@/lib/contract/test-sources";
import { applyMutant } from "@/lib/grader/mutant";
import { hasAssertion } from "@/lib/grader/publish/assertion-syntax";
import { listNodes, parseFile } from "@/lib/grader/publish/syntax";
import type { GraderPool } from "@/lib/grader/server/pool";
import { gradeLab } from "@/lib/grader/server/grade-lab";
import type { LabSources } from "@/lib/lab-folder/sources";
import { namePlace, type AuditedLab } from "../audit/audit";
import { emptyOut, hollowOut, stubOut } from "./hollow-code";
import { findSkippedAssertions, listUnasserted } from "./skipped-assertions";

/** Grades files as the server does, and returns the ids of the tests that they pass. */
export type ListPassed = (files: SourceFiles) => Promise<ReadonlySet<string>>;

export function createPassLister(pool: GraderPool, manifest: LabManifest): ListPassed {
  return async (files) => {
    const { tests } = await gradeLab(pool, manifest, { lab: manifest.id, files, seed: 1 });
    return new Set(tests.filter(({ status }) => status === "passed").map(({ id }) => id));
  };
}

/** The tests that each kind of wrong code passes. */
interface Passed {
  readonly starter: ReadonlySet<string>;
  readonly hollow: ReadonlySet<string>;
  readonly stubs: ReadonlySet<string>;
  readonly empty: ReadonlySet<string>;
}

/** @param caught the names of the mutants that are known to fail a test */
export async function findPassingMutants(
  { solution, mutants }: LabSources,
  { tests }: LabManifest,
  caught: readonly string[],
  listPassed: ListPassed,
): Promise<string[]> {
  const problems: string[] = [];
  for (const mutant of mutants.filter(({ name }) => !caught.includes(name))) {
    const passed = await listPassed(applyMutant(solution, mutant));
    if (tests.every(({ id }) => passed.has(id)))
      problems.push(`The mutant ${mutant.name} passes every test. Add a test that catches it.`);
  }
  return problems;
}

export async function findFreePasses(
  lab: LabSources,
  audited: AuditedLab,
  listPassed: ListPassed,
): Promise<string[]> {
  const passed: Passed = {
    starter: await listPassed(lab.starter),
    hollow: await listPassed(hollowOut(lab)),
    stubs: await listPassed(stubOut(lab)),
    empty: await listPassed(emptyOut(lab)),
  };
  const { groups, tests } = audited.manifest;
  if (groups.length === 0) return ["The lab has no stage. Add a group with a test to tests.ts."];

  async function judge(stage: string, ids: readonly string[]): Promise<string[]> {
    const suspects = ids.filter(
      (id) => passed.hollow.has(id) && !lab.mutants.some(({ killedBy }) => killedBy === id),
    );
    const unasserted = await listUnasserted(audited, lab.solution, suspects);
    const ofTests = suspects.flatMap((id) => judgeTest(audited, id, passed, unasserted) ?? []);
    if (ofTests.length > 0) return ofTests;

    const ofStage = judgeStage(stage, ids, passed);
    const asserted = suspects.filter((id) => !unasserted.includes(id));
    const skipping = await listUnasserted(audited, hollowOut(lab), asserted);
    const searched = { stageTests: ids, suspects: skipping };
    const skipped = await findSkippedAssertions(lab, audited, searched, listPassed);
    return skipped.length === 0 && ofStage ? [ofStage] : skipped;
  }

  const problems: string[] = [];
  for (const { id: stage, isGiven } of groups) {
    const ids = tests.filter(({ group }) => group === stage).map(({ id }) => id);
    if (ids.length === 0)
      problems.push(`The stage "${stage}" has no test. Add one, or remove the stage.`);
    else if (!isGiven) problems.push(...(await judge(stage, ids)));
  }
  return problems;
}

function judgeStage(stage: string, ids: readonly string[], passed: Passed): string | undefined {
  if (ids.every((id) => passed.starter.has(id)))
    return `The starter passes every test of the stage "${stage}". Add a test that it fails, or take the answer out of starter/. If the stage's code is meant to be given, list the stage in \`givenStages\` in lab.ts.`;
  if (ids.every((id) => passed.hollow.has(id)))
    return `Code whose functions are all empty passes every test of the stage "${stage}". Assert on a result of the student's code.`;
  if (ids.every((id) => passed.stubs.has(id)))
    return `Code whose functions all return \`{}\` passes every test of the stage "${stage}". Compare a result with the value that you expect, as toEqual() does.`;
  return undefined;
}

/** @param unasserted the tests in which the solution reaches no assertion */
function judgeTest(
  lab: AuditedLab,
  id: string,
  passed: Passed,
  unasserted: readonly string[],
): string | undefined {
  if (unasserted.includes(id) && declaresAssertion(lab, id))
    return `${namePlace(lab, id)}: No assertion of this test runs, even with the solution. Make sure that the callback or branch with the assertion is reached before the test ends.`;
  if (passed.starter.has(id) && passed.empty.has(id))
    return `${namePlace(lab, id)}: This test passes even if the student's files are empty. Assert on a result of the student's code, or remove the test.`;
  return undefined;
}

/** Whether the call that declares a test has an assertion in it. */
function declaresAssertion({ lines }: AuditedLab, test: string): boolean {
  const at = lines && declarationOf(lines, test);
  const file = lines?.files.find(({ path }) => path === at?.path);
  if (!at || !file) return false;

  const source = parseFile(file.path, file.text);
  const lineOf = (node: ts.Node) => source.getLineAndCharacterOfPosition(node.getStart()).line + 1;
  return listNodes(source)
    .filter(ts.isCallExpression)
    .some((call) => {
      const body = call.arguments.find(ts.isFunctionLike);
      const isTest = /\b(?:it|test)\b/.test(call.expression.getText());
      return (
        isTest && body && lineOf(call) <= at.line && at.line <= lineOf(body) && hasAssertion(body)
      );
    });
}
