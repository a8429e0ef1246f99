/** The path of `npm run start` in earlier releases. */
import { launch } from "./launcher/launch.mjs";

await launch(["start", ...process.argv.slice(2)]);
