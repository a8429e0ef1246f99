import { execFileSync } from "node:child_process";
import { root } from "@/scripts/launcher/root.mjs";

/** Vitest's global setup. It builds the database client, labs and lessons, which tests read. */
export default function buildAssets(): void {
  execFileSync(process.execPath, ["scripts/build.ts", "--assets"], {
    cwd: root,
    stdio: "inherit",
  });
}
