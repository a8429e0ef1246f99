/**
 * `npm run conformance`: upstream's own cases, as data, against the labs' reference solutions. The cases are not part of this
 * repository; VECTORS_DIR names the folder that holds them.
 */
import { existsSync } from "node:fs";
import path from "node:path";
import { root } from "@/scripts/launcher/root.mjs";
import { adapters } from "./adapters";
import { pending } from "./pending";
import { runFolder, summary } from "./run-folder";

const folder = path.resolve(root, process.env.VECTORS_DIR ?? "../shared/vectors");

if (existsSync(folder)) {
  const results = await runFolder(folder, { adapters, pending });
  const { lines, passed, failed, excepted, pending: waiting } = summary(results);
  console.log(lines.join("\n"));
  if (waiting > 0) console.log(`${waiting} cases are pending (tests/conformance/pending.ts).`);
  if (excepted > 0)
    console.log(`${excepted} cases are excepted (tests/conformance/exceptions.ts).`);
  console.log(`${passed} passed, ${failed} failed`);
  process.exitCode = failed > 0 ? 1 : 0;
} else if (process.env.VECTORS_DIR !== undefined) {
  console.error(`VECTORS_DIR names ${folder}, and there is no such folder.`);
  console.log("0 passed, 1 failed");
  process.exitCode = 1;
} else {
  console.log(
    `Skipped: the conformance suite. Its cases come from upstream projects and are not in this repository; VECTORS_DIR names their folder.`,
  );
  console.log("0 passed, 0 failed");
}
