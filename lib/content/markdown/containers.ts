/** Converts other tools' named blocks, in any syntax, to our components. */
import { toString } from "mdast-util-to-string";
import { isAnswerTitle } from "@/lib/contract/answer-title";
import { writtenId } from "../mdx/heading-ids";
import {
  childrenOf,
  element,
  gap,
  isBlank,
  text,
  withChildren,
  type Item,
  type Placed,
} from "./nodes";
import { lineOf, quoted, type Reading } from "./reading";

export type ContainerMeaning =
  "private" | "fold" | "open fold" | "tab" | "group" | "note" | "tip" | "warning";

const privateWords = "private|secret|speakers?|instructors?|teachers?|encrypt(?:ed|or)?";

/** Each pattern matches whole names only. The first that matches one of a block's names decides. */
const meanings: readonly (readonly [ContainerMeaning, RegExp])[] = [
  [
    "private",
    new RegExp(
      "^(?:comments?|notes|draft|if|unless|capture|only|ifconfig|d-none|remove-(?:cell|input)|(?:content-)?hidden|content-visible|" +
        `(?:(?:for|only|hugo)[-_]?)?(?:${privateWords})(?:[-_]?(?:notes?|hints?|tips?|guide|only|comments?|content|text|block|section|solutions?|answers?))?)$`,
    ),
  ],
  [
    "fold",
    /^(?:cut|reveal|heimu|答案|解答|(?:hide|fold(?:ed|ing|able)?|details?|spoil(?:ers?)?|collaps(?:ed?|[ia]ble)|dropdown|expand(?:er|able)?|toggle|accordion|solutions?|answers?)(?:[-_]?(?:item|group|block|box|inline|toggle|shown|cell|input|output|text|content|panel|section))?)$/,
  ],
  ["tab", /^(?:(?:group-)?tab(?:-?item|-?pane?l?)?|code-?(?:group-?item|tab)|step)$/],
  [
    "group",
    /^(?:(?:panel-)?tab(?:s|-?set)|code-?(?:group|tabs)|columns?|raw|v-pre|center|left|right|steps|stepper|incremental|nonincremental|grid|cards?|container|div)$/,
  ],
  ["warning", /^(?:warn(?:ing)?|caution|attention|danger|error|fail(?:ure)?|missing|bug|警告)$/],
  ["tip", /^(?:tip|hint|success|check|done|提示)$/],
  [
    "note",
    /^(?:note|info|important|abstract|summary|tldr|todo|questions?|help|faq|example|quote|cite|seealso|admonition|callout|alert|notice|aside|exercise|challenge|discussion|objectives|keypoints|prereq(?:uisites)?|homework|demo|type-?along|testimonial|checklist|theorem|lemma|definition|proof|注意)$/,
  ],
];

export function meaningOf(names: readonly string[]): ContainerMeaning | undefined {
  const plain = names.map((name) => name.toLowerCase().replace(/^(?:callout|alert|ad)-/, ""));
  const isNamed = ([meaning, pattern]: (typeof meanings)[number]): boolean =>
    plain.some((name) => pattern.test(name) || (meaning === "fold" && isAnswerTitle(name)));
  return meanings.find(isNamed)?.[0];
}

/** Whether a text has a word for an answer in it. That alone never hides anything. */
export function mentionsAnswer(words: string): boolean {
  return isAnswerTitle(words) || /\b(?:answer|solution)s?\b|答案|解答/i.test(words);
}

const privateWord = new RegExp(String.raw`\b(?:${privateWords}|spoilers?)\b`, "i");

/** Warns about a block that is shown, although its name has a word such as "instructor" or "solution". */
export function warnIfHidingName({ names, title, ...at }: Container, reading: Reading): void {
  const words = names.join(" ").replace(/_|(?<=[a-z])(?=[A-Z])/g, " ");
  const tab = meaningOf(names) === "tab" && typeof title === "string" ? title : "";
  if (privateWord.test(words) || mentionsAnswer(`${words} ${tab}`)) {
    reading.warn(
      at,
      `${quoted(at.value)} hides nothing, so its text is shown. Put an answer between <details> and </details>, and private text between <!-- and -->`,
    );
  }
}

export const hidesContent = (meaning: ContainerMeaning | undefined): boolean =>
  meaning === "private" || meaning === "fold";

export const isCallout = (
  meaning: ContainerMeaning | undefined,
): meaning is "note" | "tip" | "warning" =>
  meaning === "note" || meaning === "tip" || meaning === "warning";

