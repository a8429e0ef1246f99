/** The syntax of other tools: each rule has a pattern, and says what a match becomes. */
import {
  argumentsOf,
  knownOptions,
  meaningOf,
  mentionsAnswer,
  optionsOf,
  withOptions,
  type Container,
} from "./containers";
import type { Extension } from "../schema/dialects";
import { hidesText, mayBePrivate } from "./hiding-markup";
import { blockTags } from "./layout";
import { imageOf, looseLink, wikilink } from "./links";
import type { MarkRule } from "./marks";
import { anchor, filler, gap, inline, text, type Item, type Mark } from "./nodes";
import { quoted, type Reading } from "./reading";
import { readShortcode, templateExtension } from "./shortcodes";
import { isKnownName, rawElement, rawTags, readTag } from "./tags";
import { escapedFormula, wrappedFormula } from "./wrapped-formulas";

/** The operations that blocks.ts offers a rule for building the tree. */
export interface Builder {
  readonly reading: Reading;
  /** Reads the marks and tags among some nodes. */
  read(items: Item[]): Item[];
  /** Makes a container whose content has been read. */
  build(container: Container, children: readonly Item[]): Item[];
  /** Starts a container. `end` is the text that closes it. */
  open(key: string, end: string, container: Container, mayIndent?: boolean): Item;
}

export interface Rule extends MarkRule {
  /** The extension that a match needs. Every dialect has a rule without one. */
  readonly needs?: Extension | ((written: string) => Extension | undefined);
  /** Is true if a match gets no warning in a dialect that lacks the rule, because it hides nothing and may be plain text. */
  readonly isQuiet?: boolean;
  /** Is absent if blocks.ts reads the mark, because that needs the nodes around it, or if no dialect has the rule. */
  readonly read?: (mark: Mark, builder: Builder) => Item[];
}

