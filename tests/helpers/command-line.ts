/** Reads a command line as the launcher's command would, and stops before anything runs. */
import { type Command, CommanderError } from "commander";
import { argumentsOf, program } from "@/scripts/cli/program";

const below = (command: Command): Command[] =>
  command.commands.flatMap((each) => [each, ...below(each)]);
export const allCommands = below(program);

/** The words that select a command, such as ["admin", "role"]. */
export const wordsOf = (command: Command): string[] =>
  command.parent ? [...wordsOf(command.parent), command.name()] : [];

let output = "";
const write = (text: string) => void (output += text);
for (const command of [program, ...allCommands])
  command.exitOverride().configureOutput({ writeOut: write, writeErr: write });
// The program's hooks run before those of a command, which provide its needs.
program.hook("preAction", (_, command) => {
  throw command;
});

export interface Parsed {
  /** The command that would run, if any. */
  readonly command?: string;
  readonly args?: string[];
  readonly options?: Record<string, unknown>;
  /** Otherwise, what is printed, and whether that is an error. */
  readonly output?: string;
  readonly isRefused?: boolean;
}

export function parse(args: readonly string[], env: Record<string, string> = {}): Parsed {
  output = "";
  try {
    program.parse(argumentsOf(args, env), { from: "user" });
    throw new Error(`${args.join(" ")} has no action`);
  } catch (stop) {
    if (stop instanceof CommanderError) return { output, isRefused: stop.exitCode !== 0 };
    if (stop instanceof Error) throw stop;
    const command = stop as Command;
    return {
      command: wordsOf(command).join(" "),
      args: command.args,
      options: { ...command.opts() },
    };
  }
}
