/** Builds the site if its sources have changed, and has export.server.ts write it as static files. */
import { accessSync, constants, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { messageOf } from "@/lib/contract/message-of";
import { roomForGarbage } from "../../build-tools/run-node";
import { fail, say } from "../../launcher/output.mjs";
import { comesBuilt, root } from "../../launcher/root.mjs";
import { type Course, currentCourse } from "../../shared/course/current";
import { runForCourse } from "../../shared/course/run";
import { serverSettings } from "../../shared/settings/setting-names";
import { checkoutSteps } from "../../shared/site/build";
import { savedRendersName } from "../../shared/site/served-files";
import { runProgram } from "../../shared/site/server";
import { buildWithoutDrafts } from "../../shared/site/without-drafts";
import { typedPath } from "../../shared/typed-path";
import { checkOutputFolder } from "./output-folder";
import { exportSettings, type ExportTask } from "./settings";

export default async function main(name: string, { url }: { url?: string }): Promise<never> {
  const folder = typedPath(name);
  const course = currentCourse();
  let site: string;
  try {
    checkOutputFolder(folder);
    site = await build(course);
  } catch (error) {
    return fail(`The export failed. ${messageOf(error)}`);
  }

  if (process.env.REQUIRE_SIGN_IN === "1") {
    say(
      "! REQUIRE_SIGN_IN does not apply to static files. Anyone who can reach them can read them.",
    );
  }
  isolateFromSite();

  const task: ExportTask = {
    folder,
    publicUrl: url,
    savedFolder: prepareSavedFolder(course),
    hasAllPublicFiles: !course && !comesBuilt,
  };
  process.exit(await runProgram(site, ...roomForGarbage, "export.mjs", JSON.stringify(task)));
}

/** Resolves to the folder of the built site. */
async function build(course: Course | undefined): Promise<string> {
  if (!course) return buildWithoutDrafts(checkoutSteps);

  if ((await runForCourse(course, { kind: "build" })) !== 0)
    fail("The course could not be built (see above).");
  return path.join(course.workspace, "site");
}

/** Undefined in a read-only folder, and for the package's own course, which nobody edits. */
function prepareSavedFolder(course: Course | undefined): string | undefined {
  if (!course && comesBuilt) return undefined;

  const folder = path.join(course?.workspace ?? root, "build", savedRendersName);
  try {
    mkdirSync(folder, { recursive: true });
    accessSync(folder, constants.W_OK);
    return folder;
  } catch {
    return undefined;
  }
}

/** The pages must never be rendered with a running site's database, secrets or other settings. */
function isolateFromSite(): void {
  for (const name of serverSettings) if (!exportSettings.test(name)) delete process.env[name];
  const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile-export-"));
  process.on("exit", () => rmSync(dataDir, { recursive: true, force: true }));
  process.env.DATA_DIR = dataDir;
}
