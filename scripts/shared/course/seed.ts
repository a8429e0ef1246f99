import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from "node:fs";
import path from "node:path";
import { digest, readText, writeFileAtomic } from "@/lib/files";
import { platformRecord } from "@/lib/grader/publish/tool-digests";
import { labIds } from "@/lib/lab-folder/ids";
import { copyTree } from "../../build-tools/copy-tree";
import { toolFile } from "../../build-tools/project";
import { seedSteps } from "./run";
import { root as platform } from "../../launcher/root.mjs";
import type { Workspace } from "./workspace";

/** Starts a workspace's build from the platform's finished one. A course then builds only its own parts. */
export function seedBuild({ folder, own }: Workspace): void {
  const record = JSON.stringify({
    ...(JSON.parse(readFileSync(toolFile("digests.json"), "utf8")) as object),
    build: digest(
      ...seedSteps.map((step) => readFileSync(path.join(platform, "build", "steps", step))),
    ),
  });
  if (readText(path.join(folder, platformRecord)) !== record) {
    for (const name of ["build", "public/_reconcile"])
      rmSync(path.join(folder, name), { recursive: true, force: true });
    // Before the slow copies, which a command that starts meanwhile would otherwise delete.
    writeFileAtomic(path.join(folder, platformRecord), record);
  }
  for (const name of ["api", "editor", "engine", "grader", "roster", "sandbox"])
    copy(folder, `build/${name}`);
  for (const id of labIds(folder)) if (!own.labs.includes(id)) copy(folder, `build/labs/${id}`);
}

/** Copies a folder unless it is there. An interrupted copy does not count. */
function copy(workspace: string, name: string): void {
  const from = path.join(platform, name);
  const to = path.join(workspace, name);
  if (existsSync(to) || !existsSync(from)) return;
  const temporary = mkdtempSync(path.join(workspace, "build", "copy-"));
  copyTree(from, path.join(temporary, "copy"));
  mkdirSync(path.dirname(to), { recursive: true });
  try {
    renameSync(path.join(temporary, "copy"), to);
  } catch (error) {
    // Another command may have been faster.
    if (!existsSync(to)) throw error;
  }
  rmSync(temporary, { recursive: true });
}
