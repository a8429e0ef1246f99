import type { Root } from "mdast";
import { errorAt, type ContentIssue } from "../issues/issue";
import { shortenText } from "../issues/shorten";
import { SceneError } from "../issues/scene-error";
import { componentDocs } from "../schema/components";
import { lineOf } from "./elements";
import { findProseBraces } from "./prose-braces";

/** The parser's error, a VFileMessage. */
interface ParserMessage {
  readonly reason?: string;
  readonly message?: string;
  readonly cause?: Error;
  readonly source?: string;
  readonly ruleId?: string;
  readonly line?: number;
  readonly place?: { readonly offset?: number; readonly start?: { readonly offset?: number } };
}

interface Fault {
  readonly issue: ContentIssue;
  /** The offset at which a backslash lets parsing continue. Absent if there is none. */
  readonly at?: number;
}

/**
 * Parses a text with error recovery, so that an author sees all errors at once. Each `{` or `<` that the parser rejects,
 * and each `{` of the prose that it takes for code, is reported and escaped, and the text is parsed again.
 * `tree` is absent if recovery failed.
 */
export function parseForgivingly(
  file: string,
  body: string,
  parse: (body: string) => Root,
): { body: string; tree?: Root; issues: readonly ContentIssue[] } {
  const issues: ContentIssue[] = [];
  const escapedTags = new Set<string>();
  let text = body;
  for (let attempts = 0; attempts < 100; attempts++) {
    try {
      const tree = parse(text);
      const braces = findProseBraces(tree);
      if (braces.length === 0) return { body: text, tree, issues };

      for (const node of braces)
        issues.push(errorAt("mdx-expression", file, lineOf(node), braceMessage(`{${node.value}}`)));
      for (const { position } of braces.toReversed()) {
        const at = position!.start.offset!;
        text = `${text.slice(0, at)}\\${text.slice(at)}`;
      }
    } catch (error) {
      const { issue, at } = explain(file, text, error as ParserMessage);
      const offending = at === undefined ? undefined : /^(?:\{+|<\/?(\w*)|)/.exec(text.slice(at));
      // Escaping an opening tag leaves its closing tag unmatched. Do not report that too.
      const isFollowUpError = text[(at ?? 0) + 1] === "/" && escapedTags.has(offending?.[1] ?? "");
      if (!isFollowUpError) issues.push(issue);
      if (at === undefined || !offending || text[at - 1] === "\\") break;
      escapedTags.add(offending[1] ?? "");
      const escaped = offending[0].startsWith("{")
        ? offending[0].replaceAll("{", "\\{")
        : `\\${offending[0]}`;
      text = text.slice(0, at) + escaped + text.slice(at + offending[0].length);
    }
  }
  return { body: text, issues };
}

/** Converts a compiler error to an issue at its line. */
export function toSyntaxIssue(file: string, body: string, error: unknown): ContentIssue {
  if (error instanceof SceneError) return errorAt("scene-failed", file, error.line, error.message);
  return explain(file, body, error as ParserMessage).issue;
}

/** The message for a brace that MDX parses as an expression. */
export function braceMessage(code: string): string {
  return `"${shortenText(code)}" is parsed as a JavaScript expression. Write \\{ for a literal brace, or wrap the text in backticks`;
}

function explain(file: string, text: string, thrown: ParserMessage): Fault {
  const reason = thrown.reason ?? thrown.message ?? String(thrown);
  const offset = thrown.place?.offset ?? thrown.place?.start?.offset;
  const fault = (at: number, message: string) => ({
    issue: errorAt("mdx-syntax", file, text.slice(0, at).split("\n").length, message),
    at,
  });
  if (thrown.source === "micromark-extension-mdxjs-esm" && offset !== undefined)
    return explainDefinitions(file, text, offset, thrown);
  if (thrown.source === "micromark-extension-mdx-expression" && offset !== undefined) {
    const at = openBrace(text, offset);
    if (at !== undefined) return fault(at, braceMessage(upToClosing(text.slice(at))));
  }
  const opened = /`<([^`>]*)>` \((\d+):(\d+)/.exec(reason);
  if (opened) {
    const [, name = "", line, column] = opened;
    return fault(offsetOf(text, Number(line), Number(column)), describeUnclosedTag(name));
  }
  if (thrown.source?.endsWith("mdx-jsx") && offset !== undefined) {
    const at = text.lastIndexOf("<", offset);
    if (at >= 0) return fault(at, badTag(text.slice(at), reason));
  }
  return { issue: errorAt("mdx-syntax", file, thrown.line ?? 1, `invalid MDX: ${reason}`) };
}

function explainDefinitions(
  file: string,
  text: string,
  offset: number,
  thrown: ParserMessage,
): Fault {
  const start = text.lastIndexOf("\n", offset - 1) + 1;
  const cause = thrown.cause?.message ?? thrown.reason;
  const message = `a line that starts with import or export is parsed as JavaScript, up to the next blank line, and this is not valid: ${cause}. If it is prose, start the line with another word, or put it in a code block`;
  const issue = errorAt("mdx-import", file, text.slice(0, start).split("\n").length, message);
  return /^(?:import|export)\s/.test(text.slice(start)) ? { issue, at: start } : { issue };
}

export function describeUnclosedTag(name: string): string {
  if (/^(br|hr|wbr|img|input|source)$/.test(name)) return `write <${name}/> instead of <${name}>`;
  if (/^(kbd|sup|sub|abbr|ruby|rt)$/.test(name))
    return `<${name}> is not closed. Add </${name}> after its text`;
  return Object.hasOwn(componentDocs, name)
    ? `<${name}> is not closed. Add </${name}>. If it contains paragraphs, put <${name} …> and </${name}> on their own lines`
    : `"<${name}>" is parsed as a tag, and lacks its </${name}>. Write \\< for a literal <, or wrap the text in backticks`;
}

function badTag(written: string, reason: string): string {
  if (written.startsWith("<!--")) return "write a comment as {/* … */} instead of <!-- … -->";
  if (/^<(?:[a-z][a-z+.-]*:|[^\s<>]+@)/i.test(written))
    return "write the URL or e-mail address without < and >, or as a link: [text](url)";
  if (
    /^Unexpected .* (?:before|in|after) (?:local )?attribute/.test(reason) &&
    /^<[A-Za-z]/.test(written)
  )
    return `invalid property in "${shortenText(written)}". Write each as name="text", with straight quotes`;
  return written.startsWith("</")
    ? `"${shortenText(written)}" has no matching opening tag`
    : `"${shortenText(written)}" is parsed as a tag. Write \\< for a literal <, or wrap the text in backticks`;
}

/** The outermost brace that is open at an offset: within its paragraph, else anywhere above. */
function openBrace(text: string, offset: number): number | undefined {
  const blanked = text.replace(/^( *)(`{3,}|~{3,})[^]*?^ *\2|(`+)[^`]+\3/gm, (code) =>
    code.replace(/[^\n]/g, " "),
  );
  for (const from of [blanked.lastIndexOf("\n\n", offset - 1) + 1, 0]) {
    const open: number[] = [];
    for (let at = from; at < offset; at++) {
      if (blanked[at] === "\\") at++;
      else if (blanked[at] === "{") open.push(at);
      else if (blanked[at] === "}") open.pop();
    }
    if (open[0] !== undefined) return open[0];
  }
  return undefined;
}

function upToClosing(text: string): string {
  return /^[^}]*\}+/.exec(text)?.[0] ?? text;
}

function offsetOf(text: string, line: number, column: number): number {
  const above = text.split("\n").slice(0, line - 1);
  return above.reduce((sum, { length }) => sum + length + 1, 0) + column - 1;
}
