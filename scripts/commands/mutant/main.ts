import path from "node:path";
import { labIds } from "@/lib/lab-folder/sources";
import { root } from "../../shared/built-labs";
import { typedPath } from "../../shared/typed-path";
import { writeMutantFromCopy } from "./from-copy";
import { MutantRefused } from "./mutant-file";
import { writeMutant } from "./write-mutant";

export default async function main(
  lab: string,
  name: string,
  killedBy: string | undefined,
  mistake: string | undefined,
  mistakeZh: string | undefined,
  { from: copy }: { from?: string },
): Promise<void> {
  if (!labIds(root).includes(lab)) {
    console.error(`There is no lab "${lab}". Labs: ${labIds(root).join(", ")}.`);
    process.exit(2);
  }
  const folder = path.join(root, "labs", lab);
  const file = `labs/${lab}/mutants/${name}.patch`;
  const description =
    killedBy !== undefined && mistake !== undefined ? { killedBy, mistake, mistakeZh } : undefined;
  try {
    if (copy) {
      const patch = await writeMutantFromCopy(folder, name, typedPath(copy), description);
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
}
