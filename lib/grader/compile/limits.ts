/** Size limits of a submission. The largest reference solution uses a tenth of them. */
export const limits = {
  /** UTF-8 bytes of one file. */
  fileBytes: 64 * 1024,
  /** UTF-8 bytes of all files together. */
  totalBytes: 200 * 1024,
  files: 32,
  /**
   * Depth of the syntax tree. Deeper trees overflow the parsers' stack, at a depth that depends on
   * the engine.
   */
  depth: 600,
  /**
   * Nesting of arrow functions in the parameters of arrow functions. The import transform takes
   * exponential time in it.
   */
  arrowsInParameters: 4,
} as const;
