/** Derives the work of a student who has done only some stages, by taking the other stages' code out of the reference. */
import ts from "typescript";
import type { SourceFiles } from "@/lib/contract/report";
import { addedLines } from "@/lib/grader/publish/stages/added-lines";
import {
  declarationsOf,
  findUses,
  markedStages,
  qualifiedName,
} from "@/lib/grader/publish/stages/declarations";
import {
  countStageLines,
  listStagedFiles,
  type CountedLab,
} from "@/lib/grader/publish/stages/stage-lines";

export interface DerivedSolution {
  readonly files: SourceFiles;
  /** The ids of the other stages whose code may still be in the files, because it is mixed with the given stages' code. */
  readonly mixedIn: readonly string[];
}

/** A part of the reference, and its replacement. */
interface Edit {
  readonly node: ts.Node;
  readonly text: string;
}

/**
 * A line belongs to the stage that docs/lab-reference.md ("Minutes") gives it. The files,
 * functions and members of other stages become the starter's again, and their statements are removed.
 */
export function deriveSolution(
  lab: CountedLab,
  solution: SourceFiles,
  stages: readonly string[],
): DerivedSolution {
  const ids = lab.groups.map(({ id }) => id);
  const taken = new Set(stages.map((id) => ids.indexOf(id) + 1));
  const files = { ...lab.starter };
  const mixedIn = new Set(listExtensions(lab, solution, taken));
  for (const { path, starter, reference, stagesAt } of listStagedFiles(lab, solution)) {
    const isTaken = (position: number): boolean => stagesAt(position).some((n) => taken.has(n));
    const lines = addedLines(starter, reference).map(({ position }) => position);
    if (!lines.some(isTaken)) continue;
    const edits = listEdits(starter, reference, lines, isTaken);
    files[path] = applyEdits(reference, edits);
    const keptLines = lines.filter((line) => !edits.some(({ node }) => contains(node, line)));
    for (const number of keptLines.flatMap((line) => stagesAt(line))) mixedIn.add(number);
  }
  const others = ids.filter((_, index) => mixedIn.has(index + 1) && !taken.has(index + 1));
  return { files, mixedIn: others };
}

/** The numbers of the stages that have no lines of their own, and extend the code of a taken stage. */
function listExtensions(
  lab: CountedLab,
  solution: SourceFiles,
  taken: ReadonlySet<number>,
): number[] {
  const counts = countStageLines(lab, solution);
  return counts.flatMap((count, index) => {
    const extended = counts.slice(0, index).findLastIndex((lines) => lines > 0) + 1;
    const isExtension = count === 0 && !lab.groups[index]!.isGiven;
    return isExtension && taken.has(extended) ? [index + 1] : [];
  });
}

/** @param lines the positions of the lines that the reference adds to the starter */
function listEdits(
  starter: ts.SourceFile,
  reference: ts.SourceFile,
  lines: readonly number[],
  isTaken: (position: number) => boolean,
): Edit[] {
  const stubs = new Map(declarationsOf(starter).map((each) => [qualifiedName(each), each.node]));
  const linesIn = (node: ts.Node): number[] => lines.filter((line) => contains(node, line));

  function removeOtherStages(node: ts.Node): Edit[] {
    const isOthers = markedStages(node).length > 0 && !isTaken(node.getStart());
    const isRemovable = ts.isStatement(node) || ts.isClassElement(node);
    if (isOthers && isRemovable && !linesIn(node).some(isTaken)) return [{ node, text: ";" }];
    return node.getChildren().flatMap(removeOtherStages);
  }

  return declarationsOf(reference).flatMap((declaration) => {
    const { node, name } = declaration;
    // A class's members are declarations of their own.
    if (ts.isClassDeclaration(node) || ts.isImportDeclaration(node)) return [];
    const stub = name && stubs.get(qualifiedName(declaration));
    const isOthers = !isTaken(node.getStart()) && !linesIn(node).some(isTaken);
    if (!isOthers) return removeOtherStages(node);
    if (stub) return [{ node, text: stub.getText() }];
    // A field does nothing by itself, and the code that stays may mention it.
    if (ts.isPropertyDeclaration(node)) return [];
    // A helper stays if the taken stages need it too, because the student then writes it for them.
    const isShared = name && findUses(reference, name).some((use) => isTaken(use));
    return isShared && markedStages(node).length === 0 ? [] : [{ node, text: ";" }];
  });
}

function contains(node: ts.Node, position: number): boolean {
  return node.getStart() <= position && position < node.getEnd();
}

function applyEdits(source: ts.SourceFile, edits: readonly Edit[]): string {
  const fromEnd = edits.toSorted((one, other) => other.node.getStart() - one.node.getStart());
  return fromEnd.reduce(
    (code, { node, text }) => code.slice(0, node.getStart()) + text + code.slice(node.getEnd()),
    source.text,
  );
}
