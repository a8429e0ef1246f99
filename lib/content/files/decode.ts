import { isUtf8 } from "node:buffer";
import { decodeText } from "@/lib/contract/decode-text";
import { decodeFile } from "@/lib/i18n/decode";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";

export { decodeText };

/** Decodes a file that a text imports. A guessed encoding and damaged characters get a warning. */
export function decodeImported(
  file: string,
  bytes: Uint8Array,
): { text: string; issues: ContentIssue[] } {
  const decoded = decodeFile(bytes);
  const text = decoded?.text.replace(/\r\n?/g, "\n").normalize() ?? decodeText(bytes);
  if (decoded && (isUtf8(bytes) || decoded.encoding.startsWith("UTF-16")))
    return { text, issues: [] };
  const isGuessed = decoded !== undefined && decoded.encoding !== "UTF-8";
  const offset = text.search(isGuessed ? /[^\0-\x7f]/ : /[\uFFFD\0]/);
  const line = text.slice(0, Math.max(offset, 0)).split("\n").length;
  const message = isGuessed
    ? `this file is not UTF-8, so it was read as ${decoded.encoding}, which is a guess. Save it as UTF-8`
    : "this line has bytes that are not text, so readers see � or nothing in their place. Correct it, and save the file as UTF-8";
  return { text, issues: [warningAt("file-encoding", file, line, message)] };
}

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
export function normalizeSpaces(text: string): string {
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
