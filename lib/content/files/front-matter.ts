export interface SplitSource {
  /** The YAML between the two lines of ---, null where the file has none. */
  readonly yaml: string | null;
  /** The TOML between two lines of +++, which Hugo and Zola use. */
  readonly toml?: string;
  /** Line of the file at which the front matter's fields begin. */
  readonly yamlLine: number;
  /** The text with the front matter blanked out, so that its line numbers stay those of the file. */
  readonly body: string;
}

/** A line that starts a YAML, TOML or JSON field, such as `title:`, `title =` or `{`. */
const fieldLine = /^\s*(?:\{|["']?[\p{L}\d_][\p{L}\d_ .-]*["']?\s*[:：=])/u;

/** Whether the lines are text between two horizontal rules, which must not be dropped as front matter. */
function isProseBetweenRules(lines: readonly string[]): boolean {
  const hasFields = lines.some((line) => fieldLine.test(line));
  const hasProse = lines.some((line) => /^[^\s#[\]{}-]/.test(line) && !fieldLine.test(line));
  const beginsWithBlankLine = lines[0]?.trim() === "" && lines.some((line) => line.trim());
  return beginsWithBlankLine ? hasProse || !hasFields : hasProse && !hasFields;
}

export function splitFrontMatter(source: string): SplitSource {
  const lines = source.split("\n");
  const start = lines.findIndex((line) => line.trim() !== "");
  const fence = lines[start]?.trimEnd();
  // Pandoc ends YAML with three dots.
  const closing = fence === "---" ? ["---", "..."] : fence === "+++" ? ["+++"] : [];
  const end = lines.findIndex((line, index) => index > start && closing.includes(line.trimEnd()));
  const inside = lines.slice(start + 1, end);
  if (end < 0 || isProseBetweenRules(inside)) return { yaml: null, yamlLine: 1, body: source };
  return {
    ...(fence === "---" ? { yaml: inside.join("\n") } : { yaml: null, toml: inside.join("\n") }),
    yamlLine: start + 2,
    body: lines.map((line, index) => (index <= end ? "" : line)).join("\n"),
  };
}