const { raw } = String;
// These are the sources of regular expressions, from which the rules below are assembled.
const upTo = (start: string): string => raw`(?:(?!${start})[^]){0,2000}?`;
const shortcode = raw`\{\{[<%]${upTo(raw`\{\{`)}[>%]\}\}|\{%${upTo(raw`\{%`)}%\}`;
const braces = raw`\{(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*\}`;
const properties = raw`(?=[\s/>])(?:"[^"]*"|'[^']*'|${braces}|[^<>"'{]){0,2000}>`;
const rawBlock = raw`<(?<element>${rawTags.join("|")})(?=[\s>])(?:(?!<\k<element>[\s>])[^])*?</\k<element>\s*>`;
const htmlTag = raw`</?[a-zA-Z]\w*(?=[\s/>])(?:"[^"<]*"|[^<>"\n]|\n(?![ \t]*\n)){0,2000}>`;
const inlineText = raw`(?:\x60[^\x60\n]{1,200}\x60|[^\x60\n]){1,1000}?`;
const anyCase = (names: Iterable<string>): string =>
  [...names].flatMap((name) => [name, name.toUpperCase()]).join("|");
const attribute = raw`(?:[#.][^\s{}#.]+(?![^\s{}#.])|[\w-]+=(?:"[^"\n]*"|'[^'\n]*'|[^\s{}"']+)(?![^\s}])|-(?![^\s}]))`;

const optionLine = (name: string): string => raw`\n[ \t>]*:(?:${name}):(?: .*)?(?=\n)`;
const anyOption = optionLine(raw`[\w-]+`);
/** A line such as `:warning: Hot` is an option only below MyST's `:::{name}`, or beside a known option. */
const startsOptions = raw`(?<=::: *\{.*)|(?=(?:${anyOption})*${optionLine(knownOptions.join("|"))})`;

/** Matches what is between the bars of a norm, such as `||x||` or `||Ax - b||`. */
const norm =
  /^(?!O\()(?:(?:[AWX]?[a-z]|[A-Z\p{Script=Greek}])(?:_\w|\d|[ ()+−-])*(?<!\p{L}(?=\p{L})))+$/u;

/** Matches the text after an `==` or `||` that the sentence is about. */
const namesOperator = raw`[)）”、，,]|["'](?!\w|[\u4e00-\u9fff]{2})|(?:运算|操作)符`;

/** A rule for PyMdown's marks around a few characters, which become an HTML element. */
const createStyleRule = (first: string, pattern: RegExp, element: string): Rule => ({
  needs: "inline-styles",
  isQuiet: true,
  first,
  pattern,
  read: (mark, builder) => [inline(element, builder.read(mark.children), mark)],
});

const leaveOut = (): Item[] => [gap];

export const rules = {
  /** Docusaurus, VuePress, HackMD, Pandoc and MyST. `:::80` is an IPv6 address and port. */
  colons: {
    needs: "containers",
    first: ":",
    isBlock: true,
    pattern: new RegExp(
      raw`(?<fence>:{3,})(?![:\d*])(?<rest>.*)(?<options>(?:${startsOptions})(?:${anyOption})+)?`,
    ),
    read: readFencedContainer,
  },
  /** PyMdown's blocks. */
  slashes: {
    needs: "blocks",
    first: "/",
    isBlock: true,
    pattern:
      /(?<fence>\/{3,})(?<rest> *[\w-]+(?: *\|.*)?|)(?<options>(?:\n[ \t>]* {4}(?:type|open|attrs|new|select):.*)*)/,
    // Rust and C# start their doc comments in the same way.
    accepts: ({ rest = "" }) => !rest || rest.includes("|") || !!meaningOf([rest.trim()]),
    read: readFencedContainer,
  },
  /** MkDocs' admonitions, folds and tabs, whose content is indented. */
  indented: {
    needs: "admonitions",
    first: "!?=",
    isBlock: true,
    pattern: /(?<fence>!!!|\?\?\?\+?|===[!+]{0,2}(?= +".*"))[ \t]*(?<rest>[\p{L}\d"“].*)/u,
  },
  /** kramdown's attributes for the block above or below. */
  blockAttributes: {
    needs: "block-attributes",
    first: "{",
    isBlock: true,
    pattern: /\{:(?![:/])(?<rest>[^{}\n]*)\}/,
  },
  removedComment: { first: filler, isBlock: true, pattern: /\u1680/, read: leaveOut },
  /** A link definition that serves as a comment. */
  definitionComment: {
    first: "[",
    isBlock: true,
    pattern: /\[(?:\/\/|comment|)\]: *(?:#|<>)(?: +\([^()]{0,2000}\)| .*|\(.*|)/i,
    read: leaveOut,
  },
  /** MyST's comment. A shell's prompt can look the same. */
  percentComment: {
    needs: "other-tools",
    first: "%",
    isBlock: true,
    pattern: /%(?! (?:(?:ls|cd|cat|echo|sudo|ssh|gcc|git|docker|kubectl)\b|\.\/))(?: .*)?/,
  },
  /** The page has its own table of contents. */
  contents: {
    needs: "toc",
    first: "[@$",
    isBlock: true,
    pattern: /\[toc\]|\[\[_?toc_?\]\]|@\[toc\](?:\(.*\))?|\$\{toc\}/i,
    read: leaveOut,
  },
  themeImport: {
    needs: "theme-components",
    first: "i",
    isBlock: true,
    pattern: /import [\w\s{},]{1,500} from ["']@(?:theme|site|docusaurus|astrojs)\b.*/,
    read: leaveOut,
  },
  /** MyST's link target. */
  target: {
    needs: "other-tools",
    first: "(",
    isBlock: true,
    pattern: /\([\w:.-]+\)=/,
  },
  /** Jekyll's, Hexo's and Hugo's code blocks. */
  code: {
    needs: templateExtension,
    first: "{",
    isBlock: true,
    pattern:
      /\{[{]?[%<] *(?<name>highlight|codeblock|mermaid)\b(?<rest>.*)\n(?:(?!\{[%<] *\k<name>)[^])*?\{[%<] *(?:end|\/ *)\k<name> *[%>]\}\}?/,
    read({ groups: { name, rest = "" }, value, position }) {
      const lang = name === "highlight" ? /\w+/.exec(rest)?.[0] : /lang:(\w+)/.exec(rest)?.[1];
      const code = value
        .split("\n")
        .slice(1)
        .join("\n")
        .replace(/\n?\{\{?[%<][^{]*$/, "");
      return [
        { type: "code", lang: name === "mermaid" ? name : (lang ?? "text"), value: code, position },
      ];
    },
  },
  /** A diagram as a page that loads Mermaid's script has it. */
  mermaid: {
    first: "<",
    isBlock: true,
    pattern: /<(?<tag>div|pre) class=["']mermaid["'][^<>\n]*>[^]*?<\/\k<tag>>/,
    read({ value, position }) {
      const source = value.replace(/^<[^>]*>[ \t]*\n?|<!--[^]*?-->|\s*<\/\w+>$/g, "");
      return [{ type: "code", lang: "mermaid", value: source, position }];
    },
  },
  formulaLines: {
    ...wrappedFormula,
    isBlock: true,
    read: (mark) => [gap, ...wrappedFormula.read(mark), gap],
    // A formula on one line may be part of a sentence.
    accepts: ({ lines = "" }) => lines.includes("\n"),
    pattern: new RegExp(`(?<lines>${wrappedFormula.pattern.source})`),
  },
  /** A line that starts with a block of HTML, or holds only components or shortcodes. */
  line: {
    needs: templateExtension,
    first: "<{",
    isBlock: true,
    pattern: new RegExp(
      raw`(?<inner>(?=</?(?:${anyCase([...blockTags, ...rawTags])})[\s/>])(?:${rawBlock}|${htmlTag}|[^\n])+` +
        raw`|(?:(?=(?<one></?[A-Z][\w.]*${properties}|${shortcode}))\k<one>[^\S\n]*)+)`,
    ),
  },

  wrappedFormula,
  escapedFormula,
  /** The `*` and `%%` of `${file%%.*}` would start emphasis or a comment. */
  shellVariable: {
    first: "$",
    pattern: /\$\{#?\w+(?:\[[\w@]+\])?(?:[%#]|\[\*\])[^{}\s\\`]{0,80}\}/,
    read: (mark) => [text(mark.value, mark)],
  },
  raw: { first: "<", pattern: new RegExp(rawBlock), read: rawElement },
  tag: {
    first: "<",
    pattern: new RegExp(raw`</?(?<name>[A-Z][\w.]*)${properties}`),
    accepts: ({ name = "" }) => isKnownName(name),
    read: readTag,
  },
  /** A sentence that quotes a Jinja or Liquid template, as notes about Ansible do. */
  quotedTemplate: {
    needs: "liquid",
    first: "{",
    pattern:
      /(?<=[\p{L},，] ?)(?<template>\{%-? *(?<name>if|for)\b.{1,500}?\{%-? *end\k<name> *-?%\})/u,
    accepts: ({ template = "" }) => !mayBePrivate.test(template),
    read(mark, { reading }) {
      reading.warn(
        mark,
        `the template ${quoted(mark.value)} is shown as text. Wrap it in backticks, or put it between <!-- and --> if it is private`,
      );
      return [text(mark.value, mark)];
    },
  },
  shortcode: {
    needs: templateExtension,
    first: "{",
    pattern: new RegExp(shortcode),
    read: readShortcode,
  },
  attributes: {
    first: "{",
    pattern: new RegExp(
      raw`(?<![{$])\{(?<colon>:)? *(?<rest>${attribute}(?: *${attribute}){0,8}) *\}`,
    ),
  },
  wikilink: {
    needs: "wikilinks",
    first: "![",
    pattern:
      /(?:!|(?<![\w\]])|(?<=(?<![\w\]])(?:\[\[[^[\]\n]{1,500}\]\]){1,20}))\[\[(?<rest>[^\s[\]][^[\]\n]{0,500})\]\](?![(\]])/,
    // Lists, citations such as [[1]], POSIX's [[:alpha:]] and the attributes of C++ are text.
    accepts: ({ rest = "" }) =>
      /\p{L}|\d-\d/u.test(rest) &&
      !/^["':]|^\w,|^(?:nodiscard|noreturn|fallthrough|maybe_unused)$/.test(rest),
    read: wikilink,
  },
  /** Typora and others accept a space in a file's name, and HackMD a size after it. */
  looseImage: {
    first: "!",
    pattern:
      /!\[(?<alt>[^[\]\n]{0,500})\]\((?<url>[^\s()<>"][^()<>"\n]{0,500}\.(?:png|jpe?g|gif|webp|avif|svg))(?: =(?<width>\d*)%?x(?<height>\d*)%?)?\)/i,
    accepts: ({ url = "", width }) => url.includes(" ") || width !== undefined,
    read: (mark, { reading }) => [imageOf(mark.groups, mark, reading)],
  },
  looseLink: {
    first: "[",
    pattern:
      /\[(?<inner>[^[\]\n]{1,500})\]\((?<url>[^\s()<>"][^()<>"\n]{0,500}\.(?:mdx?|pdf)(?:#[^()\n]{0,200})?)\)/,
    accepts: ({ url = "" }) => url.includes(" "),
    read: looseLink,
  },
  highlight: {
    needs: "highlights",
    isQuiet: true,
    first: "=",
    pattern: new RegExp(
      raw`(?<![\w={])==(?![\s=>]|${namesOperator}|(?<=用==)(?:比较|判断|来|进行))(?<inner>${inlineText})(?<![\s=])==(?![\w=])`,
    ),
    accepts: ({ inner = "" }) => !inner.replace(/`[^`]*`/g, "").includes("=="),
    read: (mark, builder) => [inline("mark", builder.read(mark.children), mark)],
  },
  /** Discord's and Reddit's spoilers. */
  spoiler: {
    needs: "other-tools",
    first: "|>",
    pattern: new RegExp(
      raw`(?<![\w|)])(?<=(?<before>.{0,40}))(?:\|\|(?![\s|=]|${namesOperator})|>!)(?<inner>${inlineText})(?:(?<![\s|])\|\|(?![\w|^²₂]| ?[=<>≤≥])|!<)`,
    ),
    accepts: ({ before = "", inner = "" }) =>
      !inner.includes("||") &&
      (!norm.test(inner) || mentionsAnswer(before) || /[?？]\s*$|^\d+[.)、] ?$/.test(before)),
  },
  /** Obsidian's id of a block. A plain word after `^` is more likely an exponent or a pattern. */
  blockId: {
    needs: "block-ids",
    isQuiet: true,
    first: "^",
    pattern:
      /(?<=\s)\^(?=[\d-]{0,40}[a-z]|\d{6})(?=[a-z]{0,40}[\d-])[a-z\d-]{4,40}(?=[ \t]*(?:\n|$))/i,
    read: () => [],
  },
  subscript: createStyleRule("~", /(?<=\w)~(?<inner>[a-z\d+-]{1,12})~(?!~)/i, "sub"),
  superscript: createStyleRule("^", /(?<=[\w)])\^(?<inner>[\w+-]{1,12})\^(?!\^)/, "sup"),
  underline: createStyleRule("^", /\^\^(?<inner>[^\s^][^^\n]{0,200})(?<!\s)\^\^/, "ins"),
  keys: createStyleRule("+", /(?<![\w+])\+\+(?<inner>[\w-]+(?:\+[\w-]+){0,4})\+\+(?![\w+])/, "kbd"),
} satisfies Record<string, Rule>;

/** Matches the end of a block, whose start has been reported already. */
const blockEnd = /^(?:[:/]+\s*$|\{\{?[<%]-? *(?:end|\/))/;

/** Restricts some rules to a text's dialect. A match of any other rule stays text. */
export function rulesFor(
  reading: Reading,
  all: Readonly<Record<string, Rule>>,
): Record<string, MarkRule> {
  const restricted = (rule: Rule): MarkRule => ({
    ...rule,
    accepts(groups, written, line) {
      if (rule.accepts?.(groups, written, line) === false) return false;
      const extension = typeof rule.needs === "function" ? rule.needs(written) : rule.needs;
      if (!extension || reading.has(extension)) return true;
      if (rule.isQuiet || blockEnd.test(written)) return false;

      const [first = ""] = written.split("\n");
      // MyST says in the lines below the first that a block is folded.
      const hides = hidesText(first) || /^[ \t>]*:class:.*\bdropdown\b/m.test(groups.options ?? "");
      reading.declined.push({ extension, line, written: first, hides });
      return false;
    },
  });
  return Object.fromEntries(Object.entries(all).map(([name, rule]) => [name, restricted(rule)]));
}

/** Reads `:::tip Title`, `:::tip[Title]`, `::: {.tip}`, `:::{tip} Title` and `/// tip | Title`. */
function readFencedContainer(mark: Mark, builder: Builder): Item[] {
  const { fence = "", options = "" } = mark.groups;
  const rest = (mark.groups.rest ?? "")
    .slice(0, 2000)
    .trim()
    .replace(/ :{3,}$/, "");
  if (!rest) return [{ type: "closing", key: fence, value: fence, position: mark.position }];
  // The line is split in three steps: a `{name}` or a first word, then a label, then a list of attributes.
  const [, name, after = ""] = /^(?:\{([\w:-]+)\}|)(.*)/.exec(rest) ?? [];
  const [, word = "", tail = ""] = name ? ["", name, after] : (/^([^\s[{|]*)(.*)/.exec(rest) ?? []);
  const [, label = "", list = ""] = /^(.*?)(\{ *(?:[.#]|\w+=|open\b).*\})?$/.exec(tail) ?? [];
  const { named, classes, words } = argumentsOf(list);
  if (words.includes("open")) named.set("open", "");
  const title = label.trim().replace(/^\| *|^\[(.*)\]$/, "$1");
  const names = [word.replace(/^\w+:/, ""), ...classes].filter(Boolean);
  const container = withOptions(
    // A block with only an id or a style has no meaning of its own.
    { ...mark, names: names.length > 0 ? names : ["div"], title },
    new Map([...named, ...optionsOf(options)]),
  );
  const id = named.get("id");
  return [...(id ? [gap, anchor(id, mark), gap] : []), builder.open(fence, fence, container)];
}
