import type { Parents, Text } from "mdast";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import { calloutKinds } from "../mdx/shorthand";

const chineseRanges = "\\p{Script=Han}\\u2018-\\u201d\\u3000-\\u303f\\uff00-\\uffef";

/** Emphasis markers that were not parsed: a pair of `**`, and `*` or `_` next to Chinese text. */
const emphasis = new RegExp(
  `\\*\\*[^*\\s\\d][^*]*\\*\\*|\\*[^*\\s][^*]*[${chineseRanges}][^*]*\\*|[${chineseRanges}]_+[^_\\s]+_|_[^_\\s]+_+[${chineseRanges}]`,
  "u",
);

const undefinedLink =
  "refers to an undefined link. Write [text](url), or define [name]: url on its own line";

const emphasisMessage = (mark: string): string =>
  `"${mark}" is shown as plain text, because emphasis cannot start or end inside a word, or between a word and punctuation. Use ** and move the punctuation outside it`;

/** Markup that was not parsed, often because of Chinese punctuation or a missing space. `first`: only at the start of a paragraph. */
const unparsedMarkup: readonly {
  readonly sign: RegExp;
  readonly first?: boolean;
  readonly says: string;
}[] = [
  {
    sign: /^(?::{3,}|!{3})\s*[a-z]+/i,
    first: true,
    says: "is not a valid callout. Write :::tip above its text and ::: below it, or put > [!TIP] on its own line and start each following line with >",
  },
  {
    sign: /^\[!\p{L}+\]/u,
    first: true,
    says: `is not a valid callout. Put one of ${Object.keys(calloutKinds)
      .map((kind) => `> [!${kind}]`)
      .join(", ")} on its own line, and start each following line with >`,
  },
  {
    // An index such as need[i][j] follows a name.
    sign: /(?<![\w\])])\[(?=[^\][]{2})[^\][]*\p{L}[^\][]*\]\[[^\][]*\]/u,
    says: undefinedLink,
  },
  {
    sign: /^\|.+\|(?=\s*(?:\n|$))/,
    first: true,
    says: "is not a valid table. The second line must be | --- | --- |, with as many columns as the first",
  },
  {
    sign: /`+/,
    says: "is an unmatched backtick. Close the inline code, or write `` ` `` for a literal backtick",
  },
  {
    sign: /\[\^[^\]\s]+\]/,
    says: "refers to an undefined footnote. Define it at the start of a line as [^name]: with a half-width colon",
  },
  {
    sign: /\]\s?（/,
    says: "is not a valid link. Put the URL in half-width parentheses directly after the ]",
  },
  { sign: /^#{1,6}[^#\s\d]/, first: true, says: "is not a valid heading. Add a space after the #" },
  {
    sign: new RegExp(`^(?:[-+]|\\d+\\.)[${chineseRanges}]`, "u"),
    first: true,
    says: "is not a valid list item. Add a space after the list marker",
  },
];

/** Finds Markdown syntax that readers would see as plain text. Markdown's rules assume spaces between words. */
export function checkLiteral(
  node: Text,
  parent: Parents | undefined,
  file: string,
  line: number,
): ContentIssue[] {
  const issues: ContentIssue[] = [];
  const mark = emphasis.exec(node.value)?.[0];
  if (mark) issues.push(warningAt("emphasis-literal", file, line, emphasisMessage(mark)));
  const first = parent?.type === "paragraph" && parent.children[0] === node;
  for (const { sign, first: onlyFirst, says } of unparsedMarkup) {
    const markup = onlyFirst && !first ? undefined : sign.exec(node.value)?.[0];
    if (markup) issues.push(warningAt("markup-literal", file, line, `"${markup}" ${says}`));
  }
  return issues;
}

/** Finds text that is either prose, such as `2**20` or `need[i][j]`, or markup that was not parsed. */
export function checkPossibleMarkup({ value }: Text, file: string, line: number): ContentIssue[] {
  const link = /\[[^\][]*\p{L}[^\][]*\]\[[^\][]*\]/u.exec(value)?.[0];
  return [
    ...(value.includes("**")
      ? [errorAt("emphasis-literal", file, line, emphasisMessage("**"))]
      : []),
    ...(link ? [errorAt("markup-literal", file, line, `"${link}" ${undefinedLink}`)] : []),
  ];
}
