import path from "node:path";
import { checkExercises } from "@/lib/content/check/exercises";
import { errorAt, type ContentIssue } from "@/lib/content/issues/issue";
import { lineOf } from "@/lib/content/mdx/elements";
import { exercisesIn, type ExerciseParts } from "@/lib/content/mdx/exercise-parts";
import type { MdxDocument } from "@/lib/content/model/document";
import { exerciseFiles, exerciseResult, type ExerciseResult } from "@/lib/contract/exercise";
import { compile } from "@/lib/grader/compile";
import { bundleExercises } from "@/lib/grader/publish/exercises";
import { TrustedGrader } from "@/lib/grader/trusted/grader";

export interface ExerciseRunner {
  /** Returns the reason instead if the code does not compile or does not finish. */
  run(exercise: ExerciseParts, text: string): Promise<ExerciseResult | string>;
  close(): Promise<void>;
}

/** Runs an author's own code against an exercise's checks, with the bundle that browsers get. */
export async function openExerciseRunner(root: string): Promise<ExerciseRunner> {
  const { code, lab } = await bundleExercises(root);
  const grader = new TrustedGrader({ ...lab, bundle: code }, path.join(root, "build"));
  return {
    async run({ starter, checks }, text) {
      const written = { starter: starter?.value ?? "", checks: checks?.value ?? "" };
      const files = exerciseFiles(written, text);
      const compiled = compile(files, lab);
      if (!compiled.ok) {
        const { at, message } = compiled.stop;
        return `does not compile: ${at?.file}:${at?.line}: ${message}`;
      }
      const report = await grader.grade(files, { seed: 1, verbose: true });
      return report ? exerciseResult(report) : "does not finish";
    },
    close: () => grader.close(),
  };
}

/** Proves that each exercise's starter fails and its answer passes. One that is written wrongly is left to the check that reports that. */
export async function proveExercises(
  runner: ExerciseRunner,
  text: MdxDocument,
): Promise<ContentIssue[]> {
  const issues: ContentIssue[] = [];
  for (const exercise of checkExercises(text).length > 0 ? [] : exercisesIn(text.tree)) {
    const problem = await problemOf(runner, exercise);
    if (!problem) continue;
    const message = `<Exercise> "${exercise.id}": ${problem}`;
    issues.push(errorAt("exercise-unproven", text.file, lineOf(exercise.element), message));
  }
  return issues;
}

async function problemOf(
  runner: ExerciseRunner,
  exercise: ExerciseParts,
): Promise<string | undefined> {
  const starter = await runner.run(exercise, exercise.starter?.value ?? "");
  if (typeof starter === "string") return `the starter ${starter}`;
  if (starter.passed) return "the starter already passes every check. Add a check that it fails";
  const answer = await runner.run(exercise, exercise.answer?.value ?? "");
  if (typeof answer === "string") return `the answer ${answer}`;
  if (answer.passed) return undefined;
  const { checks, failure, stop } = answer;
  const wrong = checks.find(({ passed }) => !passed);
  return wrong
    ? `with the answer, line ${wrong.line} of the checks gives ${wrong.actual}`
    : `the answer fails: ${failure?.thrown ?? failure?.message?.en ?? stop?.message}`;
}
