const { imul } = Math;

/** Larger than any UTF-16 code unit. */
const separator = 0x10000;

/**
 * A running digest of a run: two FNV-1a-style lanes over UTF-16 code units. It detects differences
 * between engines. It need not be secure, because the server trusts only its own digest.
 */
export class RunDigest {
  private low = 0x811c9dc5;
  private high = 0x9747b28c;

  /** Fields are separated, so that "ab","c" differs from "a","bc". */
  add(...fields: readonly (string | number | undefined)[]): void {
    let { low, high } = this;
    for (const field of fields) {
      const text = field === undefined ? "\u0001" : String(field);
      const length = text.length;
      for (let i = 0; i < length; i++) {
        const word = text.charCodeAt(i);
        low = imul(low ^ word, 0x01000193);
        high = imul(high ^ (word + (low >>> 11)), 0x85ebca6b);
      }
      low = imul(low ^ separator, 0x01000193);
      high = imul(high ^ (separator + (low >>> 11)), 0x85ebca6b);
    }
    this.low = low;
    this.high = high;
  }

  /** 16 hexadecimal digits. */
  hex(): string {
    return [this.low, this.high].map((lane) => (lane >>> 0).toString(16).padStart(8, "0")).join("");
  }
}
