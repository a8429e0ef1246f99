/** Generates a database client for each provider from prisma/schema.prisma into lib/db/generated. Needs no network. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { providers, schemaSource } from "@/lib/db/schema-source";
import { root } from "../launcher/root.mjs";
import { CommandFailed, runNode } from "./run-node";

mkdirSync(path.join(root, "build"), { recursive: true });
const folder = mkdtempSync(path.join(root, "build", "prisma-"));
try {
  // Side by side, since the site's build waits for both.
  await Promise.all(providers.map(generate));
} catch (error) {
  if (!(error instanceof CommandFailed)) throw error;
  console.error(`${error.message}:\n${error.output}`);
  process.exitCode = 1;
} finally {
  rmSync(folder, { recursive: true, force: true });
}

function generate(provider: (typeof providers)[number]): Promise<void> {
  const file = path.join(folder, `${provider}.prisma`);
  const output = path.join(root, "lib", "db", "generated", provider);
  writeFileSync(
    file,
    schemaSource(root, provider).replace(/output( +)= ".*"/, `output$1= ${JSON.stringify(output)}`),
  );
  const prisma = path.join(root, "node_modules", "prisma", "build", "index.js");
  // In the root, Prisma would load prisma.config.ts, and a build must not depend on the settings.
  return runNode([prisma, "generate", "--schema", file], folder, {
    // Generating needs no schema engine, but the command would download one unless it is told of a binary.
    PRISMA_SCHEMA_ENGINE_BINARY: process.execPath,
    PRISMA_HIDE_UPDATE_MESSAGE: "1",
    CHECKPOINT_DISABLE: "1",
  });
}
