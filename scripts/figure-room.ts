/** Earlier releases documented this path. The command is now `npm run figure-heights`. */
import { handOver } from "./launcher/launch.mjs";

await handOver(["figure-room", ...process.argv.slice(2)]);
