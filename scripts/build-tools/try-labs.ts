/** Builds and tests some labs, and records those that are refused. The arguments are the record's folder and the labs. */
import { addRefusals } from "@/lib/lab-folder/refusals";
import { testLabs } from "./lab-tests";
import { buildLabs } from "./labs";
import { isMistakeInLab } from "./mistake-in-lab";
import { root } from "./project";
import { forgetSteps } from "./run-steps";

const [folder = "", ...ids] = process.argv.slice(2);
const built: string[] = [];
forgetSteps(root, ["labs"]);

for (const id of ids) {
  try {
    await buildLabs([id]);
    built.push(id);
  } catch (error) {
    if (!isMistakeInLab(error)) throw error;
    addRefusals(folder, { [id]: error.message });
  }
}

addRefusals(folder, await testLabs(built));
