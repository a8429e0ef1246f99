/** `npm run conformance` runs upstream's test cases against the labs' solutions. See README.md. */
import { existsSync } from "node:fs";
import { root } from "@/scripts/launcher/root.mjs";
import { adapters } from "./adapters";
import { dataFolder } from "./data-folder";
import { pending } from "./pending";
import { runFolder, summary } from "./run-folder";

const folder = dataFolder(root);
const results = existsSync(folder) ? await runFolder(folder, { adapters, pending }) : [];
const advice = "See tests/conformance/README.md.";

if (results.length > 0) {
  const { lines, passed, failed, excepted, pending: waiting } = summary(results);
  console.log(lines.join("\n"));
  if (waiting > 0) console.log(`${waiting} cases are pending (tests/conformance/pending.ts).`);
  if (excepted > 0)
    console.log(`${excepted} cases are excepted (tests/conformance/exceptions.ts).`);
  console.log(`${passed} passed, ${failed} failed`);
  process.exitCode = failed > 0 ? 1 : 0;
} else if (process.env.VECTORS_DIR) {
  console.error(`VECTORS_DIR names ${folder}, which is missing or has no JSON files. ${advice}`);
  console.log("0 passed, 1 failed");
  process.exitCode = 1;
} else {
  console.log(
    `Skipped: the conformance suite checked nothing, because its data is not in this repository. Set VECTORS_DIR to a folder of cases. ${advice}`,
  );
}
