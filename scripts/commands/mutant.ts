/**
 * `npm run mutant -- <lab> <name> ["<killed-by>" "<mistake>" ["<mistake-zh>"]]`: saves the uncommitted changes to a lab's solution as a mutant, and
 * restores the solution. With only a name, it updates an existing mutant and keeps its header. See docs/authoring-labs.md, "Mutants".
 */
import path from "node:path";
import { labIds } from "./check/sources";
import { root } from "./built-labs";
import { MutantRefused, writeMutant } from "./mutant/write-mutant";

const [lab = "", name = "", killedBy, mistake, mistakeZh, ...more] = process.argv.slice(2);
if (
  !labIds(root).includes(lab) ||
  name === "" ||
  (killedBy === undefined) !== (mistake === undefined) ||
  more.length > 0
) {
  console.error(
    `Usage: npm run mutant -- <lab> <name> ["<id of the test that catches it>" "<what is wrong, in a sentence>" ["<the same in Chinese>"]]\nLabs: ${labIds(root).join(", ")}`,
  );
  process.exit(2);
}
try {
  const patch = await writeMutant(
    path.join(root, "labs", lab),
    name,
    killedBy !== undefined && mistake !== undefined ? { killedBy, mistake, mistakeZh } : undefined,
  );
  const file = `labs/${lab}/mutants/${name}.patch`;
  console.log(
    `${patch}\nWrote ${file} and restored solution/ to the last commit. Check that the patch contains only the mistake.\nTo apply it again: git apply --directory=labs/${lab} ${file}\nTo check that a test catches it: npm run check -- ${lab}`,
  );
} catch (error) {
  if (!(error instanceof MutantRefused)) throw error;
  console.error(`${error.message} Nothing was changed.`);
  process.exitCode = 1;
}
