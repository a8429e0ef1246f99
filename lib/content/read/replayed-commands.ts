import { visit } from "unist-util-visit";
import { parseTranscript, type TranscriptStep } from "../mdx/transcript";
import { parseCodeMeta, type ReplayTarget } from "../schema/code";
import type { MdxDocument } from "./lesson-document";

export interface ReplayedCommand extends TranscriptStep {
  /** The blocks above the command whose title is a file name. */
  readonly files: Readonly<Record<string, string>>;
}

/** The commands of a text that are replayed on one kind of cluster, with their lines in its file. */
export function replayedCommands(
  { tree }: MdxDocument,
  target: Exclude<ReplayTarget, "both">,
): ReplayedCommand[] {
  const commands: ReplayedCommand[] = [];
  let files = {};
  visit(tree, "code", (block) => {
    const { title, replay } = parseCodeMeta(block.meta ?? "") ?? {};
    if (title && /^\w[\w.-]*\.\w+$/.test(title)) files = { ...files, [title]: `${block.value}\n` };
    if (replay !== target && replay !== "both") return;
    const fence = block.position?.start.line ?? 0;
    for (const step of parseTranscript(block.value))
      commands.push({ ...step, line: fence + step.line, files });
  });
  return commands;
}
