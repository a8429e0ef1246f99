/** The path of `npm test` in earlier releases. */
import { launch } from "./launcher/launch.mjs";

await launch(["validate", ...process.argv.slice(2)]);
