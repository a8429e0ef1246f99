import { readFileSync } from "node:fs";
import inspector from "node:inspector";
import path from "node:path";
import type { Report } from "@/lib/contract/report";
import { type DebugRun, runForDebugger } from "@/lib/grader/trusted/debug";
import { testsOf } from "./lab-folder";
import { message, Refusal } from "./messages";
import type { Terminal } from "./terminal";

/** Runs the tests outside the sandbox, once a debugger has attached. */
export async function inspect(
  terminal: Terminal,
  port: number,
  run: Omit<DebugRun, "bundle">,
  testsRoot = run.folder,
): Promise<Report> {
  const { lab } = run;
  const bundle = readFileSync(path.join(testsOf(testsRoot), lab.id, lab.bundles.full), "utf8");
  terminal.say(message("outsideSandbox"));
  // An editor that launches this command has attached already.
  if (inspector.url() !== undefined) return runForDebugger({ ...run, bundle });
  inspector.open(port, "127.0.0.1");
  const url = inspector.url();
  if (url === undefined) throw new Refusal(message("inspectPortInUse", { port }));
  try {
    terminal.say(message("waitingForDebugger", { port: new URL(url).port }));
    inspector.waitForDebugger();
    return await runForDebugger({ ...run, bundle });
  } finally {
    // Otherwise Node waits at exit until the debugger disconnects.
    inspector.close();
  }
}
