/** `reconcile backup` and `reconcile restore`, under the name that hosts use in containers. */
import { runCommand } from "./bootstrap.mjs";

await runCommand("data", process.argv.slice(2));
