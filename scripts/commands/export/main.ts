/** Builds the site if its sources have changed, and has export.server.ts write it as static files. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { importFromServer } from "../../launcher/load.mjs";
import { fail, say } from "../../launcher/output.mjs";
import { buildWithoutDrafts } from "../../shared/site/without-drafts";
import { typedPath } from "../../shared/typed-path";
import { exportSettings } from "./settings";
import type * as server from "./export.server";
import { currentCourse } from "../../shared/course/current";
import { runForCourse } from "../../shared/course/run";
import { checkOutputFolder, writeOutputFolder } from "./output-folder";
import { serverSettings } from "../../shared/settings/setting-names";

export default async function main(name: string, { url }: { url?: string }): Promise<never> {
  const folder = typedPath(name);
  try {
    checkOutputFolder(folder);
    await build();
    if (process.env.REQUIRE_SIGN_IN === "1") {
      say(
        "! REQUIRE_SIGN_IN does not apply to static files. Anyone who can reach them can read them.",
      );
    }
    isolateFromSite();
    const started = performance.now();
    const { exportSite }: typeof server = await importFromServer("export.mjs");
    const { pages, files, bytes, warnings } = await writeOutputFolder(folder, (target) =>
      exportSite(target, url),
    );
    for (const warning of warnings) say(`! ${warning}`);
    const seconds = Math.round((performance.now() - started) / 1000);
    console.log(
      `Exported ${pages} pages to ${folder}: ${files} files, ${(bytes / 1e6).toFixed(1)} MB, in ${seconds} s.`,
    );
    console.log(
      "Static files use no database, and have no accounts or verified passes. For those, run a server.",
    );
  } catch (error) {
    fail(`The export failed. ${(error as Error).message}`);
  }
  // Next leaves timers running.
  process.exit(0);
}

async function build(): Promise<void> {
  const course = currentCourse();
  if (!course) {
    process.env.RECONCILE_ROOT = await buildWithoutDrafts();
    return;
  }
  if ((await runForCourse(course, { kind: "build" })) !== 0)
    fail("The course could not be built (see above).");
  process.env.RECONCILE_ROOT = path.join(course.workspace, "site");
}

/** The pages must never be rendered with a running site's database, secrets or other settings. */
function isolateFromSite(): void {
  for (const name of serverSettings) if (!exportSettings.test(name)) delete process.env[name];
  const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile-export-"));
  process.on("exit", () => rmSync(dataDir, { recursive: true, force: true }));
  Object.assign(process.env, { DATA_DIR: dataDir, NODE_ENV: "production" });
}
