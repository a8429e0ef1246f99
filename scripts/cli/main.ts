/** The launcher hands over to this file, with the arguments in `process.argv`. */
import { endWithNpm } from "../launcher/children.mjs";
import { argumentsOf, program } from "./program";

endWithNpm();
// A command that continues in another process passes these arguments on.
process.argv.splice(2, Infinity, ...argumentsOf(process.argv.slice(2), process.env));
await program.parseAsync();
