import ts from "typescript";
import type { Position } from "../../contract/report";
import { CompileError } from "./error";
import { explain, findFence } from "./pasted";

/** The place of an offset, counted from 1, as editors do. */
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

/** Parses one file; throws a CompileError that names what is wrong where it begins. */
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
  // Three backticks around a whole file without any other are an empty template, one with all the code in it, and another.
  const fence = findFence(source, true);
  if (fence) throw new CompileError(fence.text, positionOf(source, fence.at));
  return oddSpaces.test(text) ? parseTree(path, withPlainSpaces(source)) : source;
}

/** What TypeScript takes for a space, and no engine does: it comes along when one copies from a chat or a web page. */
const oddSpaces = /[\u200b\u0085]/;

/** The text with plain spaces for odd ones wherever they stand between words. What is in a string stays. */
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

/** TypeScript keeps what its parser found on the file, under a name that its types do not mention. */
function syntaxErrors(source: ts.SourceFile): readonly ts.DiagnosticWithLocation[] {
  return (source as ts.SourceFile & { parseDiagnostics: ts.DiagnosticWithLocation[] })
    .parseDiagnostics;
}
