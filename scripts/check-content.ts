/** Earlier releases documented this path. The command is now `npm run check-content`. */
import { handOver } from "./launcher/launch.mjs";

await handOver(["check-content", ...process.argv.slice(2)]);
