/**
 * A comment that makes debuggers show a compiled module as the student's TypeScript file. The
 * compiler preserves line numbers, so each line maps to itself.
 * @param url the name under which the debugger lists the file
 */
export function sourceMapComment(url: string, source: string): string {
  const lines = source.split(/\r\n|[\n\r\u2028\u2029]/).length;
  const map = {
    version: 3,
    sources: [url],
    sourcesContent: [source],
    names: [],
    // "AACA" is the first column of the next source line.
    mappings: `AAAA${";AACA".repeat(lines - 1)}`,
  };
  const bytes = new TextEncoder().encode(JSON.stringify(map));
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return `\n//# sourceMappingURL=data:application/json;charset=utf-8;base64,${base64}`;
}
