export interface SplitSource {
  /** The YAML between the two lines of ---, null where the file has none. */
  readonly yaml: string | null;
  /** Line of the file at which the YAML begins. */
  readonly yamlLine: number;
  /** The text with the front matter blanked out, so that its line numbers stay those of the file. */
  readonly body: string;
}

export function splitFrontMatter(source: string): SplitSource {
  const lines = source.split("\n");
  const start = lines.findIndex((line) => line.trim() !== "");
  const end =
    lines[start]?.trimEnd() === "---"
      ? lines.findIndex((line, index) => index > start && line.trimEnd() === "---")
      : -1;
  if (end < 0) return { yaml: null, yamlLine: 1, body: lines.join("\n") };
  return {
    yaml: lines.slice(start + 1, end).join("\n"),
    yamlLine: start + 2,
    body: lines.map((line, index) => (index <= end ? "" : line)).join("\n"),
  };
}
