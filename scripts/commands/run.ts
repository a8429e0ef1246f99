/** `reconcile run`: a student's code against a real API server. Exit code 2: it couldn't start. */
import { runCommandLine } from "./run/command";

process.exit(await runCommandLine(process.argv.slice(2), process.env.INIT_CWD ?? process.cwd()));
