/** npm 10 and 11 keep an option that has no `--` before it, and pass it on only as a variable. */
import path from "node:path";
import type { Command } from "commander";
import { help } from "./language";

type Variables = Readonly<Record<string, string | undefined>>;

/** These options are also settings that people keep in `.npmrc`. */
const npmSettings = ["--allow-remote", "--json", "--link", "--only"];

/** Refuses a command that has lost an option. If the option may be another program's, it warns. */
export function checkOptionsTakenByNpm(
  chosen: Command,
  args: readonly string[],
  env: Variables,
): void {
  if (!/^(?:run|test|start)/.test(env.npm_command ?? "")) return;
  const script = env.npm_lifecycle_event ?? chosen.name();
  const scriptCommand = script === "test" ? "validate" : script;
  const isDirectCall = scriptCommand === chosen.name() && !hasOuterNpm(env);
  for (const flag of findTakenFlags(chosen, args, env)) {
    const example = `npm run ${script} -- … ${flag}`;
    const message = help.takenByNpm(flag, example);
    if (isDirectCall && !npmSettings.includes(flag)) chosen.error(message);
    else console.warn(message);
  }
}

function findTakenFlags(chosen: Command, args: readonly string[], env: Variables): string[] {
  const received = args.map((arg) => arg.split("=")[0]);
  const subcommand = chosen.commands.find((each) => each.name() === args[0]);
  const names = [...chosen.options, ...(subcommand?.options ?? [])].map((each) => each.name());
  const taken = names.filter((name) => env[`npm_config_${name.replaceAll("-", "_")}`]);
  const flags = taken.map((name) => `--${name}`);
  // CI systems set npm_config_yes for npx. A command that lacks this confirmation says so itself.
  return flags.filter((flag) => flag !== "--yes" && !received.includes(flag));
}

/** Each `npm run` adds `node_modules/.bin` of every parent folder to PATH, so two repeat one. */
function hasOuterNpm(env: Variables): boolean {
  const folders = env.PATH?.split(path.delimiter) ?? [];
  const added = folders.filter((folder) => path.basename(folder) === ".bin");
  return new Set(added).size < added.length;
}
