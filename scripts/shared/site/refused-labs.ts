/** Finds and reports the labs that a start leaves out (lib/lab-folder/refusals.ts). */
import type { Refusals } from "@/lib/lab-folder/refusals";
import { finished, startNode } from "../../launcher/children.mjs";
import { withHeartbeat } from "../../launcher/heartbeat.mjs";
import { fail, say } from "../../launcher/output.mjs";

/**
 * Runs try-labs.ts on some labs of a checkout or a workspace.
 * @param program Node's arguments that start that script
 */
export async function tryLabs(
  program: readonly string[],
  project: string,
  refusalsFolder: string,
  ids: readonly string[],
): Promise<void> {
  say(`Testing the labs: ${ids.join(", ")} …`);
  const child = startNode([...program, refusalsFolder, ...ids], {
    cwd: project,
    stdio: ["ignore", "inherit", "inherit"],
    env: { ...process.env, RECONCILE_ROOT: project },
  });
  if ((await withHeartbeat("testing", finished(child))) !== 0)
    fail("The labs could not be tested (see above).");
}

/** @param remedy the words after "Repair them, and then" */
export function printRefusals(refusals: Refusals, remedy: string): void {
  const ids = Object.keys(refusals);
  if (ids.length === 0) return;

  console.error(`\n${Object.values(refusals).join("\n")}\n`);
  say(
    `! The site runs without these labs, for the reasons above: ${ids.join(", ")}\n    Students keep their work and scores, but cannot open or submit them. Repair them, and then ${remedy}`,
  );
}
