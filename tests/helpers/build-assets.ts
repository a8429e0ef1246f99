import { execFileSync } from "node:child_process";
import { root } from "@/scripts/launcher/root.mjs";

/** Vitest's global setup. It builds the database client, labs and lessons, which tests read. */
export default function buildAssets(): void {
  execFileSync(process.execPath, ["scripts/reconcile.mjs", "build", "--assets"], {
    cwd: root,
    // The checkout's `.env` may name a course.
    env: { ...process.env, COURSE_DIR: "" },
    stdio: "inherit",
  });
}
