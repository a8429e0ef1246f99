/**
 * Decodes a file that somebody brings from another program, such as a roster. The library is over a
 * megabyte, so neither a page nor the web process imports this module.
 */
import { chardet } from "jschardet";
import type { Locale } from "./locales";

export interface Decoded {
  /** It has no byte order mark, and keeps its line endings. */
  readonly text: string;
  readonly encoding: string;
}

/** The library's names of the encodings that our users' programs write, and `TextDecoder`'s. */
const unicode = {
  ascii: "UTF-8",
  "utf-8": "UTF-8",
  "utf-8-sig": "UTF-8",
  "utf-16": "UTF-16LE",
  "utf-16-le": "UTF-16LE",
  "utf-16-be": "UTF-16BE",
};
const legacy = {
  gb18030: "GB18030",
  big5hkscs: "Big5",
  cp1252: "Windows-1252",
  "mac-roman": "Macintosh",
};
const labels: Readonly<Record<string, string>> = { ...unicode, ...legacy };

type Legacy = keyof typeof legacy;

/**
 * What the programs of a language's users write. The library chooses only among the `likely` ones,
 * because each further candidate makes a short file more likely to be misread.
 */
const candidates: Readonly<Record<Locale, Record<"likely" | "possible", readonly Legacy[]>>> = {
  en: { likely: ["cp1252", "gb18030"], possible: ["mac-roman", "big5hkscs"] },
  zh: { likely: ["gb18030"], possible: ["big5hkscs", "cp1252"] },
};

/** The library's name of the encoding. */
function detect(bytes: Uint8Array, likely: readonly Legacy[]): string {
  const { encoding } = chardet.detect(bytes, {
    includeEncodings: [...Object.keys(unicode), ...likely],
    compatNames: false,
    noMatchEncoding: "utf-8",
  });
  // The library leaves out UTF-16's byte order, and names nothing for a text that begins with "BM".
  return encoding === "utf-16" && bytes[0] === 0xfe ? "utf-16-be" : (encoding ?? "utf-8");
}

function decodeAs(bytes: Uint8Array, name: string): Decoded | undefined {
  const encoding = labels[name]!;
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    // U+FFFE is a byte order mark that was read backward, in a damaged file.
    return /[\0\uFFFE]/.test(text) ? undefined : { text, encoding };
  } catch {
    return undefined;
  }
}

/** Undefined if the file is not text, or is damaged. */
export function decodeFile(bytes: Uint8Array): Decoded | undefined {
  return decodeAs(bytes, detect(bytes, ["gb18030", "big5hkscs", "cp1252"]));
}

/**
 * The different texts that a file can be, for a person to choose from. The library's guess is the
 * first. There are none if the file is not text, or is damaged.
 */
export function listReadings(bytes: Uint8Array, locale: Locale): Decoded[] {
  const { likely, possible } = candidates[locale];
  const guess = detect(bytes, likely);
  // A short file in GBK can be valid UTF-8 too, but has no byte order mark.
  const isCertain = guess in unicode && guess !== "utf-8";
  const names = new Set(isCertain ? [guess] : [guess, ...likely, ...possible]);

  const readings = [...names].flatMap((name) => decodeAs(bytes, name) ?? []);
  return readings.filter(({ text }, at) => readings.findIndex((one) => one.text === text) === at);
}
