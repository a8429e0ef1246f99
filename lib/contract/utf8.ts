import type { Text } from "./text";

export class NotUtf8Error extends Error {
  readonly line: number;
  /** The message, with the file and the line. */
  readonly text: Text;

  static readonly advice =
    "this line is not UTF-8. Open the file in the encoding it was saved in (GBK, UTF-16, …) and save it as UTF-8";

  constructor(file: string, bytes: Uint8Array) {
    const text = new TextDecoder().decode(bytes);
    const line = text.slice(0, text.search(/\uFFFD|\0[^]?\0/)).split("\n").length;
    super(`${file}:${line}: ${NotUtf8Error.advice}.`);
    this.line = line;
    this.text = {
      en: this.message,
      zh: `${file}:${line}：这一行不是 UTF-8 编码。请按文件原来的编码（GBK、UTF-16 等）打开，再另存为 UTF-8。`,
    };
  }
}

/**
 * Decodes a file that must be UTF-8, such as a course's or a student's. A byte order mark is dropped.
 * @param file names it in the error
 * @throws NotUtf8Error
 */
export function decodeUtf8(bytes: Uint8Array, file: string): string {
  let text: string;
  try {
    text = new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    throw new NotUtf8Error(file, bytes);
  }

  // English in UTF-16, as PowerShell's >> appends it, is valid UTF-8 with a NUL beside each letter.
  if (/\0[^]?\0/.test(text)) throw new NotUtf8Error(file, bytes);
  return text;
}
