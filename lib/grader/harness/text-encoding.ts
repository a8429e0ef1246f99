// UTF-8 for bundled npm packages, because the server's sandbox has neither of these classes.

export class TextEncoder {
  encode(text: string): Uint8Array {
    return Uint8Array.from(encodeURIComponent(text).match(/%..|./g) ?? [], (byte) =>
      byte.length > 1 ? parseInt(byte.slice(1), 16) : byte.charCodeAt(0),
    );
  }
}

export class TextDecoder {
  decode(bytes: Uint8Array): string {
    const escaped = Array.from(bytes, (byte) => `%${byte.toString(16).padStart(2, "0")}`);
    return decodeURIComponent(escaped.join(""));
  }
}
