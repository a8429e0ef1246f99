/**
 * Stops the build if a lab's tests give wrong code a pass, or fail its solution. Arguments name the
 * labs; without any, it takes all.
 */
import { labIds } from "@/lib/lab-folder/ids";
import { readRefusals } from "@/lib/lab-folder/refusals";
import { testLabs } from "./lab-tests";
import { failStep } from "./mistake-in-lab";
import { isOwnLab, root } from "./project";

const named = process.argv.slice(2);
const ids = named.length > 0 ? named : labIds(root).filter(isOwnLab);
// The cluster needs the code of a built-in lab, so that is built even if the site leaves it out.
const leftOut = readRefusals(root);

const refusals = await testLabs(ids.filter((id) => !(id in leftOut))).catch(failStep);
for (const reason of Object.values(refusals ?? {})) {
  console.error(reason);
  process.exitCode = 1;
}
