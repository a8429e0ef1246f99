/** Highlighted code as data, which a page renders as text. The browser imports this file too. */

/** `kind` names a color, such as "keyword". Plain text has none. */
export type Token = readonly [text: string, kind?: string];
export type CodeLine = readonly Token[];

/** A file of nothing but line breaks must not become 200,000 elements. */
export const maxLines = 3000;

/** Splits a file into lines without colors. Those beyond `maxLines` share the last one. */
export function toPlainLines(code: string): CodeLine[] {
  const lines = code.replace(/\n$/, "").split("\n");
  if (lines.length > maxLines) lines.push(lines.splice(maxLines - 1).join("\n"));
  return lines.map((line) => [[line]]);
}
