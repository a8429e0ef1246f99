import ts from "typescript";
import type { SourceFiles } from "@/lib/contract/report";
import type { Edit } from "@/lib/grader/mutation/operators";
import { addedLines } from "@/lib/grader/added-lines";
import { editsOnLines, scopeOf } from "@/lib/grader/mutation/written-code";
import { type CountedLab, listStagedFiles } from "@/lib/grader/publish/stages/stage-lines";
import type { LabSources } from "@/lib/lab-folder/sources";

/** One mechanical change to the reference solution. */
export interface Change {
  /** `<file> <function>: <code> => <change>`. It has no line number, so that edits elsewhere in the file keep it valid. */
  readonly id: string;
  readonly file: string;
  readonly line: number;
  /** The whole file with the change. */
  readonly text: string;
  /** The ids of the stages that come after the one in which a student writes this line. */
  readonly laterStages?: readonly string[];
}

/**
 * All changes to the lines that a student writes: those of the reference that the starter lacks.
 * @param ungraded the files of an open problem, in which no change is wrong
 */
export function changesOf(
  { starter, solution }: Pick<LabSources, "starter" | "solution">,
  ungraded: readonly string[] = [],
): Change[] {
  return Object.entries(solution).flatMap(([file, text]) =>
    text === starter[file] || ungraded.includes(file)
      ? []
      : changesIn(file, text, starter[file] ?? ""),
  );
}

/** Adds `laterStages` to each change. A line that several stages write belongs to the last one. */
export function withLaterStages(
  lab: CountedLab,
  solution: SourceFiles,
  changes: readonly Change[],
): Change[] {
  const files = listStagedFiles(lab, solution);
  return changes.map((change) => {
    const file = files.find(({ path }) => path === change.file);
    if (!file) return change;

    const { reference, stagesAt } = file;
    const start = reference.getPositionOfLineAndCharacter(change.line - 1, 0);
    const numbers = stagesAt(start + reference.text.slice(start).search(/\S/));
    const later = numbers.length > 0 ? lab.groups.slice(Math.max(...numbers)) : [];
    return { ...change, laterStages: later.map(({ id }) => id) };
  });
}

export function withChange(solution: SourceFiles, { file, text }: Change): SourceFiles {
  return { ...solution, [file]: text };
}

function changesIn(file: string, text: string, starter: string): Change[] {
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.ES2022, true);
  const changes = new Map<string, Change>();
  for (const { node, edit, line } of editsOnLines(source, addedLines(starter, text))) {
    const name = `${file} ${scopeOf(node)}: ${describe(edit)}`;
    let id = name;
    for (let count = 2; changes.has(id); count++) id = `${name} [${count}]`;
    changes.set(id, { id, file, line, text: applyEdit(edit, source) });
  }
  return [...changes.values()].sort((a, b) => a.line - b.line);
}

function describe(edit: Edit): string {
  const shown = edit.shown ?? edit.node;
  const before = shortenCode(shown.getText());
  if (edit.label) return `${before} => ${edit.label}`;
  const after = shortenCode(applyEdit(edit, shown));
  return `${before} => ${after.includes("…") ? `(${edit.node.getText()} to ${edit.text})` : after}`;
}

/** The text of `outer` with the edit applied. */
function applyEdit({ node, text }: Edit, outer: ts.Node): string {
  const whole = outer.getSourceFile().text;
  const start = ts.isSourceFile(outer) ? 0 : outer.getStart();
  return whole.slice(start, node.getStart()) + text + whole.slice(node.end, outer.end);
}

function shortenCode(code: string): string {
  const line = code.replace(/\s+/g, " ");
  return line.length > 64 ? `${line.slice(0, 63).trimEnd()}…` : line;
}
