#!/usr/bin/env node
/** `reconcile <command>` in the package, and `npm run <command>` in a checkout or a course. scripts/commands has the commands. */
import { existsSync } from "node:fs";
import { launch } from "./launcher/launch.mjs";
import { isCheckout, root } from "./launcher/root.mjs";

// Relative paths start from where the command was typed. `npm run` has left that folder for the checkout's root.
const fromNpmScript = process.cwd() === root && process.env.npm_command?.startsWith("run");
if (!fromNpmScript) process.env.INIT_CWD = process.cwd();
const inCourse = existsSync("content/course.yaml") && !existsSync("scripts/reconcile.mjs");
if (inCourse) process.env.COURSE_DIR ??= process.cwd();
if (inCourse || !isCheckout) process.env.RECONCILE_FOLDER ??= process.cwd();

await launch(process.argv.slice(2));
