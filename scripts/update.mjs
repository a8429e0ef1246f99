/** The path of `npm run update` in earlier releases. */
import { launch } from "./launcher/launch.mjs";

await launch(["update", ...process.argv.slice(2)]);
