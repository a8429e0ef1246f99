/** The path of `npm run export` in earlier releases. */
import { launch } from "./launcher/launch.mjs";

await launch(["export", ...process.argv.slice(2)]);
