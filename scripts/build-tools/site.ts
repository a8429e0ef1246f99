/** Next's build of the site. The server's code is minified here: Next writes many of its chunks a dozen times, and would minify each. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { transform } from "esbuild";
import { root } from "../root.mjs";
import { CommandFailed, runNode } from "./run-node";

const built = path.join(root, ".next");
try {
  await runNode([path.join(root, "node_modules/next/dist/bin/next"), "build"], root, {
    RECONCILE_REBUILD: existsSync(path.join(built, "BUILD_ID")) ? "1" : "",
  });
} catch (error) {
  if (!(error instanceof CommandFailed)) throw error;
  console.error(error.output);
  process.exit(1);
}
await minify(path.join(built, "standalone", ".next", "server", "chunks"));

async function minify(folder: string): Promise<void> {
  const filesByCode = new Map<string, string[]>();
  for (const name of readdirSync(folder, { recursive: true, encoding: "utf8" })) {
    if (!name.endsWith(".js")) continue;
    const file = path.join(folder, name);
    const code = readFileSync(file, "utf8");
    filesByCode.set(code, [...(filesByCode.get(code) ?? []), file]);
  }
  await Promise.all(
    [...filesByCode].map(async ([code, files]) => {
      const small = await transform(code, { minify: true, target: "node20", logLevel: "error" });
      for (const file of files) writeFileSync(file, small.code);
    }),
  );
}
