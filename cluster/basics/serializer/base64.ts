/** Base64 of UTF-8 text. The server's sandbox has neither `btoa` nor `TextEncoder`. */

const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

/** A well-formed UTF-8 sequence of two to four bytes, percent-encoded. */
const multibyte =
  /%(?:c[2-9a-f]|d.|e0%[ab].|ed%[89].|e[1-9abcef]%[89ab].|(?:f0%[9ab]|f[1-3]%[89ab]|f4%8).%[89ab].)%[89ab]./;
const character = new RegExp(`(%[0-7].|${multibyte.source})|%..`, "g");

export function utf8Bytes(text: string): number[] {
  return (encodeURIComponent(text.replace(/\p{Surrogate}/gu, "\ufffd")).match(/%..|./g) ?? []).map(
    (one) => (one.length === 1 ? one.charCodeAt(0) : parseInt(one.slice(1), 16)),
  );
}

export const encodeBase64 = (text: string): string => base64Of(utf8Bytes(text));

export function base64Of(bytes: readonly number[]): string {
  let encoded = "";
  for (let i = 0; i < bytes.length; i += 3) {
    const bits = (bytes[i]! << 16) | ((bytes[i + 1] ?? 0) << 8) | (bytes[i + 2] ?? 0);
    for (let j = 0; j < 4; j++)
      encoded += i + j > bytes.length ? "=" : alphabet[(bits >> (18 - 6 * j)) & 63];
  }
  return encoded;
}

/** Undefined if the text is not padded base64. Line breaks are ignored, as in Go. */
export function base64Bytes(encoded: string): number[] | undefined {
  const text = encoded.replace(/[\r\n]/g, "");
  if (text.length % 4 !== 0 || !/^[A-Za-z\d+/]*={0,2}$/.test(text)) return undefined;
  const bytes: number[] = [];
  let bits = 0;
  let count = 0;
  for (const digit of text.replace(/=+$/, "")) {
    bits = ((bits << 6) | alphabet.indexOf(digit)) & 0xfff;
    count += 6;
    if (count >= 8) bytes.push((bits >> (count -= 8)) & 255);
  }
  return bytes;
}

/** Undefined if the text is not padded base64. Bytes that are not UTF-8 become U+FFFD. */
export function decodeBase64(encoded: string): string | undefined {
  return base64Bytes(encoded)
    ?.map((byte) => `%${byte.toString(16).padStart(2, "0")}`)
    .join("")
    .replace(character, (_all, valid?: string) => (valid ? decodeURIComponent(valid) : "\ufffd"));
}
