import path from "node:path";
import { builtInLabs } from "@/lib/content/schema/built-in";
import { isVitestLab } from "@/lib/grader/publish/vitest/folder";
import { course, root } from "../../build-tools/project";

/**
 * Whether a lab follows our own rules, which are written for labs with a tests.ts. A course may have
 * a lab of its own with the id of a built-in one.
 */
export const isBuiltInLab = (id: string): boolean =>
  !course && builtInLabs.has(id) && !isVitestLab(path.join(root, "labs", id));

/**
 * Compares the `referenceFuel` of a built-in lab with the measured cost. Seeds and small changes to
 * shared code move that cost, so the figure may be 20% too low or 50% too high.
 *
 * Labs of other courses follow the looser `costProblem`, because a release changes their cost.
 */
export function recordedCostProblem(
  recorded: number | undefined,
  measured: number,
): string | undefined {
  if (recorded !== undefined && recorded >= 0.8 * measured && recorded <= 1.5 * measured)
    return undefined;
  return `lab.ts records ${recorded ?? "no cost"}, but the measured cost is ${measured}. Run npm run generate -- <lab>, which records it and keeps the students' limit.`;
}
