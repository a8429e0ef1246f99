/** The launcher checks Node, installs, and hands over to scripts/cli. It is JavaScript because it runs before any package exists. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import "./check-node.mjs";
import { ensureInstalled, isInstalled } from "./install.mjs";
import { importBuilt, importSource } from "./load.mjs";
import { comesBuilt, isImage, isRelease, root } from "./root.mjs";
import { chooseSiteFolder, findPublished, findReleases, siteFolder } from "./site-folder.mjs";

/** These use the site's database, so they run the published version, whatever is in the folder. */
const commandsOfRelease = ["start", "admin", "backup", "restore"];

/**
 * The launcher of a later version calls this function in a release, so its path and arguments must not change.
 * @param {string[]} args a command's name and arguments
 */
export async function launch(args) {
  if (isRelease) return handOver(args);

  chooseSiteFolder();
  const release = findReleaseFor(args[0] ?? "start");
  if (release) return launchRelease(release, args);

  const asksForHelp = args.length === 1 && ["--help", "-h", "help"].includes(args[0]);
  if (asksForHelp && !comesBuilt && !isInstalled()) return printShortHelp();
  if (!comesBuilt) await ensureInstalled();
  await handOver(args);
}

function findReleaseFor(command) {
  const hasOwnSite = isImage || process.env.RECONCILE_ROOT;
  if (hasOwnSite || !commandsOfRelease.includes(command)) return undefined;
  return findPublished(findReleases());
}

async function launchRelease(release, args) {
  process.env.RECONCILE_FOLDER = siteFolder();
  process.env.RECONCILE_INSTALLATION = root;
  const launcher = path.join(release, "scripts", "launcher", "launch.mjs");
  await (await import(pathToFileURL(launcher).href)).launch(args);
}

/** The full help needs the packages, so this one takes the commands' names from package.json. */
function printShortHelp() {
  const { scripts } = JSON.parse(readFileSync(path.join(root, "package.json"), "utf8"));
  const commands = Object.keys(scripts).filter((name) => scripts[name].endsWith(`.mjs ${name}`));
  console.log(`Usage: npm run <command> -- [options]

npm start serves the site. The commands are: ${commands.join(", ")}.

The first command installs the dependencies, which takes a minute or two. After that, --help describes each command.`);
}

/**
 * Runs a command with the packages that are installed.
 * @param {string[]} args
 */
export async function handOver(args) {
  process.argv.splice(2, Infinity, ...args);
  process.env.INIT_CWD ??= process.cwd();
  // An update removes the release, and a process must not lose its working directory.
  process.chdir(isRelease ? siteFolder() : root);
  if (comesBuilt || isRelease) await importBuilt(path.join(root, "build", "tools", "main.mjs"));
  else await importSource("scripts/cli/main.ts");
}
