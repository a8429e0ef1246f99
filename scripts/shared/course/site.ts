import { existsSync, readdirSync, renameSync, rmSync } from "node:fs";
import path from "node:path";
import { manifestFile } from "@/lib/content/read/manifest";
import { copyTree } from "../../build-tools/copy-tree";
import { root as platform } from "../../launcher/root.mjs";
import { linkTree } from "./mirror";
import type { Workspace } from "./workspace";
import { labIds } from "@/lib/lab-folder/ids";
import { isVitestLab, listTestFiles } from "@/lib/grader/publish/vitest/folder";

const built = ["api", "cluster", "content", "grader", "labs", "roster", "sandbox"];
const labPart = /^(lab\.ts|hints|instructions|mutants|solution|README(\.\w+)?\.md)$/;

/**
 * Copies everything that a server reads out of a built workspace, so that later commands cannot
 * disturb a running site. A server takes `target` as RECONCILE_ROOT.
 *
 * @param withServer whether to include the server's own code
 */
export function writeSite(workspace: Workspace, target: string, withServer: boolean): void {
  const next = `${target}.new`;
  const copy = (from: string, names: readonly string[]) => {
    for (const name of names.filter((each) => existsSync(path.join(from, each))))
      copyTree(path.join(from, name), path.join(next, name));
  };
  const listParts = (id: string): string[] => {
    const folder = path.join(workspace.folder, "labs", id);
    // The server recognizes a Vitest lab by its test files.
    const tests = isVitestLab(folder) ? listTestFiles(folder).map(({ name }) => name) : [];
    const parts = readdirSync(folder).filter((name) => labPart.test(name));
    const others = tests.filter((name) => !name.startsWith("solution/"));
    return [...parts, ...others].map((name) => `labs/${id}/${name}`);
  };
  rmSync(next, { recursive: true, force: true });
  copy(platform, ["package.json", "LICENSE", "NOTICE", "prisma"]);
  copy(workspace.folder, [
    manifestFile,
    "public",
    ...built.map((name) => `build/${name}`),
    ...labIds(workspace.folder).flatMap(listParts),
  ]);
  if (withServer) {
    const launcher = readdirSync(path.join(platform, "scripts")).filter((name) =>
      name.endsWith(".mjs"),
    );
    copy(
      platform,
      ["launcher", ...launcher].map((name) => `scripts/${name}`),
    );
    const server = path.join(".next", "standalone");
    const owner = workspace.hasFigures ? workspace.folder : platform;
    linkTree(path.join(owner, server), path.join(next, server));
  }
  rmSync(target, { recursive: true, force: true });
  renameSync(next, target);
}
