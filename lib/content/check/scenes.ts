import { messageOf } from "@/lib/contract/message-of";
import { errorAt, type ContentIssue } from "../issues/issue";
import type { ContentFiles } from "../files/files";
import { reuseSaved } from "../files/reuse";
import { projectRoot } from "../files/root";
import { loadLabScene, sceneFile, sceneNames } from "../scenes/lab-scene";
import { scriptOf } from "../scenes/script";

/** Runs every scene of these labs with all its options, whether a text shows it or not. */
export async function checkScenes(
  files: ContentFiles,
  labs: ReadonlySet<string>,
): Promise<ContentIssue[]> {
  const issues: ContentIssue[] = [];
  for (const name of await sceneNames(files)) {
    if (!labs.has(name.split("/")[0] ?? "")) continue;
    const checked = await reuseSaved(files, `scene ${name}`, (files) => checkScene(files, name));
    issues.push(...checked.issues);
  }
  return issues;
}

async function checkScene(files: ContentFiles, name: string): Promise<{ issues: ContentIssue[] }> {
  try {
    await scriptOf(await loadLabScene(name, projectRoot(), files));
    return { issues: [] };
  } catch (error) {
    return { issues: [errorAt("scene-failed", sceneFile(name), 1, messageOf(error))] };
  }
}
