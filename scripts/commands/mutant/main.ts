import path from "node:path";
import { mutantsFile } from "@/lib/contract/source-changes";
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
  const description =
    killedBy !== undefined && mistake !== undefined ? { killedBy, mistake, mistakeZh } : undefined;
  try {
    const text = copy
      ? await writeMutantFromCopy(folder, name, typedPath(copy), description)
      : await writeMutant(folder, name, description);
    const restored = copy ? "" : " and restored solution/ to the last commit";

    console.log(
      `${text}\nWrote labs/${lab}/${mutantsFile}${restored}. Check that it has the whole mistake, and nothing else.`,
    );
    console.log(`To check that a test catches it: npm run check -- ${lab}`);
  } catch (error) {
    if (!(error instanceof MutantRefused)) throw error;
    console.error(`${error.message} Nothing was changed.`);
    process.exitCode = 1;
  }
}
