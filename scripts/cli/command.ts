/** How a file in scripts/commands declares its command. See "Add a command" in CONTRIBUTING.md. */
import path from "node:path";
import { Command, type OptionValues } from "commander";
import { finished, startNode } from "../launcher/children.mjs";
import { importFromServer, importSource } from "../launcher/load.mjs";
import { fail } from "../launcher/output.mjs";
import { comesBuilt, isCheckout, isRelease, root, startCommand } from "../launcher/root.mjs";
import { type CourseUse, currentCourse } from "../shared/course/current";
import { checkSettings, loadSettings, nodeSettings } from "../shared/settings/load";
import { help, translate } from "./language";

/** The headings of `reconcile --help`, in order. */
export const groups = {
  hosts: "For hosts:",
  authors: "For authors (docs/own-course.md):",
  students: help.forStudents,
  contributors: "In a git checkout:",
} as const;

/** The preconditions of a command's action. */
export interface Needs {
  /** The settings that stop the command if they are in doubt. With `false`, `.env` is not even read. */
  readonly settings?: RegExp | false;
  /** How it works on a course of one's own. Without one, a checkout gives it the built-in course. */
  readonly course?: CourseUse;
  /** Whether it uses development tools, which the package lacks. */
  readonly checkout?: true;
}

/** A Commander command. Wrong arguments end it with exit code 2, before its needs are looked at, which may depend on its options. */
export function command(
  name: string,
  summary: string,
  needs: Needs | ((options: OptionValues) => Needs) = {},
): Command {
  const self = new Command(name);
  const hint = () =>
    `${translate("Usage:")} ${self.createHelp().commandUsage(self)}\n${help.forDetails}`;
  return self
    .description(summary)
    .helpOption("-h, --help", help.options.help)
    .configureHelp({ styleTitle: translate })
    .configureOutput({ outputError: (error, write) => write(`${translate(error)}${hint()}\n`) })
    .exitOverride(({ exitCode }) => process.exit(exitCode && 2))
    .hook("preAction", () =>
      prepareNeeds(name, typeof needs === "function" ? needs(self.opts()) : needs),
    );
}

function prepareNeeds(name: string, { settings, course, checkout }: Needs): Promise<void> | void {
  if (checkout && !isCheckout)
    fail(`${name} needs a git checkout of Reconcile, for its development tools.`);
  const shell = { ...process.env };
  if (settings) checkSettings(settings);
  else if (settings !== false) loadSettings();
  // A site's commands do their work in child processes, which get these anyway.
  const hasNewNodeSettings = Object.entries(nodeSettings()).some(
    ([key, value]) => value !== shell[key],
  );
  if (hasNewNodeSettings && course !== "site") return restart(shell);
  if (!course || process.env.RECONCILE_IN_COURSE) return;
  const ownCourse = currentCourse();
  if (!ownCourse && !isCheckout && course !== "optional" && course !== "published") {
    fail(
      `${name} works on a course of your own, and this folder has no content/course.yaml.\nGo to your course's folder, or create one: ${startCommand} new course <folder>`,
    );
  }
  if (!ownCourse && course === "published") return restartWithoutDrafts();
  if (!ownCourse || course === "site") return;
  const task = { kind: "command", use: course, checkout, args: process.argv.slice(2) } as const;
  return import("../shared/course/run").then(async ({ runForCourse }) =>
    process.exit(await runForCourse(ownCourse, task)),
  );
}

/** Runs the command again, with Node's settings from `.env` added to the shell's. */
async function restart(shell: NodeJS.ProcessEnv): Promise<never> {
  const env: NodeJS.ProcessEnv = { ...shell, ...nodeSettings(), RECONCILE_SETTINGS_CHECKED: "1" };
  const args = [path.join(root, "scripts", "reconcile.mjs"), ...process.argv.slice(2)];
  process.exit(await finished(startNode(args, { cwd: env.INIT_CWD, env, stdio: "inherit" })));
}

/** If the checkout has drafts, runs the command in the copy that lacks them. */
async function restartWithoutDrafts(): Promise<void> {
  const { findSourcesToPublish, runIn } = await import("../shared/site/without-drafts");
  const folder = await findSourcesToPublish();
  if (folder !== root) process.exit(await runIn(folder, process.argv.slice(2)));
}

/** Makes an action that loads a module, and passes Commander's arguments to its default export. */
export function lazily<Args extends unknown[]>(
  load: () => Promise<{ default: (...args: Args) => void | Promise<void> }>,
): (...args: Args) => Promise<void> {
  return async (...args) => (await load()).default(...args);
}

/** Loads a `*.server.ts` file. Where the site comes built, its bundle is beside the server's packages. */
export function importServerCode<Module>(file: string): Promise<Module> {
  return comesBuilt || isRelease
    ? importFromServer(`${path.basename(file, ".server.ts")}.mjs`)
    : importSource(file);
}
