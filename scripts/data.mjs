/** `reconcile backup` and `reconcile restore`, under the name that hosts use in containers. */
import { launch } from "./launcher/launch.mjs";

await launch(process.argv.length > 2 ? process.argv.slice(2) : ["--help"]);
