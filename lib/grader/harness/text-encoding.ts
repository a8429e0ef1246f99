// UTF-8 for bundled npm packages, because the server's sandbox has neither of these classes.

export class TextEncoder {
  encode(text = ""): Uint8Array {
    const escaped = encodeURIComponent(text.replace(/\p{Surrogate}/gu, "\ufffd"));
    return Uint8Array.from(escaped.match(/%..|./g) ?? [], (byte) =>
      byte.length > 1 ? parseInt(byte.slice(1), 16) : byte.charCodeAt(0),
    );
  }
}

/** Like the standard's decoder with `fatal`, this one throws for bytes that are not UTF-8. */
export class TextDecoder {
  readonly #keepsBom: boolean;

  constructor(encoding = "utf-8", { ignoreBOM = false } = {}) {
    if (!/^utf-?8$/i.test(encoding)) throw new RangeError(`A lab cannot decode ${encoding}.`);
    this.#keepsBom = ignoreBOM;
  }

  decode(input: ArrayBuffer | ArrayBufferView = new Uint8Array()): string {
    const bytes = ArrayBuffer.isView(input)
      ? new Uint8Array(input.buffer, input.byteOffset, input.byteLength)
      : new Uint8Array(input);
    const escaped = Array.from(bytes, (byte) => `%${byte.toString(16).padStart(2, "0")}`);
    const text = decodeURIComponent(escaped.join(""));
    return this.#keepsBom ? text : text.replace(/^\ufeff/, "");
  }
}
