import { text } from "node:stream/consumers";
import { finished, startNode } from "../launcher/children.mjs";

/** Node's flags for a process that compiles. See {@link runCompiler}. */
export const roomForGarbage = ["--min-semi-space-size=64", "--max-semi-space-size=64"];

/** A command that ended badly; `output` is what it said. */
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
  const [code, said, complained] = await Promise.all([
    finished(child),
    text(child.stdout),
    text(child.stderr),
  ]);
  if (code !== 0) throw new CommandFailed(args.join(" "), `${said}${complained}`.trim());
}

/**
 * Runs a build step for the project in `root`. Compilers make much garbage. With more room, Node and
 * esbuild (which is written in Go) collect it less often.
 *
 * @throws CommandFailed
 */
export function runCompiler(args: readonly string[], root: string): Promise<void> {
  return runNode([...roomForGarbage, ...args], root, {
    GOGC: "off",
    GOMEMLIMIT: "500MiB",
    RECONCILE_ROOT: root,
  });
}
