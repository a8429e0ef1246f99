/**
 * Tells a starter's given code from the code that students repair or extend. It goes by the
 * starter's comments alone, because browsers must learn nothing about the solution.
 */
import { isPlaceholder } from "../contract/placeholder";
import type { SourceFiles } from "../contract/report";

const comment = /^\s*(?:\/\/|\/?\*)/;
const stageNumber = /\bstages? \d|阶段\s*\d|第\s*\d+\s*阶段/i;
const givenMark = /\bGiven\b|\bis given\b/;

const namesStage = (line: string): boolean => comment.test(line) && stageNumber.test(line);
const isMark = (line: string): boolean => namesStage(line) || isPlaceholder(line);

/** A file's starter without the code to repair or extend. It is undefined if nothing is given. */
export function extractGivenCode(starter: SourceFiles, file: string): string | undefined {
  if (!Object.hasOwn(starter, file)) return undefined;

  // Where the author has not marked each stage's work, any line may be the one to repair.
  const lines = starter[file]!.split(/\r?\n/);
  const marksStages = Object.values(starter).some((text) => text.split("\n").some(namesStage));
  if (!marksStages || !lines.some(isMark)) return undefined;

  return splitDeclarations(lines).flatMap(keepGivenLines).join("\n");
}

function keepGivenLines(declaration: readonly string[]): readonly string[] {
  const hasStub = declaration.some((line) => !comment.test(line) && isPlaceholder(line));
  const isTask = declaration.some((line) => isMark(line) && !givenMark.test(line));
  if (hasStub || !isTask) return declaration;

  return declaration.filter((_, index) => givenMark.test(declaration[index - 1] ?? ""));
}

/** Divides lines into declarations and class members by their indentation. Comments come first. */
function splitDeclarations(lines: readonly string[]): string[][] {
  const declarations: string[][] = [[]];
  let isInClass = false;
  for (const line of lines) {
    declarations.at(-1)!.push(line);
    if (comment.test(line)) continue;

    const isHeading = /^(?:\w+ )*class /.test(line);
    if (/^\w/.test(line)) isInClass = isHeading;
    const end = isInClass ? /^ {0,2}(?:\S.*)?[;}]$/ : /^(?:\S.*)?[;}]$/;
    if (isHeading || end.test(line)) declarations.push([]);
  }
  return declarations;
}
