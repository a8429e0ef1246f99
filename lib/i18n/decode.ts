/**
 * Decodes a file that somebody brings from another program, such as a roster. The library is over a
 * megabyte, so neither a page nor the web process imports this module.
 */
import { chardet } from "jschardet";

export interface Decoded {
  /** It has no byte order mark, and keeps its line endings. */
  readonly text: string;
  readonly encoding: string;
}

/**
 * The library's names of the encodings that our users' programs write, and `TextDecoder`'s. Each
 * further candidate would make a short file more likely to be misread.
 */
const labels: Readonly<Record<string, string>> = {
  ascii: "UTF-8",
  "utf-8": "UTF-8",
  "utf-8-sig": "UTF-8",
  "utf-16": "UTF-16LE",
  "utf-16-le": "UTF-16LE",
  "utf-16-be": "UTF-16BE",
  gb18030: "GB18030",
  big5hkscs: "Big5",
  cp1252: "Windows-1252",
};

/** Undefined if the file is not text, or is damaged. */
export function decodeFile(bytes: Uint8Array): Decoded | undefined {
  const { encoding: name } = chardet.detect(bytes, {
    includeEncodings: Object.keys(labels),
    compatNames: false,
    noMatchEncoding: "utf-8",
  });
  // The library leaves out UTF-16's byte order, and names nothing for a text that begins with "BM".
  const isBigEndian = name === "utf-16" && bytes[0] === 0xfe;
  const encoding = labels[isBigEndian ? "utf-16-be" : (name ?? "utf-8")]!;

  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    // U+FFFE is a byte order mark that was read backward, in a damaged file.
    return /[\0\uFFFE]/.test(text) ? undefined : { text, encoding };
  } catch {
    return undefined;
  }
}
