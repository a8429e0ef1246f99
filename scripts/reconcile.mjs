#!/usr/bin/env node
/** The launcher of every command: `reconcile <command>` in the package, and `npm run <command>` in a checkout or a course. */
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { fail, isCheckout, root, runCommand, startCommand } from "./bootstrap.mjs";
import { currentCourse, runForCourse } from "./shared/course/run";
import { copyGuides, guidesFolder } from "./shared/guides";

const usage = `Usage: npx --no-install reconcile [command]

  start                     serves the site; its data is in the folder data/ here. The command if none is named
  export [<folder>]         writes the course as static files, for any file host (--url <URL>)
  grade <lab> <files…>      grades files in the server's sandbox (--json, --seed N, --lang zh)
  check [<id>…]             proves that each lab and mission does what it says
  doctor <files…>           explains why pods aren't running, from saved kubectl output
  cluster [--parts <dir>]   serves a cluster of your own parts to real kubectl
  run <part>                runs your code against a real cluster (--kubeconfig <file>; run --help says more)
  backup [<file>]           the whole site's data in one file; the site may be running
  restore <file>            puts a backup in place of what is there; the site must be stopped
  admin <command>           manages accounts, and shows the queue, settings and audit log
  --help, --version

For authors (docs/own-course.md):
  new course <folder>       starts a course of your own (--language en|zh). Run the others in its folder
  import <notes> [<folder>] turns a folder of Markdown notes into a course, or adds it to one
  new lesson|lab|mission    adds the first files of one
  override <lesson|lab>     copies a built-in text into the course, for editing
  dev                       previews the course, and follows your edits
  generate [<lab>…], stamp-translation <lesson>, check-content [<id>…], mission <id>, mutant, mutate
  reading-time [<lesson>…]  prints the minutes, words and predictions of lessons
  docs                      updates the course's copy of the guides, in ${guidesFolder}/
  build                     builds the course into .reconcile/site
  update                    builds the course, lists whom it affects, and switches the running site to it (--dry-run, --yes)

For students who work in their own editor (test --help says more):
  login <address>, logout, get <lab>, test [--watch] [--only <test>] [--inspect], submit, status
  get --all, new controller [<folder>]

Settings, such as PORT=8080, go in the file .env here, or in the environment.
Keep --no-install: the package "reconcile" on the npm registry is somebody else's.
`;

/** In the package, these need a course to work on. */
const authoring = [
  ...["build", "new", "generate", "stamp-translation", "check-content", "reading-time"],
  ...["mission", "mutant", "mutate", "gallery", "scenes", "figure-heights"],
];
/** Names from earlier releases. */
const aliases = new Map([["figure-room", "figure-heights"]]);

// Guides and messages show `npm run check -- <id>`. The same words work without npm.
if (process.argv[3] === "--") process.argv.splice(3, 1);
const [typed = "start", ...args] = process.argv.slice(2);
const command = aliases.get(typed) ?? typed;
// Relative paths start from where the command was typed. `npm run` has left that folder for the checkout's root.
const fromNpmScript = process.cwd() === root && process.env.npm_command?.startsWith("run");
if (!fromNpmScript) process.env.INIT_CWD = process.cwd();
const inCourse = existsSync("content/course.yaml") && !existsSync("scripts/reconcile.mjs");
if (inCourse) process.env.COURSE_DIR ??= process.cwd();
if (inCourse || !isCheckout) process.env.RECONCILE_FOLDER ??= process.cwd();

if (["doctor", "cluster", "run", "admin", "override", "import"].includes(command))
  await runCommand(command, args);
else if (command === "new" && args[0] === "controller")
  await runCommand("student", [command, ...args]);
else if (["login", "logout", "get", "test", "submit", "status"].includes(command))
  await runCommand("student", [command, ...args]);
else if (command === "export") {
  process.argv.splice(2, 1);
  await import("./commands/export/main");
} else if (args.includes("--help") && command !== "grade" && !fromNpmScript) help();
else if (command === "start") await import("./commands/start/main");
else if (command === "docs") docs();
else if (command === "new" && args[0] === "course") await runCommand(command, args);
else if (["grade", "check", "dev", "update", ...authoring].includes(command)) await runOnCourse();
else if (isCheckout && command === "validate") await runCommand(command, args);
else if (command === "backup" || command === "restore")
  await runCommand("data", [command, ...args]);
else if (["help", "--help", "-h"].includes(command)) help();
else if (["version", "--version", "-v"].includes(command))
  console.log(JSON.parse(readFileSync(path.join(root, "package.json"), "utf8")).version);
else {
  process.stderr.write(`There is no command "${command}".\n\n${usage}`);
  process.exitCode = 2;
}

/** Runs a command on the course that is here or that COURSE_DIR names, and otherwise on the built-in one. */
async function runOnCourse() {
  const isSite = command === "dev" || command === "update";
  const course = currentCourse();
  if (!course && !isCheckout && command !== "grade" && command !== "check")
    fail(
      `${command} works on a course of your own, and this folder has no content/course.yaml.\nGo to your course's folder, or create one: ${startCommand} new course <folder>`,
    );
  if (isSite) await import(`./${command}.mjs`);
  else if (course) process.exit(await runForCourse(course, command, args));
  else await runCommand(command, args);
}

function docs() {
  copyGuides(process.env.INIT_CWD ?? ".");
  console.log(`The guides are in ${guidesFolder}/docs. Its README.md lists them.`);
}

function help() {
  process.stdout.write(usage);
}
