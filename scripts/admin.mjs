/** `reconcile admin`, under the name that hosts use in containers. */
import { runCommand } from "./bootstrap.mjs";

await runCommand("admin", process.argv.slice(2));
