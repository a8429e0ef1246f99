import path from "node:path";
import { starterPath, type LabDefinition } from "../../contract/lab";

/** Whether students must not see this file. The path is relative to labs/. */
const isSecret = (file: string): boolean =>
  /^[^\\/.]+[\\/]((solution|alternative)[\\/]|hidden(-cases)?\.ts$)/.test(file);

/**
 * Checks that a lab does not reveal its own solution or hidden tests. Students see the given files
 * and the inputs of the visible tests. These may include the references of earlier labs.
 * @param inputs paths relative to labs/
 * @returns the problem, if there is one
 */
export function exposureProblem(
  lab: Pick<LabDefinition, "id" | "files" | "buildsOn">,
  inputs: readonly string[],
): string | undefined {
  const isEarlierSolution = (file: string): boolean =>
    lab.buildsOn.some((other) => file.startsWith(path.join(other, "solution", path.sep)));
  const isInThisLab = (file: string): boolean => file.startsWith(path.join(lab.id, path.sep));
  const given = lab.files
    .filter((file) => file.from !== undefined)
    .map((file) => path.join(lab.id, starterPath(file)));
  const foreign = given.find(
    (file) => isSecret(file) && !isInThisLab(file) && !isEarlierSolution(file),
  );
  if (foreign !== undefined)
    return `it gives students ${path.relative(lab.id, foreign)}, the reference solution of a lab that is not in its buildsOn.`;
  // If a given file is stored elsewhere, solution/ has a re-export of it for the reference to
  // import.
  const readonlyReexports = lab.files
    .filter((file) => file.readonly)
    .map((file) => path.join(lab.id, "solution", file.path));
  const secret = inputs.find(
    (file) =>
      isSecret(file) &&
      !isEarlierSolution(file) &&
      !given.includes(file) &&
      !readonlyReexports.includes(file),
  );
  return secret === undefined
    ? undefined
    : `the visible tests import ${path.relative(lab.id, secret)}, which must not reach a browser.`;
}
