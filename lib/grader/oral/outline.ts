/**
 * Finds the places in a student's code that an oral check can ask about. It parses hostile text, so
 * it runs in the compiler's sandbox.
 */
import ts from "typescript";
import type { SourceFiles } from "../../contract/report";
import type { Edit } from "../compile/edits";
import { addedLines } from "../added-lines";
import { editsOnLines, lineOf, type PlacedEdit, scopeOf } from "../mutation/written-code";
import { type Probe, probesIn } from "./functions";

export interface OutlineRequest {
  /** The files that the student wrote. */
  readonly files: SourceFiles;
  /** The starter in each language. A line that one of them has is not the student's. */
  readonly starters: readonly SourceFiles[];
}

/** A mechanical change that a person might also make by mistake. */
export interface LikelyMistake {
  readonly file: string;
  /** The name of the function that it is in. */
  readonly scope: string;
  /** The first and last line of that function. */
  readonly scopeLines: readonly [first: number, last: number];
  /** The first and last line that it changes. */
  readonly lines: readonly [first: number, last: number];
  readonly edit: Edit;
}

export interface Outline {
  readonly slips: readonly LikelyMistake[];
  readonly probes: readonly Probe[];
}

/** The size of a change that a student can take in at a glance. */
const maxChange = { lines: 4, characters: 300 };

/** Changes of an operator that matter only in an edge case. */
const subtleOperators = new Set(["< <=", "<= <", "> >=", ">= >", "+= =", "??= ="]);

export function outlineOf({ files, starters }: OutlineRequest): Outline {
  const outlines = Object.entries(files).flatMap(([file, text]) => {
    try {
      return [outlineOfFile(file, text, starters)];
    } catch (error) {
      // A stage can pass although a later stage's file is nested too deeply to be parsed.
      if (error instanceof RangeError) return [];
      throw error;
    }
  });
  return {
    slips: outlines.flatMap(({ slips }) => slips),
    probes: outlines.flatMap(({ probes }) => probes),
  };
}

function outlineOfFile(file: string, text: string, starters: readonly SourceFiles[]): Outline {
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.ES2022, true);
  const [added = [], ...others] = starters.map((starter) => addedLines(starter[file] ?? "", text));
  const written = new Set([...added].filter((line) => others.every((each) => each.has(line))));
  return {
    slips: editsOnLines(source, written).filter(isPlausible).flatMap(toLikelyMistake),
    probes: probesIn(source, written),
  };
}

/** Another constant or an inverted test is obviously wrong, so it leaves nothing to explain. */
function isPlausible({ node, edit }: PlacedEdit): boolean {
  if (ts.isBinaryExpression(node) && edit.node === node.operatorToken)
    return subtleOperators.has(`${edit.node.getText()} ${edit.text}`);
  // `...(labels && { labels })` is an idiom, and nobody would write `...(labels)` in its place.
  if (ts.isBinaryExpression(node) && ts.isSpreadAssignment(node.parent.parent))
    return edit.text !== node.left.getText();
  if (ts.isIfStatement(node)) return edit.text === "false";
  // Nobody forgets the whole body of a loop.
  if (edit.text === ";") return ts.isBlock(node.parent) || ts.isCaseOrDefaultClause(node.parent);
  const isConstant =
    ts.isLiteralExpression(node) ||
    node.kind === ts.SyntaxKind.TrueKeyword ||
    node.kind === ts.SyntaxKind.FalseKeyword;
  return !isConstant && !ts.isConditionalExpression(node);
}

function toLikelyMistake({ node, edit, line }: PlacedEdit): LikelyMistake[] {
  const at = edit.node.getStart();
  const end = edit.node.end;
  const last = lineOf(node, end);
  if (last - line >= maxChange.lines || end - at > maxChange.characters) return [];
  const scope =
    ts.findAncestor(node, (each) => ts.isClassElement(each) || ts.isSourceFile(each.parent)) ??
    node;
  // A constructor without one of its assignments only fails at the field's first use.
  if (ts.isConstructorDeclaration(scope)) return [];
  return [
    {
      file: node.getSourceFile().fileName,
      scope: scopeOf(node),
      scopeLines: [lineOf(scope), lineOf(scope, scope.end)],
      lines: [line, last],
      edit: { at, end, text: edit.text },
    },
  ];
}
