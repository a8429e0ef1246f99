import { decodeUtf8, NotUtf8Error } from "@/lib/contract/utf8";
import { errorAt, type ContentIssue } from "../issues/issue";

/**
 * Normalizes line endings to \n and accents to NFC. It does not throw, so that one file in another
 * encoding does not hide the rest of a course: {@link checkUtf8} or {@link checkEncoding} refuses it.
 */
export function decodeText(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes).replace(/\r\n?/g, "\n").normalize();
}

/** The error for a file that is not UTF-8, if it is one. */
export function checkUtf8(file: string, bytes: Uint8Array | null): ContentIssue | null {
  try {
    if (bytes) decodeUtf8(bytes, file);
    return null;
  } catch (error) {
    if (!(error instanceof NotUtf8Error)) throw error;
    return errorAt("file-encoding", file, error.line, NotUtf8Error.advice);
  }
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
      : "this line has characters that are not UTF-8, and readers would see � in their place. Open the file in the encoding it was saved in (GBK, UTF-16, …) and save it as UTF-8",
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
