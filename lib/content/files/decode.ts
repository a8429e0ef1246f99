import { errorAt, type ContentIssue } from "../check/issue";

export { decodeText } from "@/lib/contract/decode-text";

/** Reports a text that was saved in another encoding, or damaged by a conversion. Null if it is valid. */
export function checkEncoding(file: string, text: string): ContentIssue | null {
  const at = text.search(/[\uFFFD\0-\x08\x0e-\x1f]/);
  if (at < 0) return null;
  return errorAt(
    "file-encoding",
    file,
    text.slice(0, at).split("\n").length,
    text[at] !== "\uFFFD"
      ? "this line has control characters, probably from terminal colors or another encoding. Remove them, and save the file as UTF-8"
      : "this line has characters that are not UTF-8, and readers would see � in their place. Open the file in the encoding it was saved in (GBK, Latin-1, …) and save it as UTF-8",
  );
}

/**
 * Markdown and YAML recognize only plain spaces and tabs. Replaces no-break spaces where they are syntax (indentation,
 * after a heading's # or a list marker, in code), and keeps those between words.
 */
export function plainSpaces(text: string): string {
  if (!text.includes("\u00a0")) return text;
  let fence: string | null = null;
  return text
    .split("\n")
    .map((line) => {
      const mark = /^[\s>]*(`{3,}|~{3,})/.exec(line)?.[1];
      if (mark && (fence === null || mark.startsWith(fence))) fence = fence === null ? mark : null;
      if (fence !== null || mark) return line.replaceAll("\u00a0", " ");
      return line.replace(/^[\s>]*(?:(?:#{1,6}|[-*+]|\d+[.)])\s)?\s*/, (start) =>
        start.replaceAll("\u00a0", " "),
      );
    })
    .join("\n");
}