export interface Container extends Placed {
  /** Its opening, as written. */
  readonly value: string;
  /** Its type, then its classes. */
  readonly names: readonly string[];
  readonly title?: string | readonly Item[];
  /** Is set if the syntax itself says whether the block starts closed. */
  readonly isFolded?: boolean;
  /** Is true if the syntax is a callout whatever its type, as Obsidian's and MkDocs' are. */
  readonly isCallout?: boolean;
}

/** Matches `key=value` with or without quotes, a quoted string, or a word that may start with `.` or `#`. */
const argumentPattern =
  /([\w-]+)=(?:"([^"]*)"|'([^']*)'|([^\s}]+))|"([^"]*)"|'([^']*)'|([.#]?[^\s{}"'=]+)/g;

/** Reads arguments such as `info "Title"` or `{.tip #id collapse="true"}`. */
export function argumentsOf(written: string) {
  const named = new Map<string, string>();
  const words: string[] = [];
  const strings: string[] = [];
  const classes: string[] = [];
  for (const [, key, double, single, bare, string, other, word] of written
    .slice(0, 2000)
    .matchAll(argumentPattern)) {
    if (key) named.set(key.toLowerCase(), double ?? single ?? bare ?? "");
    else if (word === undefined) strings.push(string ?? other ?? "");
    else if (word.startsWith("#")) named.set("id", word.slice(1));
    else if (word.startsWith(".")) classes.push(...word.slice(1).split("."));
    else words.push(word);
  }
  return { named, words, strings, classes };
}

