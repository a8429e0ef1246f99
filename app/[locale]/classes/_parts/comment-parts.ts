/** Finds the code in a comment, which is written as in Markdown. All other text stays as it is. */

export interface CommentPart {
  readonly kind: "text" | "inline" | "block";
  readonly text: string;
}

/** A block whose closing fence is missing ends with the comment. */
const block = /^ *(?<fence>`{3,})[^`\n]*\n(?<lines>[^]*?)(?:^ *\k<fence>`* *$\n?|(?![^]))/;
const inline = /(?<!`)(?<ticks>`+)(?!`)(?<code>.*?[^`\n])\k<ticks>(?!`)/;
const anyCode = new RegExp(`${block.source}|${inline.source}`, "gm");

export function splitComment(comment: string): CommentPart[] {
  const parts: CommentPart[] = [];
  let position = 0;
  for (const match of comment.matchAll(anyCode)) {
    const { lines, code = "" } = match.groups ?? {};
    const before = comment.slice(position, match.index);
    if (lines === undefined) {
      parts.push({ kind: "text", text: before }, { kind: "inline", text: code });
    } else {
      // A block is on lines of its own without these line breaks.
      parts.push({ kind: "text", text: before.replace(/\n$/, "") });
      parts.push({ kind: "block", text: lines.replace(/\n$/, "") });
    }
    position = match.index + match[0].length;
  }
  parts.push({ kind: "text", text: comment.slice(position) });
  return parts.filter(({ text }) => text !== "");
}
