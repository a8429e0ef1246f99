const { imul } = Math;

/** No code unit is like it. */
const separator = 0x10000;

/**
 * A running digest of what a run did: two lanes of FNV-1a's form over UTF-16 code units. It tells runs of two engines apart; it is no
 * protection, and need not be: a server believes only the digest it made itself.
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
