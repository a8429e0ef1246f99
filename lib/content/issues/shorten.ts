/** The start of a text's first line, short enough to be quoted in a message. */
export function shortenText(text: string): string {
  const line = text.split("\n", 1)[0] ?? "";
  return line.length > 40 ? `${line.slice(0, 39)}…` : line;
}
