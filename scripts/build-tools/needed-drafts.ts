/** A build without the drafts can only report that something is missing. This file says when a draft has it. */
import path from "node:path";
import { draftsRecord } from "@/lib/content/course/left-out-drafts";
import type { LeftOutDrafts } from "@/lib/content/model/known-ids";
import { readText } from "@/lib/files";

/**
 * Returns undefined unless the output names something that the build has left out.
 * @param output what a failed step has printed
 */
export function explainNeededDrafts(root: string, output: string): string | undefined {
  const record = readText(path.join(root, draftsRecord));
  if (!record) return undefined;

  const { folders, labs, missions, figures } = JSON.parse(record) as LeftOutDrafts;
  // Messages quote ids, and an import's path may be relative.
  const mentioned: readonly string[] = output.match(/(?<=["'/\\])[^"'/\\\n]+(?=["'/\\])/g) ?? [];
  const isMentioned = (name: string) => mentioned.includes(path.basename(name));
  const needed = [
    ...[...folders, ...labs.map((lab) => `labs/${lab}`)].filter(isMentioned),
    ...missions.filter(isMentioned).map((id) => `the mission "${id}"`),
    ...figures.filter(isMentioned).map((name) => `the figure "${name}"`),
  ];
  if (needed.length === 0) return undefined;

  return `The build leaves out the drafts, and so it lacks ${needed.join(" and ")}. Move the part that is needed out of the draft, or make the lesson that needs it a draft too.`;
}
