import { version } from "@/package.json";
import * as table from "../commands";
import { command, groups } from "./command";
import { translate } from "./language";
import { checkOptionsTakenByNpm } from "./npm-options";

const order = Object.values(groups);

export const program = command("reconcile", "Without a command, it serves the site.", {
  settings: false,
})
  .enablePositionalOptions()
  .version(version, "-v, --version", "prints the version")
  .helpCommand(false)
  .configureHelp({
    styleTitle: translate,
    sortSubcommands: true,
    subcommandTerm: (each) => each.name(),
  })
  .addHelpText(
    "after",
    `
Every command has its own --help. Settings, such as PORT=8080, go in the file .env here, or in the environment.
With npm run, put -- before a command's options. With npx, keep --no-install: the package "reconcile" on the npm registry is somebody else's.`,
  );
const rank = (group: string) => order.findIndex((each) => each === group);
for (const each of Object.values(table).sort((a, b) => rank(a.helpGroup()) - rank(b.helpGroup())))
  program.addCommand(each);

/** Rewrites the forms that npm causes, and the words `help` and `version`, to the one that Commander reads. */
export function argumentsOf(
  typed: readonly string[],
  env: Record<string, string | undefined>,
): string[] {
  const [name = "start", ...args] = typed;
  // Guides and messages show `npm run check -- <id>`. The same words work without npm.
  if (args[0] === "--") args.shift();
  // Without that `--`, npm takes this flag for itself, and a command would run for real.
  if (env.npm_command?.startsWith("run") && env.npm_config_dry_run === "true")
    args.push("--dry-run");
  delete env.npm_config_dry_run;
  if (name === "version") return ["--version"];
  if (name === "help") return [...args, "--help"];
  if (name === "admin" && args.length === 0) return [name, "--help"];
  const chosen = program.commands.find((each) => each.name() === name);
  if (chosen) checkOptionsTakenByNpm(chosen, args, env);
  return [name, ...args];
}
