/** Removes private comments before a text is parsed, because they ignore its block structure. */
import type { Root } from "mdast";
import type { Extension } from "../schema/dialects";
import { childrenOf, filler, type Item } from "./nodes";
import { isAmbiguousComment, isProse } from "./percent-signs";
import { quoted, type Reading } from "./reading";

interface CommentSyntax {
  /** Every dialect has a syntax without an extension. */
  readonly needs?: Extension;
  readonly open: RegExp;
  readonly close: RegExp;
  /** The closing text, for the message about a comment that lacks it. */
  readonly end: string;
  /** Is true if notes about programming also quote this syntax in their sentences. */
  readonly isAlsoCode?: boolean;
}

const obsidian: CommentSyntax = { needs: "percent-comments", open: /%%/, close: /%%/g, end: "%%" };
const html: CommentSyntax = { open: /<!(?=--)/, close: /--!?>/g, end: "-->" };

const syntaxes: readonly CommentSyntax[] = [
  obsidian,
  // Otter-Grader
  {
    open: /<!-- BEGIN SOLUTION -->/,
    close: /<!-- END SOLUTION -->/g,
    end: "<!-- END SOLUTION -->",
  },
  html,
  // MDX and Go templates
  {
    needs: "other-tools",
    open: /\{\{-? ?\/\*/,
    close: /\*\/ ?-?\}\}/g,
    end: "*/}}",
    isAlsoCode: true,
  },
  {
    needs: "mdx-comments",
    open: /\{\/\*|(?<![^\n])\{ \/\*/,
    close: /\*\/\s?\}/g,
    end: "*/}",
    isAlsoCode: true,
  },
  // Jinja and Nunjucks. `{#id}` is a heading's id, and `{# of nodes}` has no `#}` of its own.
  {
    needs: "jinja-comments",
    open: /(?<!\$)\{#(?![^\s{}#]+(?: [^{}#\n]{0,200})?\}|[^{}\n]*[^#{}\n]\}(?:(?!#\})[^])*?(?:\{#|$))/,
    close: /#\}/g,
    end: "#}",
    isAlsoCode: true,
  },
  // Liquid
  {
    needs: "liquid",
    open: /\{%-? *comment *-?%\}/,
    close: /\{%-? *endcomment *-?%\}/g,
    end: "{% endcomment %}",
  },
  { needs: "liquid", open: /\{%-? *#/, close: /%\}/g, end: "%}" },
  // Hugo
  {
    needs: "shortcodes",
    open: /\{\{[<%] *comment *[>%]\}\}/,
    close: /\{\{[<%] *\/ *comment *[>%]\}\}/g,
    end: "{{< /comment >}}",
  },
  // kramdown
  {
    needs: "kramdown-comments",
    open: /\{::comment\}/,
    close: /\{:\/(?:comment)?\}/g,
    end: "{:/comment}",
  },
  // CriticMarkup
  { needs: "critic-comments", open: /\{>>/, close: /<<\}/g, end: "<<}" },
  // Logseq
  {
    needs: "other-tools",
    open: /#\+BEGIN_COMMENT/,
    close: /#\+END_COMMENT/g,
    end: "#+END_COMMENT",
  },
  // EJS and ERB
  { needs: "other-tools", open: /<%#/, close: /%>/g, end: "%>" },
];

type Range = readonly [start: number, end: number];

/** Parses a text in which every character of a comment has become {@link filler}. */
export function parseWithoutComments(
  source: string,
  firstLine: number,
  parse: (text: string) => Root,
  reading: Reading,
): Root {
  let text = source;
  // A backtick or fence in a comment makes later text look like code, which takes another pass.
  for (let pass = 0; ; pass++) {
    reading.declined = [];
    const tree = parse(text);
    const comments = findComments(text, firstLine, tree, reading);
    if (comments.length === 0) {
      for (const { extension, line, written, hides } of reading.declined)
        reading.decline(extension, firstLine + line - 1, written, hides);
      return tree;
    }
    const last = comments.at(-1)?.[1] ?? 0;
    if (pass === 10) {
      const line = firstLine + countNewlines(text.slice(0, last));
      reading.reportUnclearEnd(
        line,
        "too many comments have an unmatched backtick. Remove the backticks",
      );
      comments.push([last, text.length]);
    }
    text = comments
      .map(
        ([start, end], index) =>
          text.slice(comments[index - 1]?.[1] ?? 0, start) +
          blankOut(text.slice(start, end), leavesBlankLines(text, start, end) ? " " : filler),
      )
      .join("")
      .concat(text.slice(comments.at(-1)?.[1]));
  }
}

/** Keeps each line's indentation and `>`, so that the list or quote around the comment continues. */
function blankOut(comment: string, character: string): string {
  return comment.replace(
    /^([ \t>]*)(.*)/gm,
    (_line, start: string, rest: string) => start + character.repeat(rest.length),
  );
}

/** A template is expanded before its Markdown is read, so a comment between list items does not end the list. */
function leavesBlankLines(text: string, start: number, end: number): boolean {
  const isTemplate = /^\{[{%#]/.test(text.slice(start, start + 2));
  return isTemplate && (text[start - 1] ?? "\n") === "\n" && (text[end] ?? "\n") === "\n";
}

const countNewlines = (text: string): number => text.split("\n").length - 1;

function findComments(text: string, firstLine: number, tree: Root, reading: Reading): Range[] {
  const activeSyntaxes = reading.isMdx ? [obsidian] : syntaxes;
  const opener = new RegExp(activeSyntaxes.map(({ open }) => `(${open.source})`).join("|"), "g");
  const found: Range[] = [];
  let literals: ReturnType<typeof literalRanges> | undefined;
  let line = firstLine;
  let countedUpTo = 0;

  for (let match; (match = opener.exec(text));) {
    const start = match.index;
    const literalAt = (literals ??= literalRanges(tree, text));
    const syntax = activeSyntaxes[match.slice(1).findIndex(Boolean)] ?? obsidian;
    const literal = literalAt(start);
    const isInFormula =
      literal?.kind === "formula" &&
      (syntax === obsidian || syntax === html) &&
      text.slice(opener.lastIndex, literal.end).includes(syntax.end);
    if ((literal && !isInFormula) || isEscaped(text, start)) continue;
    // Mermaid and printf also use %%.
    const isCode = (offset: number): boolean => literalAt(offset)?.kind === "closed code";
    if (syntax === obsidian && isProse(text, start, isCode)) continue;
    line += countNewlines(text.slice(countedUpTo, start));
    countedUpTo = start;

    syntax.close.lastIndex = opener.lastIndex;
    let close = syntax.close.exec(text);
    while (close && syntax === obsidian && isCode(close.index)) close = syntax.close.exec(text);
    // Without its end, a delimiter inside a line is more likely part of some code.
    const isComment = close !== null || (text[start - 1] ?? "\n") === "\n";
    if (syntax.needs && !reading.applies(syntax.needs, line, match[0], isComment)) continue;

    const end = close ? syntax.close.lastIndex : unclosedEnd(text, start, reading);

    if (!close) {
      const message = `${quoted(match[0].replace("<!", "<!--"))} starts a private comment that never ends. Add ${syntax.end} after the comment. If this is not a comment, wrap it in backticks`;
      // GitHub would show the rest of the text, so its author does not expect to lose that.
      if (reading.dialect === "github" && !isComment) reading.refuse(line, message);
      else reading.reportUnclearEnd(line, message);
    } else if (syntax === obsidian && (reading.isMdx || isAmbiguousComment(text, start, end))) {
      reading.warn(
        line,
        `the text from %% to the %% in line ${line + countNewlines(text.slice(start, end))} is a private comment, and is hidden. If it is not a comment, write \\%\\%`,
      );
    } else if (/^<!-- ?@include:/.test(text.slice(start, end))) {
      reading.warn(line, "the file that @include names is not included. Copy its text here");
    } else if (syntax.isAlsoCode && isInSentence(text, start, end)) {
      reading.warn(
        line,
        `${quoted(text.slice(start, end))} is a private comment, and is hidden. If it is not a comment, wrap it in backticks`,
      );
    }

    if (end === start) continue;
    found.push([start, end]);
    reading.hidesText = true;
    opener.lastIndex = end;
    if (!isInFormula && literalAt(end - 1) && literalAt(end)) break;
  }

  return found;
}

function isEscaped(text: string, offset: number): boolean {
  return text[offset - 1] === "\\" && text[offset - 2] !== "\\";
}

function isInSentence(text: string, start: number, end: number): boolean {
  const before = text.slice(text.lastIndexOf("\n", start) + 1, start);
  return /\p{L}/u.test(before) && /^[^\S\n]*\S/.test(text.slice(end, end + 10));
}

/** An MDX lesson must not lose its text to a stray `%%`, such as that of `100%%`. */
function unclosedEnd(text: string, start: number, { isMdx }: Reading): number {
  const before = text[start - 1] ?? "\n";
  const after = text[start + 2] ?? "\n";
  if (!isMdx || (before === "\n" && after === "\n")) return text.length;
  if (/\w/.test(before) || (before === " " && after === " ")) return start;
  const end = text.indexOf("\n\n", start);
  return end < 0 ? text.length : end;
}

/** A part of the text in which a comment's delimiter is usually just text. */
interface Literal {
  readonly start: number;
  readonly end: number;
  readonly kind: "closed code" | "formula" | undefined;
}

/** Returns a function that finds the code, formula, tag or URL around an offset. */
function literalRanges(tree: Root, text: string) {
  const ranges: Literal[] = [];
  const add = (start = 0, end = 0, kind?: Literal["kind"]): void => {
    ranges.push({ start, end, kind });
  };
  const code = (isClosed: boolean) => (isClosed ? "closed code" : undefined);
  let codeTag: number | undefined;
  const walk = (node: Item): void => {
    const start = node.position?.start.offset ?? 0;
    const end = node.position?.end.offset ?? 0;
    const children = childrenOf(node);
    if (node.type === "code") add(start, end, code(/^[`~][^]*[`~]$/.test(text.slice(start, end))));
    else if (node.type === "inlineCode") add(start, end, code(!node.value.includes("\n")));
    else if (node.type === "math" || node.type === "inlineMath") add(start, end, "formula");
    else if (node.type.endsWith("Expression")) add(start, end);
    else if (node.type === "mark" && /^(?:raw|tag|code|mermaid|shellVariable)$/.test(node.rule))
      add(start + 1, end);
    else if (node.type === "html" && /^<code\b/.test(node.value)) codeTag = end;
    else if (node.type === "html" && node.value === "</code>") {
      if (codeTag !== undefined && !/<!--|\n/.test(text.slice(codeTag, start))) add(codeTag, start);
      codeTag = undefined;
    } else if (node.type === "mdxJsxFlowElement" || node.type === "mdxJsxTextElement")
      for (const { position } of node.attributes) add(position?.start.offset, position?.end.offset);
    children.forEach(walk);
    if ((node.type === "link" || node.type === "image") && node.url.includes("%%")) {
      const url = text.slice(start, end).lastIndexOf("](");
      if (url >= 0) add(start + url, end);
    }
  };
  walk(tree);
  // For each offset, this holds the index of the last range that covers it, or -1.
  const rangeIndexAt = new Int32Array(text.length + 1).fill(-1);
  ranges.forEach(({ start, end }, index) => rangeIndexAt.fill(index, start, end));
  return (offset: number) => ranges[rangeIndexAt[offset] ?? -1];
}
