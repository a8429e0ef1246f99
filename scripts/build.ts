/** `reconcile build` for the platform itself, with the packages that are installed. */
import { handOver } from "./launcher/launch.mjs";

process.env.COURSE_DIR = "";
await handOver(["build", ...process.argv.slice(2)]);
