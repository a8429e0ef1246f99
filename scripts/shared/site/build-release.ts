/** Builds a release from a checkout, a course or the package. */
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { writeFileAtomic } from "@/lib/files";
import { addRefusals, readRefusals } from "@/lib/lab-folder/refusals";
import { fail } from "../../launcher/output.mjs";
import { findLastBuild, isCheckout, releaseRecord, root } from "../../launcher/root.mjs";
import type { Course } from "../course/current";
import { runForCourse } from "../course/run";
import { writeSite } from "../course/site";
import { checkoutSteps } from "./build";
import { linkTree } from "./link-files";
import { digestSources } from "./release-sources";
import { buildWithoutDrafts } from "./without-drafts";

/**
 * Runs the whole build, and writes its result to the folder `release`. Exits if the build fails.
 * @param refusalsFolder as for a course's task. It must have a checkout's refused labs already
 */
export async function buildRelease(
  release: string,
  course: Course | undefined,
  refusalsFolder?: string,
): Promise<void> {
  const sources = digestSources(course);

  if (course) {
    if ((await runForCourse(course, { kind: "release", target: release, refusalsFolder })) !== 0)
      fail("The course could not be built (see above).");
  } else {
    const folder = await buildWithoutDrafts(checkoutSteps, readRefusals(refusalsFolder));
    writeSite({ folder, hasOwnServer: true }, release, true);
  }
  addRefusals(release, readRefusals(refusalsFolder));
  completeRelease(release, sources);
}

/**
 * Makes a written site independent of the installation, which git or npm may replace.
 * @param sources their digest from before the build
 */
export function completeRelease(release: string, sources: string): void {
  linkTree(path.join(findLastBuild(), "build", "tools"), path.join(release, "build", "tools"));
  if (!isCheckout) addInstalled("libsql", root, path.join(release, ".next", "standalone"));
  writeFileAtomic(path.join(release, releaseRecord), sources);
}

/** The package's server lacks native code, which npm installs for each system as optional dependencies. */
function addInstalled(name: string, dependent: string, server: string): void {
  const places = createRequire(path.join(dependent, "package.json")).resolve.paths(name) ?? [];
  const found = places.map((place) => path.join(place, name)).find((each) => existsSync(each));
  if (!found) return;

  const folder = realpathSync(found);
  linkTree(folder, path.join(server, "node_modules", name));
  const { optionalDependencies = {} } = JSON.parse(
    readFileSync(path.join(folder, "package.json"), "utf8"),
  ) as { optionalDependencies?: object };
  for (const each of Object.keys(optionalDependencies)) addInstalled(each, folder, server);
}
