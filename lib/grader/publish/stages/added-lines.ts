import { diffArrays } from "diff";
import ts from "typescript";

/** A line with code of its own. */
export interface CodeLine {
  /** The offset of the line's first token in its file. */
  readonly position: number;
  /** Its tokens, without comments and white space. */
  readonly code: string;
}

const loneBrackets = /^[()[\]{}<>,;]*$/;

/** The lines that the reference has and the starter lacks. */
export function addedLines(starter: ts.SourceFile, reference: ts.SourceFile): CodeLine[] {
  const changes = diffArrays(codeLines(starter), codeLines(reference), {
    comparator: (one, other) => one.code === other.code,
  });
  const added = changes.flatMap((change) => (change.added ? change.value : []));
  const removed = changes.flatMap((change) => (change.removed ? change.value : []));
  // The two files may declare the same things in another order.
  for (const { code } of removed) {
    const moved = added.findIndex((line) => line.code === code);
    if (moved >= 0) added.splice(moved, 1);
  }
  return added;
}

/** A file's lines without comments, imports, blank lines and lone brackets. */
function codeLines(source: ts.SourceFile): CodeLine[] {
  const lines = new Map<number, CodeLine>();
  for (const token of tokensOf(source)) {
    let position = token.getStart();
    // A template literal may span several lines.
    for (const text of token.getText().split("\n")) {
      const { line } = source.getLineAndCharacterOfPosition(position);
      const before = lines.get(line) ?? { position, code: "" };
      lines.set(line, { position: before.position, code: before.code + text.trim() });
      position += text.length + 1;
    }
  }
  return [...lines.values()].filter(({ code }) => !loneBrackets.test(code));
}

function tokensOf(node: ts.Node): ts.Node[] {
  if (ts.isJSDoc(node) || ts.isImportDeclaration(node)) return [];
  return ts.isToken(node) ? [node] : node.getChildren().flatMap(tokensOf);
}
