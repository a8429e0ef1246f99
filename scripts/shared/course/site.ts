import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
} from "node:fs";
import path from "node:path";
import { draftsRecord } from "@/lib/content/course/left-out-drafts";
import { languagesIn } from "@/lib/content/course/languages";
import { manifestFile } from "@/lib/content/course/manifest";
import { contentCheckFile } from "@/lib/content/files/built-files";
import { writeFileAtomic } from "@/lib/files";
import { readOwnParts } from "../../build-tools/project";
import { sourceFiles } from "../../build-tools/project-files";
import { fail } from "../../launcher/output.mjs";
import { isCheckout, root as platform } from "../../launcher/root.mjs";
import { linkFile, linkTree } from "../site/link-files";
import { listReleases } from "../site/releases";
import { servedBuildFolders } from "../site/served-files";
import { findDrafts } from "./find-drafts";
import { labIds } from "@/lib/lab-folder/ids";
import { isVitestLab, listTestFiles } from "@/lib/grader/publish/vitest/folder";

/** The files and folders of a lab's source that are copied into the site. */
const labPart = /^(lab\.ts|hints|instructions|mutants\.yaml|solution|README(\.\w+)?\.md)$/;

/**
 * Collects everything that a server reads from a built workspace or checkout, so that later commands
 * cannot disturb a running site. A server takes `target` as RECONCILE_ROOT.
 *
 * @param workspace.hasOwnServer whether Next has built the site there, and not only in the platform's folder
 * @param withServer whether to include the server's own code
 */
export function writeSite(
  workspace: { readonly folder: string; readonly hasOwnServer: boolean },
  target: string,
  withServer: boolean,
): void {
  const stagingFolder = `${target}.new`;
  const earlierReleases = listReleases(path.dirname(target));
  const copy = (from: string, names: readonly string[]) => {
    for (const file of sourceFiles(from, names))
      copySource(from, file, stagingFolder, earlierReleases);
  };
  const listParts = (id: string): string[] => {
    const folder = path.join(workspace.folder, "labs", id);
    // The server recognizes a Vitest lab by its test files.
    const tests = isVitestLab(folder) ? listTestFiles(folder).map(({ name }) => name) : [];
    const parts = readdirSync(folder).filter((name) => labPart.test(name));
    const others = tests.filter((name) => !name.startsWith("solution/"));
    return [...parts, ...others].map((name) => `labs/${id}/${name}`);
  };
  rmSync(stagingFolder, { recursive: true, force: true });
  copy(platform, ["package.json", "LICENSE", "NOTICE", "prisma"]);
  copy(workspace.folder, [manifestFile, "public", ...labIds(workspace.folder).flatMap(listParts)]);
  if (existsSync(path.join(workspace.folder, draftsRecord))) keepOnlyLanguages(stagingFolder);
  for (const name of ["public/_reconcile", ...servedBuildFolders]) {
    const output = path.join(workspace.folder, name);
    if (existsSync(output)) linkTree(output, path.join(stagingFolder, name));
  }
  if (withServer) {
    copy(workspace.folder, [contentCheckFile]);
    const launcher = readdirSync(path.join(platform, "scripts")).filter((name) =>
      name.endsWith(".mjs"),
    );
    copy(
      platform,
      ["launcher", ...launcher].map((name) => `scripts/${name}`),
    );
    const server = path.join(".next", "standalone");
    const owner = workspace.hasOwnServer ? workspace.folder : platform;
    // A checkout has all published files in public/. The server's copy of them may be older.
    const skipped = isCheckout && !readOwnParts(workspace.folder) ? ["public/_reconcile"] : [];
    linkTree(path.join(owner, server), path.join(stagingFolder, server), skipped);
  }
  refuseDrafts(workspace.folder, stagingFolder);
  rmSync(target, { recursive: true, force: true });
  renameSync(stagingFolder, target);
}

/** The author's course.yaml names the drafts, and a server reads only the languages from it. */
function keepOnlyLanguages(site: string): void {
  const file = path.join(site, manifestFile);
  writeFileAtomic(file, `languages: [${languagesIn(readFileSync(file, "utf8")).join(", ")}]\n`);
}

/** A folder without drafts is built in place, so one that was saved meanwhile may be in the build. */
function refuseDrafts(source: string, site: string): void {
  const drafts = findDrafts(source);
  if (drafts.length === 0) return;
  rmSync(site, { recursive: true });
  fail(`${drafts.join(", ")} became a draft during the build. Run the command again.`);
}

/** An editor may change a source in place, so it is linked only to an equal copy in an earlier release. */
function copySource(
  from: string,
  file: string,
  to: string,
  earlierReleases: readonly string[],
): void {
  const source = path.join(from, file);
  const target = path.join(to, file);
  const isEqual = (copy: string) =>
    existsSync(copy) && readFileSync(copy).equals(readFileSync(source));
  const equal = earlierReleases.map((release) => path.join(release, file)).find(isEqual);
  mkdirSync(path.dirname(target), { recursive: true });
  if (equal) linkFile(equal, target);
  else copyFileSync(source, target);
}
