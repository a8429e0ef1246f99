/**
 * `npm run doctor -- pods.json events.json`: diagnoses saved kubectl output. See
 * docs/real-cluster.md.
 */
import { readFile } from "node:fs/promises";
import path from "node:path";
import { buffer } from "node:stream/consumers";
import { runDoctor } from "./run";
import { terminalLocale } from "../../shared/grading/messages";

// npm runs scripts in the project's folder, but paths are relative to where the command was typed.
const cwd = process.env.INIT_CWD ?? process.cwd();
const { code, output } = await runDoctor(
  process.argv.slice(2),
  terminalLocale(process.env),
  (file) => (file === "-" ? buffer(process.stdin) : readFile(path.resolve(cwd, file))),
);
if (code === 2) console.error(output);
else console.log(output);
process.exitCode = code;
