/** Runs scripts/commands/update/affected.server.ts from the bundle of the release that `update` has built. */
import { runBuilt } from "./bootstrap.mjs";

process.env.NODE_ENV = "production";
await runBuilt("affected.mjs");
