/** The programs that a simulated container has, and whether a command line needs others. */
import { builtinCommands } from "./builtins";
import { coreCommands } from "./core-commands";
import { networkCommands } from "./network-commands";
import { commandsIn, parseScript, scriptsIn, ShellSyntaxError } from "./parser";
import type { Command } from "./process";
import { isShell, programName, shells } from "./shell-names";
import { awk } from "./utilities/awk/command";
import { jq } from "./utilities/jq/command";
import { yq } from "./utilities/jq/yq";
import { sed } from "./utilities/sed";
import { stress } from "./utilities/stress";
import { wrappers } from "./utilities/wrappers";

export const commands = new Map<string, Command>(
  Object.entries({ ...coreCommands, ...networkCommands, ...wrappers, sed, awk, jq, yq, stress }),
);
export { programName, shells };
export const builtins = [...builtinCommands.keys()];
export const commandNames: readonly string[] = [...commands.keys(), ...shells, ...builtins].sort();

export const maxShellDepth = 16;

/** These commands start another command, which is only known at run time. */
const indirect = [...Object.keys(wrappers), "eval", "source", ".", "command", "alias"];

/** The arguments of `sh` or `set`: `-e`, `-o pipefail`, `-c SCRIPT` or `FILE`, and parameters. */
export function shellArguments<T extends string | undefined>(args: readonly T[]) {
  let flags = "";
  const rest = [...args];
  while (rest[0]?.startsWith("-")) {
    flags += rest.shift()!.replace(/^--.*/, "");
    if (flags.endsWith("o")) rest.shift();
  }
  return { flags, rest };
}

/** Why the shell can't run a command line, such as `"nginx" is not a simulated command`. Undefined if it can. */
export function whyUnsupported(
  [path, ...args]: readonly (string | undefined)[],
  readFile: (name: string) => string | undefined,
  depth = 0,
): string | undefined {
  if (path === undefined) return "a command's name comes from a variable";
  const name = programName(path);
  if (!commandNames.includes(name) || depth > maxShellDepth)
    return `"${path}" is not a simulated command`;
  if (indirect.includes(name) || (name === "env" && args.length > 0))
    return `"${path}" may run a command that is not simulated`;
  if (path === "exec" && args.length > 0) return whyUnsupported(args, readFile, depth + 1);
  const { flags, rest } = shellArguments(args);
  if (!isShell(path) || rest.length === 0) return undefined;
  const source = flags.includes("c") ? rest[0] : rest[0] && readFile(rest[0]);
  if (source === undefined) return `the script ${rest[0] ?? "of sh"} is not in a mounted volume`;
  try {
    const script = parseScript(source);
    const functions = scriptsIn(script).flatMap((one) => (one.type === "function" ? one.name : []));
    for (const words of commandsIn(script)) {
      const why = !functions.includes(words[0] ?? "") && whyUnsupported(words, readFile, depth + 1);
      if (why) return why;
    }
    return undefined;
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error;
    return error.unsupported === "COMMAND &" ? "background jobs are not simulated" : error.message;
  }
}
