/** Every folder of a student's has the commands as npm scripts. Unlike `npx`, a script never asks the registry. */
const commands = [
  "test",
  "submit",
  "get",
  "status",
  "login",
  "logout",
  "cluster",
  "run",
  "new",
  "doctor",
];

/** The name of a command's script if the student has a script of their own with its name. */
export const spareNameOf = (command: string): string => `reconcile:${command}`;

export interface PackageFile {
  readonly scripts?: Readonly<Record<string, string>> | undefined;
  readonly [field: string]: unknown;
}

/** Whether we wrote this script, or `npm init` did. */
const isReplaceable = (script: string): boolean =>
  /^(?:reconcile|node ".*reconcile\.mjs") \w+$|^echo "Error: no test specified"/.test(script);

/**
 * Adds the commands to a package.json, and keeps the student's own scripts and fields.
 * @param launcher the shell's words that start the commands
 */
export function addCommands(file: PackageFile, launcher = "reconcile"): PackageFile {
  const scripts = { ...file.scripts };
  for (const command of commands) {
    const isFree = scripts[command] === undefined || isReplaceable(scripts[command]);
    scripts[isFree ? command : spareNameOf(command)] = `${launcher} ${command}`;
  }
  return { ...file, scripts };
}

export function printPackageFile(file: PackageFile, indent = "  "): string {
  return `${JSON.stringify(file, null, indent)}\n`;
}
