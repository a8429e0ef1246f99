/** `reconcile run`: a student's code against a real API server. Exit code 2: it couldn't start. */
import { onClosedOutput } from "../shared/closed-output";
import { runCommandLine } from "./run/main";

// A clean-up finishes even if nobody reads its output. A running part stops itself.
onClosedOutput(() => {});

process.exit(await runCommandLine(process.argv.slice(2), process.env.INIT_CWD ?? process.cwd()));
