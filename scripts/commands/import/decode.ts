export interface DecodedNote {
  readonly text: string;
  /** The encoding, if the file does not declare it and is not UTF-8. */
  readonly guessed?: string;
}

/** Decodes a note, and keeps its line endings. Undefined if the file is not text. */
export function decodeNote(bytes: Buffer): DecodedNote | undefined {
  const mark = bytes.toString("hex", 0, 2);
  if (mark === "fffe" || mark === "feff")
    return { text: new TextDecoder(mark === "fffe" ? "utf-16le" : "utf-16be").decode(bytes) };
  if (bytes.includes(0)) return undefined;
  const text = new TextDecoder().decode(bytes);
  // A UTF-8 file with a few damaged bytes stays UTF-8, and the content check names their line.
  if (count(text, /\uFFFD/g) <= count(text, /[^\0-\x7f\uFFFD]/g) / 10) return { text };
  const guessed = legacyEncodingOf(bytes);
  return { text: new TextDecoder(guessed).decode(bytes), guessed };
}

const count = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0;

/** Both bytes are above 127 in nearly all GBK characters, and in about half of Big5's. */
function legacyEncodingOf(bytes: Buffer): string {
  const pairs = bytes.toString("latin1").match(/[\x81-\xff][^]/g) ?? [];
  const share = pairs.filter((pair) => pair.charCodeAt(1) > 127).length / pairs.length;
  const fits = (encoding: string) => !new TextDecoder(encoding).decode(bytes).includes("\uFFFD");
  if (share > 0.85) return "GBK";
  if (share > 0.3) return ["Big5", "GBK"].find(fits) ?? "windows-1252";
  return "windows-1252";
}
