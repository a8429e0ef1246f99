/**
 * Decodes text according to its byte-order mark, or as UTF-8. Normalizes line endings to \n and
 * accents to NFC. Invalid bytes become U+FFFD, which `checkEncoding` finds.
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
