/** Tells whether a folder has drafts. Every command that publishes asks this, so it loads no parser. */
import path from "node:path";
import { isMarkedAsDraft } from "@/lib/content/files/draft-mark";
import { localeOfText } from "@/lib/content/files/text-file";
import { sourceFiles } from "../../build-tools/project-files";
import { releasesIn } from "../../launcher/site-folder.mjs";
import { readTree, textIn, type Tree } from "./mirror";

const isLessonText = (file: string): boolean =>
  /^content\/.+\//.test(file) && localeOfText(file) !== undefined;

/** The folders whose text is marked as a draft in any language, whether or not course.yaml lists them. They are sorted. */
export function listDraftFolders(tree: Tree): string[] {
  const marked = [...tree.keys()].filter(
    (file) => isLessonText(file) && isMarkedAsDraft(textIn(tree, file)),
  );
  return [...new Set(marked.map((file) => path.posix.dirname(file)))].sort();
}

/** @param folder a checkout, a course or a workspace */
export function findDrafts(folder: string): string[] {
  return listDraftFolders(readTree(folder, sourceFiles(folder, ["content"]).filter(isLessonText)));
}

/** Where a checkout or a workspace that has drafts is built for publishing. The preview never writes there. */
export const copyWithoutDrafts = (home: string): string =>
  path.join(releasesIn(home), "without-drafts");

export const describeDrafts = (drafts: readonly string[]): string =>
  `Leaving out the drafts: ${drafts.join(", ")}`;