/** Reads lines such as `:class: dropdown` or `collapse: true`. */
export function optionsOf(lines: string): Map<string, string> {
  const options = lines.matchAll(/^[ \t>]*(?::|#\| *)?([\w-]+):(.*)/gm);
  return new Map([...options].map(([, key = "", value = ""]) => [key, value.trim()]));
}

const optionNames = {
  kind: ["class", "tags", "type", "style", "color"],
  collapse: ["collapse", "collapsed", "collapsible", "code-fold"],
  open: ["open", "expanded"],
  title: ["title", "label", "summary", "header", "tabname"],
  other: ["when-format", "name", "id", "icon"],
};

export const knownOptions: readonly string[] = Object.values(optionNames).flat();

/** Applies a block's named options to its type, title and folding. */
export function withOptions(container: Container, named: ReadonlyMap<string, string>): Container {
  const valuesOf = (keys: readonly string[]) => keys.flatMap((key) => named.get(key) ?? []);
  const kinds =
    valuesOf(optionNames.kind)
      .join(" ")
      .match(/[\w-]+/g) ?? [];
  const isOff = (value: string): boolean => /^(?:false|none|open|no)$/i.test(value);
  const [collapse] = valuesOf(optionNames.collapse);
  const [open] = valuesOf(optionNames.open);
  let { isFolded, names } = container;
  if (collapse !== undefined) isFolded = !isOff(collapse);
  else if (open !== undefined && /^(?:|true|open)$/i.test(open)) isFolded = false;
  // Quarto shows these blocks on web pages.
  if (
    names.includes("content-visible") &&
    /^html/.test(named.get("when-format") ?? "") &&
    named.size === 1
  )
    names = ["div"];
  const [title = container.title] = valuesOf(optionNames.title);
  const name = meaningOf(names) === "tab" ? named.get("name") : undefined;
  return { ...container, names: [...names, ...kinds], isFolded, title: title || name };
}

/** In Quarto, a callout's first heading is its title, which shows even while it is folded. */
export function withHeadingAsTitle(container: Container, children: Item[]): [Container, Item[]] {
  const first = children.find((child) => !isBlank(child));
  const isQuarto = container.names.some((name) => name.startsWith("callout-"));
  // A heading with an id stays, because links lead to it.
  if (!isQuarto || container.title || first?.type !== "heading" || writtenId(first))
    return [container, children];
  return [{ ...container, title: first.children }, children.filter((child) => child !== first)];
}

export function containerMeaning({
  names,
  isFolded,
  isCallout,
  title,
}: Container): ContainerMeaning | undefined {
  const meaning = meaningOf(isCallout ? names.filter((name) => name !== "notes") : names);
  if (meaning === "private") return meaning;
  const isAnswer = typeof title === "string" && isAnswerTitle(title);
  if (isFolded || (meaning === "tab" && isAnswer)) return "fold";
  if (meaning === "fold") return isFolded === false ? "open fold" : "fold";
  return isCallout && meaning !== "tip" && meaning !== "warning" ? "note" : meaning;
}

/**
 * Builds a callout, a fold or a labeled part, or nothing for private text.
 * @param read reads the nodes of a title that is written in Markdown
 */
export function buildContainer(
  container: Container,
  children: readonly Item[],
  reading: Reading,
  read: (items: Item[]) => Item[],
): Item[] {
  const meaning = containerMeaning(container);
  const { value, names } = container;
  if (hidesContent(meaning)) reading.hidesText = true;
  else if (meaning && meaning !== "open fold") warnIfHidingName(container, reading);
  if (meaning === "private") {
    reading.forgetFrom(container);
    reading.warn(
      container,
      `${quoted(value)} marks private or conditional text, so that text is left out. To publish it, remove the marker`,
    );
    return [gap];
  }
  const written = container.title ?? "";
  const title =
    typeof written === "string" ? read(parseTitle(written, container, reading)) : written;
  const isPlain = title.every(isPlainText);
  const label = (nodes: readonly Item[]): Item[] =>
    nodes.every(isBlank) ? [] : [gap, withChildren({ type: "strong" }, nodes), gap];
  const words = isPlain ? title.map(titleText).join("").replace(/\s+/g, " ").trim() : "";

  // A tab is an open fold, whose border shows where the tab ends.
  const isTab = meaning === "tab" && words !== "" && !reading.isMdx;
  if (meaning === "fold" || meaning === "open fold" || isTab) {
    const isAnswer = meaning === "fold";
    if (reading.isMdx) {
      reading.warn(
        container,
        `${quoted(value)} is shown as a fold. In MDX, write <Fold id="…" title="…">`,
      );
    }
    const fold = element(
      "Fold",
      { title: words || typeTitle(names, reading) },
      children,
      container,
    );
    if (!isAnswer) fold.attributes.push({ type: "mdxJsxAttribute", name: "open", value: null });
    // A fold's title is plain text, so a question with a formula or an image goes above the fold.
    return [
      gap,
      ...(isPlain ? [] : title),
      { ...fold, data: { isConverted: true, isAnswer } } as Item,
    ];
  }

  if (isCallout(meaning)) {
    const type = (names[0] ?? "").replace(/^(?:callout|ad)-/, "");
    const isGeneric =
      /^(?:note|tip|warning|important|caution|admonition|callout|alert|notice|aside|hint)$/i.test(
        type,
      );
    const isNamed = container.isCallout ? !isGeneric : !reading.isMdx && partOfLesson.test(type);
    const shown = words.replaceAll("`", "") || (isNamed ? typeName(type) : "");
    const body = isPlain ? children : [...label(title), ...children];
    const callout = element("Callout", { kind: meaning, title: shown }, body, container);
    return [{ ...callout, data: { isConverted: true } }];
  }

  if (!meaning) {
    reading.warn(
      container,
      `${quoted(value)} is not supported. The text inside it is shown as ordinary text`,
    );
  }

  // A theme's shortcode around a few words, such as a reference to a figure, is part of its sentence.
  const { start, end } = container.position ?? {};
  const isInline = !meaning && value.startsWith("{{") && start?.line === end?.line;
  if (isInline && title.every(isBlank)) return [...children];
  return [...label(title), gap, ...children, gap];
}

/** The types of callout that say what their text is, which a plain note would not. */
const partOfLesson =
  /^(?:abstract|summary|questions?|example|exercise|challenge|discussion|objectives|keypoints|prereq(?:uisites)?|homework|checklist|theorem|lemma|definition|proof)$/i;

function typeName(type: string): string {
  const name = type.replace(/^keypoints$/i, "key points").replace(/^prereq$/i, "prerequisites");
  return name.charAt(0).toUpperCase() + name.slice(1);
}

/** The title of a fold that has none. */
export function typeTitle(names: readonly string[], reading: Pick<Reading, "isChinese">): string {
  const isAnswer = names.some(mentionsAnswer);
  if (reading.isChinese) return isAnswer ? "答案" : "展开查看";
  return isAnswer ? "Answer" : "Details";
}

/** Parses a title or caption that is written on the first line of `at`. */
export function parseTitle(title: string, at: Placed, reading: Reading): Item[] {
  const line = reading.lineText(lineOf(at));
  const start = line.lastIndexOf(title);
  if (start < 0 || !/[$*`[<_=~&\\|{]/.test(title)) return [text(title, at)];
  const [first, second] = reading.fragment(title, lineOf(at), {
    after: line.length - start - title.length,
  });
  return first?.type === "paragraph" && !second ? first.children : [text(title, at)];
}

function isPlainText(node: Item): boolean {
  const plain = /^(?:text|inlineCode|emphasis|strong|paragraph|heading|break|gap)$/;
  return plain.test(node.type) && childrenOf(node).every(isPlainText);
}

function titleText(node: Item): string {
  if (node.type === "inlineCode") return `\`${node.value}\``;
  if (node.type === "break" || node.type === "gap") return " ";
  return "children" in node ? childrenOf(node).map(titleText).join("") : toString(node);
}
