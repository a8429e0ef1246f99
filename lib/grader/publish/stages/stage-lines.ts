/** Decides in which stage a student writes each line of the reference. docs/lab-reference.md states the rules. */
import { greatest, group } from "d3-array";
import ts from "typescript";
import type { CodeLine } from "@/lib/contract/coverage";
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import { findFileStage, findNamedStage } from "@/lib/contract/stage-code";
import type { StageMap } from "@/lib/contract/stage-map";
import { lineOf } from "../../mutation/written-code";
import { listNodes, parseFile } from "../syntax";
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

/** A file that students write in some stage. */
export interface StagedFile {
  readonly path: string;
  readonly starter: ts.SourceFile;
  readonly reference: ts.SourceFile;
  /** The numbers of the stages that write a position of the reference. */
  readonly stagesAt: (position: number) => number[];
}

export function listStagedFiles(lab: CountedLab, solution: SourceFiles): StagedFile[] {
  return lab.files.flatMap((file) => {
    const { path } = file;
    const fileStage = findFileStage(lab, file);
    const number = lab.groups.findIndex(({ id }) => id === fileStage) + 1;
    // An open problem is not a stage.
    if (file.readonly || number === 0) return [];

    const starter = parseFile(path, lab.starter[path] ?? "");
    const reference = parseFile(path, solution[path] ?? "");
    const find = createStageFinder(lab, starter, reference, number);
    const stagesAt = (position: number) => find(position).filter((each) => lab.groups[each - 1]);
    return { path, starter, reference, stagesAt };
  });
}

/** The number of lines of each stage, in the lab's order. */
export function countStageLines(lab: CountedLab, solution: SourceFiles): number[] {
  const counts = lab.groups.map(() => 0);
  for (const { starter, reference, stagesAt } of listStagedFiles(lab, solution)) {
    for (const { position } of addedLines(starter, reference)) {
      const numbers = stagesAt(position);
      for (const number of numbers) counts[number - 1]! += 1 / numbers.length;
    }
  }
  return counts.map(Math.round);
}

/** A declaration belongs to each stage that has a line in it. Given code belongs to the stage around it. */
export function mapStages(lab: CountedLab, solution: SourceFiles): StageMap {
  const files = listStagedFiles(lab, solution).map(({ path, starter, reference, stagesAt }) => {
    const declarations = declarationsOf(reference);
    const added = group(addedLines(starter, reference), ({ position }) =>
      declarations.findLast(({ node }) => node.getStart() <= position),
    );
    const listStages = (declaration: Declaration): number[] =>
      added.get(declaration)?.flatMap(({ position }) => stagesAt(position)) ??
      stagesAt(declaration.node.getStart());

    const entries = [...group(declarations, qualifiedName)].map(([key, namesakes]) => {
      const numbers = namesakes.flatMap(listStages);
      return [key, lab.groups.flatMap(({ id }, at) => (numbers.includes(at + 1) ? id : []))];
    });
    return [path, Object.fromEntries(entries)];
  });
  return Object.fromEntries(files) as StageMap;
}

/** For each stage, the first line of the reference's declaration that has most of its lines. */
export function findStageStarts(lab: CountedLab, solution: SourceFiles): Record<string, CodeLine> {
  const lines = listStagedFiles(lab, solution).flatMap(({ starter, reference, stagesAt }) => {
    const declarations = declarationsOf(reference);
    return addedLines(starter, reference).map(({ position }) => ({
      stages: stagesAt(position),
      node: declarations.findLast(({ node }) => node.getStart() <= position)?.node,
    }));
  });
  const starts = lab.groups.flatMap(({ id }, index) => {
    const own = lines.filter(({ stages }) => stages.includes(index + 1));
    const byDeclaration = group(own, ({ node }) => node);
    const [node] = greatest(byDeclaration, ([, inside]) => inside.length) ?? [];
    return node ? [[id, { file: node.getSourceFile().fileName, line: lineOf(node) }] as const] : [];
  });
  return Object.fromEntries(starts);
}

/**
 * Besides a comment above a declaration, any line in it may name its stage, in either language.
 * @param solved the reference's version, whose own comments on its statements come first
 */
function readStarterMarks(lab: CountedLab, { node }: Declaration, solved?: Declaration): number[] {
  const marked = markedStages(node);
  if (marked.length > 0) return marked;

  const end = ts.isClassDeclaration(node) ? node.getStart() : node.getEnd();
  const lines = node.getSourceFile().text.slice(node.getFullStart(), end).split("\n");
  const [first] = lines.flatMap((line) => findNamedStage(lab, line) ?? []);
  if (first === undefined) return [];
  if (solved && listNodes(solved.node).some((each) => markedStages(each).length > 0)) return [];
  return [lab.groups.findIndex(({ id }) => id === first) + 1];
}

/** Returns a function from a position in the reference to the numbers of the stages that write it. */
function createStageFinder(
  lab: CountedLab,
  starter: ts.SourceFile,
  reference: ts.SourceFile,
  fileStage: number,
): (position: number) => number[] {
  const declarations = declarationsOf(reference);
  const starterMarks = new Map(
    declarationsOf(starter).map((each) => {
      const key = qualifiedName(each);
      const solved = declarations.find((other) => qualifiedName(other) === key);
      return [key, readStarterMarks(lab, each, solved)];
    }),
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
