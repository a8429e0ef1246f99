/** The path of `npm test` in earlier releases. */
import { runCommand } from "./bootstrap.mjs";

await runCommand("validate", process.argv.slice(2));
