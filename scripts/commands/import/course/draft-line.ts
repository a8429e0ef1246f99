/** Sets and removes `draft: true` in a lesson's text, and leaves the rest as it is. */
import { splitFrontMatter } from "@/lib/content/files/front-matter";

const draftField = /^["']?draft["']?[ \t]*[:=]/;

export function withoutDraftLine(text: string): string {
  const { yaml, toml, yamlLine } = splitFrontMatter(text);
  const start = yamlLine - 1;
  const end = start + ((yaml ?? toml)?.split("\n").length ?? 0);
  return text
    .split("\n")
    .filter((line, index) => index < start || index >= end || !draftField.test(line))
    .join("\n")
    .replace(/^---\r?\n---\r?\n/, "");
}

export function withDraftLine(marked: string): string {
  const text = withoutDraftLine(marked);
  const { yaml, toml, yamlLine } = splitFrontMatter(text);
  const cr = text.includes("\r\n") ? "\r" : "";
  const lines = text.split("\n");
  const field = toml === undefined ? "draft: true" : "draft = true";
  const added = yaml === null && toml === undefined ? ["---", field, "---"] : [field];
  return lines.toSpliced(yamlLine - 1, 0, ...added.map((line) => line + cr)).join("\n");
}
