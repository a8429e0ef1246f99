import type { Code, Nodes } from "mdast";
import { visit } from "unist-util-visit";
import { commandsIn } from "@/lib/contract/command-splitter/commands";
import { type PredictionClaim, predictionsIn, type Prediction } from "./predictions";
import { isElement, lineOf, propertyOf } from "../mdx/elements";
import { parseTranscript } from "../mdx/transcript";
import { parseCodeMeta, type ReplayTarget } from "../schema/code";
import type { MdxDocument } from "../model/document";

export interface ReplayedCommand {
  readonly command: string;
  /** Undefined for a try-it's command whose output the lesson does not show. */
  readonly output: string | undefined;
  /** Its line in the text's file. */
  readonly line: number;
  /** The blocks above the command whose title is a file name. */
  readonly files: Readonly<Record<string, string>>;
  /** The prediction that this command's output has to prove. */
  readonly proves?: PredictionClaim & { readonly id: string };
}

/** Commands that need a cluster of their own. */
export interface PredictionScript {
  /** The try-it whose cluster they run on. Without one, the cluster is empty. */
  readonly tryIt?: string;
  readonly commands: readonly ReplayedCommand[];
}

const replayOf = (block: Code) => parseCodeMeta(block.meta ?? "")?.replay;

/** The commands of a text that are replayed on one kind of cluster. */
export function replayedCommands(
  document: MdxDocument,
  target: Exclude<ReplayTarget, "both">,
): ReplayedCommand[] {
  const predictions = predictionsIn(document.tree);
  return blocksIn(document.tree)
    .filter((block) => replayOf(block) === target || replayOf(block) === "both")
    .flatMap((block) => commandsOf(block, document, predictions));
}

/** The runs that prove a text's predictions, except for those with `run` or `replay`. */
export function predictionScripts(document: MdxDocument): PredictionScript[] {
  const predictions = predictionsIn(document.tree);
  const onCluster = predictions.filter(({ result, run }) => result && !run && !replayOf(result));
  const alone = onCluster
    .filter(({ tryIt }) => tryIt === undefined)
    .map(({ question, result }) => ({
      commands: [...question, result!]
        .flatMap(blocksIn)
        .filter(({ lang }) => lang === "console")
        .flatMap((block) => commandsOf(block, document, predictions)),
    }));
  const inTryIts = [...new Set(onCluster.flatMap(({ tryIt }) => tryIt ?? []))].map((tryIt) => {
    const all = tryItCommands(tryIt, document)?.commands ?? [];
    return { tryIt, commands: all.slice(0, all.findLastIndex(({ proves }) => proves) + 1) };
  });
  return [...alone, ...inTryIts];
}

/** The commands inside `<Cluster mission="id">`: its `sh` blocks and its predictions. Undefined if the text has no such element. */
export function tryItCommands(
  id: string,
  document: MdxDocument,
): { line: number; commands: ReplayedCommand[] } | undefined {
  const predictions = predictionsIn(document.tree);
  let found: { line: number; commands: ReplayedCommand[] } | undefined;
  visit(document.tree, (element) => {
    if (!isElement(element, "Cluster") || propertyOf(element, "mission") !== id) return;
    const { commands } = (found ??= { line: lineOf(element), commands: [] });
    for (const block of blocksIn(element)) {
      const unchecked = { output: undefined, line: lineOf(block), files: {} };
      // The parser gives a language its main name.
      if (block.lang === "bash") {
        commands.push(...commandsIn(block.value).map((command) => ({ ...unchecked, command })));
      } else if (predictions.some(({ result, run }) => result === block && !run)) {
        // The reader's cluster has only the try-it's own files.
        commands.push(
          ...commandsOf(block, document, predictions).map((one) => ({ ...one, files: {} })),
        );
      }
    }
  });
  return found;
}

/** The code blocks in a node, at any depth. */
export function blocksIn(parent: Nodes): Code[] {
  const blocks: Code[] = [];
  visit(parent, "code", (block) => void blocks.push(block));
  return blocks;
}

function commandsOf(
  block: Code,
  { tree }: MdxDocument,
  predictions: readonly Prediction[],
): ReplayedCommand[] {
  const files: Record<string, string> = {};
  for (const above of blocksIn(tree).filter((other) => lineOf(other) <= lineOf(block))) {
    const title = parseCodeMeta(above.meta ?? "")?.title;
    if (title && /^\w[\w.-]*\.\w+$/.test(title)) files[title] = `${above.value}\n`;
  }
  const prediction = predictions.find(({ result }) => result === block);
  return parseTranscript(block.value).map((step, index, steps) => {
    const command = { ...step, line: lineOf(block) + step.line, files };
    if (!prediction || index < steps.length - 1) return command;
    const { id, kind, answer, pick, values } = prediction;
    return { ...command, proves: { id, kind, answer, pick, values } };
  });
}
