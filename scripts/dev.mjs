/** The path of `npm run dev` in earlier releases. */
import { launch } from "./launcher/launch.mjs";

await launch(["dev", ...process.argv.slice(2)]);
