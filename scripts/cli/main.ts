/** The launcher hands over to this file, with the arguments in `process.argv`. */
import { endWithNpm } from "../launcher/children.mjs";
import { argumentsOf, program } from "./program";

endWithNpm();
await program.parseAsync(argumentsOf(process.argv.slice(2), process.env), { from: "user" });
