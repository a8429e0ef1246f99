/**
 * `npm run mutant -- <lab> <name> ["<killed-by>" "<mistake>" ["<mistake-zh>"]]`: saves the uncommitted changes to a lab's solution as a mutant, and
 * restores the solution. With only a name, it updates an existing mutant and keeps its header. With `--from <folder>`, it takes the changes from an
 * edited copy of the solution instead of git. See docs/authoring-labs.md, "Mutants".
 */
import path from "node:path";
import { labIds } from "@/lib/lab-folder/sources";
import { root } from "../../shared/built-labs";
import { writeMutantFromCopy } from "./from-copy";
import { MutantRefused } from "./mutant-file";
import { writeMutant } from "./write-mutant";

// Not parseArgs, because a description may start with a hyphen.
const args = process.argv.slice(2);
const [flag, copy] = args.includes("--from") ? args.splice(args.indexOf("--from"), 2) : [];
const [lab = "", name = "", killedBy, mistake, mistakeZh, ...more] = args;
if (
  !labIds(root).includes(lab) ||
  name === "" ||
  (killedBy === undefined) !== (mistake === undefined) ||
  (flag && !copy) ||
  more.length > 0
) {
  console.error(
    `Usage: npm run mutant -- <lab> <name> ["<id of the test that catches it>" "<what is wrong, in a sentence>" ["<the same in Chinese>"]] [--from <edited copy of solution/>]\nLabs: ${labIds(root).join(", ")}`,
  );
  process.exit(2);
}
const folder = path.join(root, "labs", lab);
const file = `labs/${lab}/mutants/${name}.patch`;
const description =
  killedBy !== undefined && mistake !== undefined ? { killedBy, mistake, mistakeZh } : undefined;
try {
  if (copy) {
    const from = path.resolve(process.env.INIT_CWD ?? ".", copy);
    const patch = await writeMutantFromCopy(folder, name, from, description);
    console.log(`${patch}\nWrote ${file}. Check that the patch contains the whole mistake.`);
  } else {
    const patch = await writeMutant(folder, name, description);
    console.log(
      `${patch}\nWrote ${file} and restored solution/ to the last commit. Check that the patch contains only the mistake.\nTo apply it again: git apply --directory=labs/${lab} ${file}`,
    );
  }
  console.log(`To check that a test catches it: npm run check -- ${lab}`);
} catch (error) {
  if (!(error instanceof MutantRefused)) throw error;
  console.error(`${error.message} Nothing was changed.`);
  process.exitCode = 1;
}
