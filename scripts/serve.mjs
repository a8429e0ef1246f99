/**
 * Starts the server that the last build made. `npm start` comes here after it has built; tests and containers directly.
 * docs/self-hosting.md has the environment variables that it reads.
 */
import { checkSettings, runBuilt } from "./bootstrap.mjs";

checkSettings();
process.env.NODE_ENV = "production";
await runBuilt("serve.mjs");
