import { errorAt, type ContentIssue } from "../check/issue";

/**
 * Text as editors on any system save it: in what its byte-order mark says, else in UTF-8. Lines end with \n, and an accent is
 * one with its letter.
 * Bytes that are no UTF-8 become U+FFFD, which `checkEncoding` finds.
 */
export function decodeText(bytes: Uint8Array): string {
  const [first, second] = bytes;
  const encoding =
    first === 0xff && second === 0xfe
      ? "utf-16le"
      : first === 0xfe && second === 0xff
        ? "utf-16be"
        : "utf-8";
  return new TextDecoder(encoding).decode(bytes).replace(/\r\n?/g, "\n").normalize();
}

/** The complaint about a text that was saved in another encoding, or has been damaged by one; null for a sound text. */
export function checkEncoding(file: string, text: string): ContentIssue | null {
  const at = text.search(/[\uFFFD\0-\x08\x0e-\x1f]/);
  if (at < 0) return null;
  return errorAt(
    "file-encoding",
    file,
    text.slice(0, at).split("\n").length,
    text[at] !== "\uFFFD"
      ? "this line has control characters, as a terminal's colours or a file in another encoding leave them: remove them, and save the file as UTF-8"
      : "this line has characters that are not UTF-8, and readers would see � in their place: open the file in the encoding it was saved in (GBK, Latin-1, …) and save it as UTF-8",
  );
}

/**
 * Markdown and YAML know plain spaces and tabs only. Where a no-break space stands for markup's own space (indentation, after a
 * heading's # or an item's mark, in code), it becomes one; between words it stays.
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
