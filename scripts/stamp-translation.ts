/** Earlier releases documented this path. The command is now `npm run stamp-translation`. */
import { handOver } from "./launcher/launch.mjs";

await handOver(["stamp-translation", ...process.argv.slice(2)]);
