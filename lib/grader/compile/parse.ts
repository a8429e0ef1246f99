import ts from "typescript";
import type { Position } from "../../contract/report";
import { CompileError } from "./error";
import { explain, findFence } from "./pasted";

/** Converts an offset to a line and a column, both counted from 1. */
export function positionOf(source: ts.SourceFile, offset: number): Position {
  const { line, character } = source.getLineAndCharacterOfPosition(offset);
  return { file: source.fileName, line: line + 1, column: character + 1 };
}

export function parseTree(path: string, text: string, kind = ts.ScriptKind.TS): ts.SourceFile {
  return ts.createSourceFile(
    path,
    text,
    {
      languageVersion: ts.ScriptTarget.ESNext,
      impliedNodeFormat: ts.ModuleKind.ESNext,
      jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
    },
    false,
    kind,
  );
}

/** Parses one file. Throws a CompileError at the start of the first error. */
export function parse(path: string, text: string): ts.SourceFile {
  const source = parseTree(path, text);
  const errors = syntaxErrors(source);
  const [first] = errors;
  if (first) {
    const cause = explain(
      source,
      errors,
      () => syntaxErrors(parseTree(path, text, ts.ScriptKind.TSX)).length === 0,
    );
    if (cause) throw new CompileError(cause.text, positionOf(source, cause.at));
    throw new CompileError(
      ts.flattenDiagnosticMessageText(first.messageText, "\n"),
      positionOf(source, first.start),
    );
  }
  // A Markdown fence around a whole file parses without errors, as three template literals.
  const fence = findFence(source, true);
  if (fence) throw new CompileError(fence.text, positionOf(source, fence.at));
  return oddSpaces.test(text) ? parseTree(path, withPlainSpaces(source)) : source;
}

/**
 * Characters that TypeScript treats as spaces but engines reject. They come with text copied from
 * chats and web pages.
 */
const oddSpaces = /[\u200b\u0085]/;

/** Replaces those characters with plain spaces between tokens. Strings stay unchanged. */
function withPlainSpaces(source: ts.SourceFile): string {
  let text = "";
  let copied = 0;
  const stack: ts.Node[] = [source];
  for (let node = stack.pop(); node; node = stack.pop()) {
    const children = node.getChildren(source);
    if (children.length > 0) {
      stack.push(...children.toReversed());
      continue;
    }
    const start = node.getStart(source);
    text +=
      source.text.slice(copied, node.pos) +
      source.text.slice(node.pos, start).replace(/[\u200b\u0085]/g, " ");
    copied = start;
  }
  return text + source.text.slice(copied);
}

/** TypeScript stores its parser's diagnostics on the file, in a property that its types omit. */
function syntaxErrors(source: ts.SourceFile): readonly ts.DiagnosticWithLocation[] {
  return (source as ts.SourceFile & { parseDiagnostics: ts.DiagnosticWithLocation[] })
    .parseDiagnostics;
}
