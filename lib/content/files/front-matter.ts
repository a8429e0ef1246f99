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

/** Text between two horizontal rules has no such line. */
const field = /^\s*(?:\{|["']?[\p{L}\d_][\p{L}\d_ .-]*["']?\s*[:：=])/u;

export function splitFrontMatter(source: string): SplitSource {
  const lines = source.split("\n");
  const start = lines.findIndex((line) => line.trim() !== "");
  const fence = lines[start]?.trimEnd();
  const end =
    fence === "---" || fence === "+++"
      ? lines.findIndex((line, index) => index > start && line.trimEnd() === fence)
      : -1;
  const inside = lines.slice(start + 1, end);
  const isText = inside.some((line) => line.trim()) && !inside.some((line) => field.test(line));
  if (end < 0 || isText) return { yaml: null, yamlLine: 1, body: source };
  return {
    ...(fence === "---" ? { yaml: inside.join("\n") } : { yaml: null, toml: inside.join("\n") }),
    yamlLine: start + 2,
    body: lines.map((line, index) => (index <= end ? "" : line)).join("\n"),
  };
}
