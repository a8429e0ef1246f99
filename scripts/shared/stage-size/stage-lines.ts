/** Counts the lines that a student writes in each stage. docs/lab-reference.md states the rules. */
import ts from "typescript";
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import { addedLines } from "./added-lines";
import {
  declarationsOf,
  findUses,
  markedStages,
  nodesAt,
  qualifiedName,
  type Declaration,
} from "./declarations";

export type CountedLab = Pick<LabManifest, "groups" | "files" | "starter">;

/** The number of lines of each stage, in the lab's order. */
export function countStageLines(lab: CountedLab, solution: SourceFiles): number[] {
  const ids = lab.groups.map(({ id }) => id);
  const counts = ids.map(() => 0);
  for (const { path, readonly, stage = ids[0]! } of lab.files) {
    // An open problem is not a stage, and has no minutes.
    if (readonly || !ids.includes(stage)) continue;
    const starter = parseSource(path, lab.starter[path]);
    const reference = parseSource(path, solution[path]);
    const stagesAt = createStageFinder(starter, reference, ids.indexOf(stage) + 1);
    for (const { position } of addedLines(starter, reference)) {
      const numbers = stagesAt(position).filter((number) => number <= ids.length);
      for (const number of numbers) counts[number - 1]! += 1 / numbers.length;
    }
  }
  return counts.map(Math.round);
}

export function parseSource(path: string, text = ""): ts.SourceFile {
  return ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true);
}

/** Returns a function from a position in the reference to the numbers of the stages that write it. */
export function createStageFinder(
  starter: ts.SourceFile,
  reference: ts.SourceFile,
  fileStage: number,
): (position: number) => number[] {
  const declarations = declarationsOf(reference);
  const starterMarks = new Map(
    declarationsOf(starter).map((each) => [qualifiedName(each), markedStages(each.node)]),
  );

  /** @param visited the helpers whose uses are being followed, which may be recursive */
  function stagesAt(position: number, visited: readonly Declaration[] = []): number[] {
    for (const node of nodesAt(reference, position)) {
      const marked = markedStages(node);
      if (marked.length > 0) return marked;
      const declaration = declarations.find((each) => each.node === node);
      if (!declaration) continue;
      if (visited.includes(declaration)) return [];
      const stages =
        starterMarks.get(qualifiedName(declaration)) ?? stagesOfHelper(declaration, visited);
      if (stages.length > 0) return stages;
    }
    return [fileStage];
  }

  /** A declaration that the starter lacks is written in the earliest stage that uses it. */
  function stagesOfHelper(helper: Declaration, visited: readonly Declaration[]): number[] {
    const { node, name, parent } = helper;
    if (name === undefined) return [];
    const outside = findUses(parent?.node ?? reference, name).filter(
      (position) => position < node.getStart() || position >= node.getEnd(),
    );
    const users = outside.map((position) => stagesAt(position, [...visited, helper]));
    const known = users.filter((stages) => stages.length > 0);
    return known.toSorted((one, other) => one[0]! - other[0]!)[0] ?? [];
  }

  return stagesAt;
}
