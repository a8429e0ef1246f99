import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { text } from "node:stream/consumers";
import { readText } from "@/lib/files";
import { finished, startNode } from "../launcher/children.mjs";

/**
 * Node's flags for the preview's server, which then collects garbage less often. Showing twenty saves
 * took 0.84 times the processor time. The build's steps gain nothing from them.
 */
export const roomForGarbage = ["--min-semi-space-size=64", "--max-semi-space-size=64"];

/** A command that failed. `output` is what it printed. */
export class CommandFailed extends Error {
  readonly output: string;

  constructor(command: string, output: string) {
    super(`${command} failed`);
    this.output = output;
  }
}

/**
 * Runs this Node quietly, in a process that ends with this one.
 *
 * @throws CommandFailed
 */
export async function runNode(
  args: readonly string[],
  cwd: string,
  env: Readonly<Record<string, string>> = {},
): Promise<void> {
  const child = startNode(args, {
    cwd,
    stdio: ["ignore", "pipe", "pipe"],
    env: { ...process.env, NEXT_TELEMETRY_DISABLED: "1", ...env },
  });
  const [code, stdout, stderr] = await Promise.all([
    finished(child),
    text(child.stdout),
    text(child.stderr),
  ]);
  if (code !== 0) throw new CommandFailed(args.join(" "), `${stdout}${stderr}`.trim());
}

/**
 * Runs a build step for the project in `root`.
 *
 * @returns the absolute paths of the files that it bundled (lib/config/bundle.mjs)
 * @throws CommandFailed
 */
export async function runCompiler(args: readonly string[], root: string): Promise<string[]> {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-step-"));
  const inputs = path.join(folder, "inputs");
  try {
    await runNode(args, root, { RECONCILE_ROOT: root, RECONCILE_STEP_INPUTS: inputs });
    return readText(inputs)?.match(/.+/g) ?? [];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
