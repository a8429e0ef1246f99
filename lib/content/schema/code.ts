/** The languages of code blocks. Each has its name on the page, followed by its aliases. */
const languages = {
  go: ["Go", "golang"],
  ts: ["TypeScript", "typescript", "tsx", "mts"],
  js: ["JavaScript", "javascript", "jsx", "mjs"],
  python: ["Python", "py", "python3"],
  rust: ["Rust", "rs"],
  bash: ["Shell", "sh", "shell", "zsh", "shellscript"],
  console: ["Terminal", "shellsession", "shell-session"],
  yaml: ["YAML", "yml"],
  json: ["JSON", "jsonc", "json5", "jsonl"],
  toml: ["TOML"],
  proto: ["Protocol Buffers", "protobuf", "proto3"],
  dockerfile: ["Dockerfile", "docker", "containerfile"],
  promql: ["PromQL", "prometheus"],
  sql: ["SQL"],
  http: ["HTTP"],
  diff: ["Diff", "patch"],
  text: ["Text", "txt", "plain", "plaintext", "none"],
} as const;

export type CodeLanguage = keyof typeof languages;

export const codeLanguages = Object.fromEntries(
  Object.entries(languages).map(([id, [name]]) => [id, name]),
) as Readonly<Record<CodeLanguage, string>>;

/** The other names that a code block may give a language. */
export const codeAliases = new Map(
  Object.entries(languages).flatMap(([id, [, ...others]]) =>
    others.map((other: string) => [other, id as CodeLanguage] as const),
  ),
);

/** Returns a language's standard name for an alias in any letter case. An unknown name is returned unchanged. */
export function codeLanguageOf(written: string): string {
  const name = written.toLowerCase();
  return codeAliases.get(name) ?? (isCodeLanguage(name) ? name : written);
}

export function isCodeLanguage(name: string): name is CodeLanguage {
  return Object.hasOwn(languages, name);
}

/** The clusters on which the content check runs a `console` block. With `both`, the output is the real one's. */
export type ReplayTarget = "real" | "simulated" | "both";

export interface CodeMeta {
  readonly title: string | null;
  /** Marked lines, from 1. */
  readonly marks: ReadonlySet<number>;
  /** Number of the first line, null when lines are not numbered. */
  readonly firstLine: number | null;
  readonly replay?: ReplayTarget;
}

/** A range such as `{3-999999999}` must not fill the memory. */
const lastMarkedLine = 10_000;

/** Splits a fence's info string. Other tools allow `js{1,3}`, `{.python}`, `{r setup}` and `rust,ignore`. */
export function splitCodeInfo(info: string): { language: string; meta: string } {
  // The language is the first word, perhaps after `{` or `{.`, unless that word is the key of `key=value`.
  const [, name = "", meta = ""] =
    /^(?:(?:\{\s*\.?)?([\p{L}][\p{L}\d+#_-]*)(?![\p{L}\d_-]|=["'\w]))?(.*)$/su.exec(info) ?? [];
  return { language: codeLanguageOf(name), meta: meta.trim() };
}

/** The options after a code block's language, in our syntax or another tool's. Unknown ones are ignored. */
export function parseCodeMeta(meta: string): CodeMeta {
  const plain = { title: null, marks: new Set<number>(), firstLine: null };
  return parseOwnCodeMeta(meta) ?? parseOwnCodeMeta(inOwnSyntax(meta)) ?? plain;
}

/** Rewrites the options of MkDocs, Docusaurus, Hugo, VitePress and Starlight. */
function inOwnSyntax(meta: string): string {
  const titleOption = /\b(?:title|filename)=(?:"([^"]+)"|'([^'"]+)'|([^\s"',}]+))/;
  const title = titleOption.exec(meta)?.slice(1).join("");
  const rest = meta.replace(titleOption, " ");
  const lineNumbersMatch =
    /(?:\b(?:lines|linenums|linenos|showLineNumbers)|:line-numbers)\b(?!=["'{]?false)(?:[={]["']?(\d+))?/.exec(
      rest,
    );
  const firstLine = /\blinenostart=(\d+)/.exec(rest)?.[1] ?? lineNumbersMatch?.[1] ?? "1";
  const markedLinesMatch =
    /\bhl_lines=(?:\[([^\]]*)\]|["']([^"']*)["']|([\d-]+))|(?<!showLineNumbers|del=)\{([\d,\s-]+)\}/.exec(
      rest,
    );
  const ranges = markedLinesMatch
    ?.slice(1)
    .join("")
    .match(/\d+(?:-\d+)?/g);
  return [
    title && `title="${title}"`,
    ranges && `{${ranges.join(",")}}`,
    lineNumbersMatch && `lines=${firstLine}`,
    /\breplay="(?:real|simulated|both)"/.exec(rest)?.[0],
  ].join(" ");
}

/** Parses options in our syntax: `title="queue.go" {2,4-6} lines=10`. Null if there are others. */
export function parseOwnCodeMeta(meta: string): CodeMeta | null {
  let rest = meta;
  const take = (pattern: RegExp): string[] | null => {
    const match = pattern.exec(rest);
    if (match) rest = rest.replace(match[0], " ");
    return match;
  };
  const title = take(/\btitle="([^"]+)"/)?.[1] ?? null;
  const ranges = take(/\{([\d,\s-]+)\}/)?.[1];
  const lines = take(/\blines(?:=(\d+))?(?=\s|$)/);
  const replay = take(/\breplay="(real|simulated|both)"/)?.[1] as ReplayTarget | undefined;
  if (rest.trim() !== "") return null;
  const marks = new Set<number>();
  for (const range of ranges?.split(",") ?? []) {
    const [, from, to] = /^\s*(\d+)(?:-(\d+))?\s*$/.exec(range) ?? [];
    if (from === undefined) return null;
    const last = Math.min(Number(to ?? from), lastMarkedLine);
    for (let line = Number(from); line <= last; line++) marks.add(line);
  }
  return {
    title,
    marks,
    firstLine: lines ? Number(lines[1] ?? 1) : null,
    ...(replay && { replay }),
  };
}
