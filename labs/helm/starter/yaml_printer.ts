import { compare, isTrue, quote, show, toJson } from "./go";
import { isMap } from "./strategic";
import { plainValue } from "./yaml_parser";

/** YAML as Helm writes it: sorted keys, long lines wrapped, no final newline. `pretty` indents lists and doesn't wrap. */
export function toYaml(root: unknown, { pretty = false } = {}): string {
  function write(value: unknown, indent: number, column: number): string {
    const margin = " ".repeat(indent);
    if (typeof value === "string")
      return writeString(value, margin || "  ", pretty ? -Infinity : column);
    if (typeof value === "number" && !Number.isInteger(value)) return `${show(value)}\n`;
    if (!isCollection(value)) return `${toJson(value)}\n`;
    if (!isMap(value))
      return Object.values(value)
        .map((item) => `- ${write(item, indent + 2, indent + 2)}`)
        .join(margin);
    return Object.keys(value)
      .sort((a, b) => compare(sortKey(a), sortKey(b)))
      .map((key) => {
        const [label, item] = [`${inline(key)}:`, value[key]];
        if (!isCollection(item))
          return `${label} ${write(item, indent + 2, indent + label.length + 1)}`;
        const inner = isMap(item) || pretty ? indent + 2 : indent;
        return `${label}\n${" ".repeat(inner)}${write(item, inner, inner)}`;
      })
      .join(margin);
  }
  return write(root, 0, 0).slice(0, -1);
}

const isCollection = (value: unknown): value is object =>
  typeof value === "object" && isTrue(value);

/** Keys sort with punctuation first, then numbers in numeric order, then letters. */
const sortKey = (key: string) =>
  key.replace(/\d+|[ -/:-@[-`{-~]/g, (part) =>
    /\d/.test(part) ? part.padStart(20, "0") : ` ${part}`,
  );

const hasControls = (text: string) => [...text].some((c) => c < " " && c !== "\n");

function inline(text: string): string {
  const readsAsTime =
    /^\d{4}-\d\d?-\d\d?($|[Tt ]\d\d?:\d\d?:\d)|^[+-]?\d+(:[0-5]?\d)+(\.\d*)?$/.test(text);
  if (plainValue(text) !== text || readsAsTime || hasControls(text) || text.includes("\n"))
    return quote(text);
  const hasSyntax = /^([ #,[\]{}&*!|>'"%@`]|[-?]( |$)|---|\.\.\.)|:( |$)| #| $/.test(text);
  return hasSyntax ? `'${text.replaceAll("'", "''")}'` : text;
}

function writeString(text: string, margin: string, column: number): string {
  if (text.includes("\n") && !hasControls(text) && !/ $/m.test(text)) {
    const chomping = !text.endsWith("\n") ? "-" : /(^|\n)\n$/.test(text) ? "+" : "";
    const lines = text.replace(/\n$/, "").replace(/^(?=.)/gm, margin);
    return `|${/^\s/.test(text) ? "2" : ""}${chomping}\n${lines}\n`;
  }
  let lineStart = -column;
  const wrapped = inline(text).replace(/(\S) (?=\S)(?!['"]$)/g, (gap, last: string, at: number) => {
    if (at + 1 - lineStart <= 80) return gap;
    lineStart = at + 2 - margin.length;
    return `${last}\n${margin}`;
  });
  return `${wrapped}\n`;
}
