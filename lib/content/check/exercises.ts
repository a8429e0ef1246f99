import type { Nodes } from "mdast";
import { visit } from "unist-util-visit";
import { exportedNames, isCheck } from "@/lib/contract/exercise";
import { isElement, lineOf } from "../mdx/elements";
import { exerciseBlocks, exercisesIn, type ExerciseParts } from "../mdx/exercise-parts";
import type { MdxDocument } from "../model/document";
import { errorAt, type ContentIssue } from "../issues/issue";

/** Checks how a text's exercises are written. scripts/shared/content-check/replay runs them. */
export function checkExercises({ tree, file }: MdxDocument): ContentIssue[] {
  const exercises = exercisesIn(tree);
  const isLesson = file.startsWith("content/") && !file.includes("/missions/");
  const issues = exercises.flatMap((exercise, index) => {
    const { id } = exercise;
    const line = lineOf(exercise.element);
    if (exercises.findIndex((other) => other.id === id) < index)
      return errorAt("id-duplicate", file, line, `duplicate exercise id "${id}"`);
    const problem = isLesson ? problemOf(exercise) : "only a lesson can have exercises";
    return problem ? errorAt("exercise-invalid", file, line, `<Exercise> "${id}": ${problem}`) : [];
  });
  const placed = new Set<Nodes>(
    exercises.flatMap(({ mistakes }) => mistakes.map(({ element }) => element)),
  );
  visit(tree, (node) => {
    if (!isElement(node, "Mistake") || placed.has(node)) return;
    const message = "<Mistake> must be directly inside an <Exercise>";
    issues.push(errorAt("exercise-invalid", file, lineOf(node), message));
  });
  return issues;
}

function problemOf(exercise: ExerciseParts): string | undefined {
  const { task, starter, checks, mistakes } = exercise;
  const missing = exerciseBlocks.find((title) => !exercise[title]);
  if (missing) return `it needs a block that starts with \`\`\`ts title="${missing}"`;
  if (task.length === 0) return "write the task above the starter";
  if (exportedNames(starter?.value ?? "").length === 0)
    return "the starter must export a function, class or constant for the checks to use";
  if (!checks?.value.split("\n").some(isCheck))
    return "the checks need a line with an expected value, such as `double(2); // => 4`";
  try {
    for (const { got = "", code = "" } of mistakes) for (const each of [got, code]) RegExp(each);
  } catch (error) {
    return `<Mistake>: ${(error as Error).message}`;
  }
  return undefined;
}
