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
import { manifestFile } from "@/lib/content/course/manifest";
import { sourceFiles } from "../../build-tools/project-files";
import { isCheckout, root as platform } from "../../launcher/root.mjs";
import { linkFile, linkTree } from "../site/link-files";
import { listReleases } from "../site/releases";
import type { Workspace } from "./workspace";
import { labIds } from "@/lib/lab-folder/ids";
import { isVitestLab, listTestFiles } from "@/lib/grader/publish/vitest/folder";

const buildFolders = ["api", "cluster", "content", "grader", "labs", "roster", "sandbox"];
/** The files and folders of a lab's source that are copied into the site. */
const labPart = /^(lab\.ts|hints|instructions|mutants(\.yaml)?|solution|README(\.\w+)?\.md)$/;

/**
 * Collects everything that a server reads from a built workspace or checkout, so that later commands
 * cannot disturb a running site. A server takes `target` as RECONCILE_ROOT.
 *
 * @param withServer whether to include the server's own code
 */
export function writeSite(
  workspace: Pick<Workspace, "folder" | "hasFigures">,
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
  for (const name of ["public/_reconcile", ...buildFolders.map((each) => `build/${each}`)]) {
    const output = path.join(workspace.folder, name);
    if (existsSync(output)) linkTree(output, path.join(stagingFolder, name));
  }
  if (withServer) {
    copy(workspace.folder, ["build/content-check.json"]);
    const launcher = readdirSync(path.join(platform, "scripts")).filter((name) =>
      name.endsWith(".mjs"),
    );
    copy(
      platform,
      ["launcher", ...launcher].map((name) => `scripts/${name}`),
    );
    const server = path.join(".next", "standalone");
    const owner = workspace.hasFigures ? workspace.folder : platform;
    // A checkout has all published files in public/. The server's copy of them may be older.
    const skipped = isCheckout && workspace.folder === platform ? ["public/_reconcile"] : [];
    linkTree(path.join(owner, server), path.join(stagingFolder, server), skipped);
  }
  rmSync(target, { recursive: true, force: true });
  renameSync(stagingFolder, target);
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
