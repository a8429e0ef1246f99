/** Reports other tools' syntax that is still in the text after reading, and that readers would see. */
import type { Root } from "mdast";
import { toString } from "mdast-util-to-string";
import { visit } from "unist-util-visit";
import { componentDocs } from "../schema/components";
import { emojiIn } from "./emoji";
import { lineOf, quoted, type Reading } from "./reading";

interface Leftover {
  /** `\n` matches the start of a line, and U+FFFC an adjacent node such as inline code. */
  readonly sign: RegExp;
  readonly what: string;
  readonly advice: string;
  /** Is true if the syntax hides text, which would now be published. */
  readonly hides?: boolean;
  readonly only?: "md" | "mdx";
}

const foldAdvice = "Put the hidden text between <details> and </details>";
const inMarkdown = "It works in a .md file";
const javaScript =
  /\nimport [^\n]{1,200} from ["'][^\n]*|\nexport (?:const|default|function) [^\n]*/g;
const components = Object.keys(componentDocs).join("|");

const leftovers: readonly Leftover[] = [
  {
    sign: /\n\?\?\?(?: +\w+)? +"[^\n]*/g,
    what: "a fold",
    advice: "Indent it by less than four spaces",
    hides: true,
  },
  {
    sign: /(?<!:):{3,} ?\{?\.?(?:spoiler|details|solution|answer|dropdown|notes)\b/g,
    what: "a fold",
    advice: "Put it at the start of its own line",
    hides: true,
  },
  {
    sign: /\[![\w-]{1,30}\]-/g,
    what: "a folded callout",
    advice: "Put it on the first line of a quote",
    hides: true,
  },
  {
    sign: /(?<=\s)\|\|[^\s|][^|\n]{0,500}\n[^|]{0,500}[^\s|]\|\||(?<=\s)>![^\s=][^!]{0,500}!</g,
    what: "a spoiler",
    advice: foldAdvice,
    hides: true,
  },
  {
    sign: new RegExp(`<(?:${components})\\s+\\w+=`, "g"),
    what: "a component with an invalid tag",
    advice: 'Write each property as name="text", and end the tag with >',
    hides: true,
    only: "md",
  },
  {
    sign: /(?<=[\n:：?？] ?)\|\| [^|\n]{1,500} \|\||\{\{(?:cloze |c\d+::)|\[\/(?:spoiler|details)\]|\n\+\+\+ (?=[^\s{])/g,
    what: "a spoiler or fold",
    advice: foldAdvice,
    hides: true,
  },
  {
    sign: /\n(?:%[a-z]+ \w+ \w|\^ \S)[^\n]*/gi,
    what: "perhaps a comment or speaker note",
    advice: "If it is private, put it between <!-- and -->. If not, put \\ before it",
    only: "md",
  },
  {
    sign: /\n(?:-{1,9}8<-{1,9}|<<<[ @.]|!include |\{!)[^\n]*|\{\{ ?#(?:\w*include|playground) [^\n]*/g,
    what: "an included file",
    advice: "Copy the file's text here",
  },
  {
    sign: javaScript,
    what: "JavaScript for MDX",
    advice: "To run it, rename this file to .mdx. To show it, put it in a code block",
    only: "md",
  },
  {
    sign: javaScript,
    what: "JavaScript for MDX",
    advice: "To run it, put a blank line above it. To show it, put it in a code block",
    only: "mdx",
  },
  {
    sign: /\{\{-? ?(?:site|page|config|\$frontmatter)\.[^\n}]{0,80}\}*/g,
    what: "a template variable",
    advice: "Write its value",
  },
  {
    sign: /\{\{[<%](?![^]{0,2000}[>%]\}\})|\{::\w+/g,
    what: "a shortcode",
    advice: "Replace it with Markdown",
  },
  {
    sign: /<(?:img|a)\s[^<>]{0,200}\b(?:src|href)=[^<>]{0,500}>/g,
    what: "an invalid tag",
    advice: 'Write each attribute as name="text"',
    only: "md",
  },
  {
    sign: /(?<![\w~/])~\p{L}[\p{L} ]{0,40}(?<! )~(?![\w~/])/gu,
    what: "perhaps struck-out text",
    advice: "Write two tildes on each side, or \\~ for a tilde",
    only: "md",
  },
  {
    sign: /\{(?:\+\+|--|~~|==)/g,
    what: "a CriticMarkup change",
    advice: "Accept or reject the change",
  },
  {
    sign: /\{[a-z][\w:-]{1,20}\}(?=\ufffc)/g,
    what: "a MyST role",
    advice: "Write a link, a formula or plain code",
    only: "md",
  },
  {
    sign: /\\\([^\n]{1,200}?\\\)|\\\[[^]{1,500}?\\\]/g,
    what: "perhaps a formula for mdBook or Jekyll",
    advice: "Put it between $ signs, or write each of its backslashes once",
    only: "md",
  },
  { sign: /\n\*\[[^\]\n]{1,50}\]:/g, what: "an abbreviation", advice: 'Write <abbr title="…">' },
  {
    sign: /(?<![\s([/])\^\[[^\]\n]{0,80} [^\]\n]*\]?/g,
    what: "an inline footnote",
    advice: "Write [^name], and define it on its own line",
  },
  {
    sign: /\[-?@[\w:-]{2,80}[^\]\n]{0,80}\]/g,
    what: "a citation",
    advice: "Write a link or a footnote",
  },
  {
    sign: /(?<![\w+])\+\+[a-z]{2,10}(?:\+[\w-]{1,12}){0,4}\+\+|\^\^\w[^^\n]{0,80}\^\^/gi,
    what: "markup for a keyboard key or for underlined text",
    advice: "Write <kbd> or <ins>",
  },
  {
    sign: /\b[A-Za-z]{1,3}~\d{1,2}~|(?<=\w)\^[\w+-]{1,6}\^(?!\w)/g,
    what: "a subscript or superscript",
    advice: "Write <sub> or <sup>",
  },
  {
    sign: /:(?:material|fontawesome|octicons|simple)-[\w-]{1,60}:/g,
    what: "an icon",
    advice: "Remove it, or use an emoji",
  },
  { sign: /\n[!?]> |\n@tab /g, what: "a callout or tab", advice: "Write > [!NOTE], or a heading" },
  {
    sign: /\n\\(?:newpage|pagebreak|tableofcontents)\b|\n\+\+\+(?![^\n]*\w)/g,
    what: "a page or cell break",
    advice: "Remove it",
  },
  {
    sign: /(?<![\w\]])\[\^\w{1,20}\](?![*+])|(?<=\w)\[\^\d{1,3}\]/g,
    what: "an undefined footnote",
    advice: "Define it on its own line, as [^name]: text",
    only: "md",
  },
  {
    sign: /(?<![\w*])\*\*[\p{L}][^*\n]{0,200}\s\*\*(?![\w*])/gu,
    what: "bold text with a space before its end",
    advice: "Remove that space",
    only: "md",
  },
  {
    sign: /\n: [^\n]*/g,
    what: "a definition or caption",
    advice: "Write it as ordinary text, or as a list",
  },
  {
    sign: /(?<![\w=用])==[^\s=>"')）”、，,][^=]{0,200}(?<!\s)==(?![\w=])/g,
    what: "a highlight",
    advice: "Use **bold** text",
  },
  {
    sign: /\n(?:===[!+]? +"|\?\?\?[+ ]|\/{3,} \w)[^\n]*/g,
    what: "a tab or block of MkDocs",
    advice: inMarkdown,
    only: "mdx",
  },
  {
    sign: /\n(?:\[toc\]|\[\[_?toc_?\]\])/gi,
    what: "a table of contents",
    advice: "Remove it: the page has its own",
    only: "mdx",
  },
  {
    sign: /(?<![\w\]!])\[\[(?!_?toc)(?=[^[\]\n]{0,200}\p{L})[^\s[\]][^[\]\n]{0,200}\]\]/giu,
    what: "a wikilink",
    advice: "Write [text](lesson:<id>)",
    only: "mdx",
  },
  {
    sign: /\n(?:% |\[\/\/\]:|\?\?\?(?=\s*\n))[^\n]*/g,
    what: "perhaps a private comment",
    advice: "Write a comment as {/* … */}",
    only: "mdx",
  },
];

/** mdBook and MkDocs also include files in a code block. */
const includeInCode = /^[ \t]*(?:\{\{ ?#\w*include |-{1,9}8<-{1,9} +["']|\{![^\n]*!\}).*/m;

export function reportLeftovers(tree: Root, reading: Reading): void {
  const format = reading.isMdx ? "mdx" : "md";
  const applicable = leftovers.filter(({ only = format }) => only === format);
  for (const issue of reading.otherSyntax.values()) reading.issues.push(issue);
  visit(tree, "code", (node) => {
    const [written] = reading.isMdx ? [] : (includeInCode.exec(node.value) ?? []);
    if (written)
      reading.warn(node, `${quoted(written)} is not replaced by the file. Copy its text here`);
  });
  visit(tree, "paragraph", (node) => {
    const written = reading.lineText(lineOf(node)).trim();
    // Bars around a single letter are an absolute value.
    if (
      !reading.isMdx &&
      /^\|(?!\||\w\|).+\|.+\|$/.test(written) &&
      toString(node).startsWith("|")
    ) {
      reading.warn(
        node,
        `${quoted(written)} is a table's row, but would be shown as plain text. Put a row such as |---|---| below the header, with one cell for each column`,
      );
    }
  });
  visit(tree, "text", (node, index = 0, parent) => {
    const before = parent?.children[index - 1];
    const after = parent?.children[index + 1];
    const startsLine = before ? before.type === "break" : parent?.type === "paragraph";
    const content = `${startsLine ? "\n" : "\ufffc"}${node.value}${after?.type === "inlineCode" ? "\ufffc" : ""}`;
    const firstLine = lineOf(node.position ? node : (parent ?? node)) - (startsLine ? 1 : 0);

    for (const { sign, what, advice, hides } of applicable) {
      // One finding of a kind is enough for a run of text.
      sign.lastIndex = 0;
      const match = sign.exec(content);
      if (!match) continue;
      const written = match[0].trim();
      const line = firstLine + content.slice(0, match.index + 1).split("\n").length - 1;
      const other = reading.otherSyntax.get(line);
      const isReported = other && (other.level === "error" || !hides);
      if (isReported || isEscaped(written, reading.lineText(line))) continue;
      const message = `${quoted(written)} is ${what}, but would be shown as plain text. ${advice}`;
      if (hides) reading.refuse(line, message);
      else reading.warn(line, message);
    }
    const [emoji] = reading.isMdx ? emojiIn(node.value) : [];
    if (emoji) {
      const line = lineOf(node) + node.value.slice(0, emoji.index).split("\n").length - 1;
      reading.warn(
        line,
        `"${emoji.written}" is shown as plain text. Write the emoji itself: ${emoji.character}`,
      );
    }
  });
}

function isEscaped(written: string, line: string): boolean {
  // mdBook's delimiters of a formula have two backslashes, which looks like an escape.
  if (/^\\[([]/.test(written)) return false;
  return line.includes(`\\${written[0]}`) || line.includes(`${written[0]}\\${written[1]}`);
}
