/** `reconcile admin`, under the name that hosts use in containers. */
import { launch } from "./launcher/launch.mjs";

await launch(["admin", ...process.argv.slice(2)]);
