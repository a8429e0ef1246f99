import type { Parents, Text } from "mdast";
import { errorAt, type ContentIssue } from "./issue";
import { calloutKinds } from "../mdx/shorthand";
import { formulaMessage } from "../mdx/syntax";

const han = "\\p{Script=Han}\\u2018-\\u201d\\u3000-\\u303f\\uff00-\\uffef";

/** Marks of emphasis that mark nothing: two asterisks anywhere, and one, or underscores, around or beside Chinese. */
const emphasis = new RegExp(
  `\\*\\*|\\*[^*\\s][^*]*[${han}][^*]*\\*|[${han}]_+[^_\\s]+_|_[^_\\s]+_+[${han}]`,
  "u",
);

/** What is written as Chinese is, with its signs or without spaces, and so is no Markdown. `first`: only at a paragraph's beginning. */
const others: readonly {
  readonly sign: RegExp;
  readonly first?: boolean;
  readonly says: string;
}[] = [
  {
    sign: /\$\$|\$[^\s$\d](?:[^$]*[^\s$])?\$(?![\p{L}\p{N}_{(])/u,
    says: `is no formula: ${formulaMessage}`,
  },
  {
    sign: /^(?::{3,}|!{3})\s*[a-z]+/i,
    first: true,
    says: 'is no callout here: write > [!TIP] on a line of its own and > before each line of the text, or <Callout kind="tip">',
  },
  {
    sign: /^\[!\p{L}+\]/u,
    first: true,
    says: `is no callout: ${Object.keys(calloutKinds)
      .map((kind) => `> [!${kind}]`)
      .join(", ")} stands alone on its line, and each line of the text below begins with >`,
  },
  {
    sign: /\[[^\][]*\p{L}[^\][]*\]\[[^\][]*\]/u,
    says: "names no address: write [words](address), or [name]: address on a line of its own",
  },
  {
    sign: /^\|.+\|(?=\s*(?:\n|$))/,
    first: true,
    says: "is no table: its second line is | --- | --- |, with as many columns as the first",
  },
  {
    sign: /`+/,
    says: "has no partner: code stands between two backticks, and the sign itself between double ones: `` ` ``",
  },
  {
    sign: /\[\^[^\]\s]+\]/,
    says: "is no footnote: the note begins a line, written [^name]: with a half-width colon",
  },
  {
    sign: /\]\s?（/,
    says: "is no link: its address stands between half-width parentheses, straight behind the ]",
  },
  { sign: /^#{1,6}[^#\s\d]/, first: true, says: "is no heading: a space stands behind the #" },
  {
    sign: new RegExp(`^(?:[-+]|\\d+\\.)[${han}]`, "u"),
    first: true,
    says: "is no list: a space stands behind the mark of an item",
  },
];

/** Signs of Markdown that a reader would see, because Markdown's rules are made for text with spaces. */
export function checkLiteral(
  node: Text,
  parent: Parents | undefined,
  file: string,
  line: number,
): ContentIssue[] {
  const issues: ContentIssue[] = [];
  const mark = emphasis.exec(node.value)?.[0];
  if (mark) {
    issues.push(
      errorAt(
        "emphasis-literal",
        file,
        line,
        `"${mark}" stays as it is here: between a word and a punctuation mark, or in the middle of a word, a mark neither opens nor closes; write ** and put it on the punctuation's other side`,
      ),
    );
  }
  const first = parent?.type === "paragraph" && parent.children[0] === node;
  for (const { sign, first: onlyFirst, says } of others) {
    const found = onlyFirst && !first ? undefined : sign.exec(node.value)?.[0];
    if (found) issues.push(errorAt("markup-literal", file, line, `"${found}" ${says}`));
  }
  return issues;
}
