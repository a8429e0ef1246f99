/** `node scripts/build-tools/run-bundled.mjs <script> [arguments]` runs a TypeScript script, as the launcher runs a command. */
import path from "node:path";
import { bundle } from "../../lib/config/bundle.mjs";
import { importSource } from "../launcher/load.mjs";

const script = path.resolve(process.argv[2]);
process.argv.splice(1, 2, script);
await importSource(script, { build: bundle });
