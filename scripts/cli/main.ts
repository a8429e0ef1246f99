/** The launcher hands over to this file, with the arguments in `process.argv`. */
import { NotUtf8Error } from "@/lib/contract/utf8";
import { endWithNpm } from "../launcher/children.mjs";
import { fail } from "../launcher/output.mjs";
import { argumentsOf, program } from "./program";

endWithNpm();
// A command that continues in another process passes these arguments on.
process.argv.splice(2, Infinity, ...argumentsOf(process.argv.slice(2), process.env));
await program.parseAsync().catch((error: unknown) => {
  if (error instanceof NotUtf8Error) fail(error.message);
  throw error;
});
