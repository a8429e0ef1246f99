/** Reads the values in a failure, which a report has only as printed text. */

export interface PrintedValues {
  readonly expected: string;
  readonly actual: string;
}

/** Whether an expected value is a condition, such as `[contains] "a"`. No line of it can be missing. */
export function isCondition(expected: string): boolean {
  return /^(\[(not|contains|throws|truthy|falsy)\]|[<>]=? )/.test(expected);
}

/** A string, a bracket, a separator, or any other character. */
const token = /"(?:[^"\\]|\\.)*"|, |[^]/g;
/** The printer also puts its notes in brackets, such as `[function add]`. */
const note = /^\[(?!true|false|null|undefined|NaN|Infinity|Map |Set )[A-Za-z]/;

/** The printed items of a list that is on one line. Undefined for any other text. */
export function splitList(text: string): string[] | undefined {
  if (text === "[]") return [];
  if (!/^\[.*\]$/.test(text) || note.test(text)) return undefined;

  const items = [""];
  let depth = 0;
  for (const [part] of text.slice(1, -1).matchAll(token)) {
    if (part === "[" || part === "{") depth += 1;
    if (part === "]" || part === "}") depth -= 1;
    if (depth < 0) return undefined;
    if (part === ", " && depth === 0) items.push("");
    else items[items.length - 1] += part;
  }
  return items;
}

/** A list on one line: its indentation, its key if it has one, the list, and a comma if it is nested. */
const listLine = /^( *)((?:[\w$]+|"(?:[^"\\]|\\.)*"): )?(\[.*\])(,?)$/;

/** Prints the list on this line with one item on each line. Any other line is returned as it is. */
export function unfoldList(line: string): string[] {
  const [, indent = "", key = "", list = "", comma = ""] = listLine.exec(line) ?? [];
  const items = splitList(list);
  if (!items) return [line];
  return [`${indent}${key}[`, ...items.map((item) => `${indent}  ${item},`), `${indent}]${comma}`];
}

/**
 * The printer puts a short list on one line, and a long one on several. This unfolds each short
 * list whose counterpart is long, so that equal items have equal lines.
 */
export function printAlike({ expected, actual }: PrintedValues): PrintedValues {
  if (isCondition(expected)) return { expected, actual };
  return { expected: unfoldLike(expected, actual), actual: unfoldLike(actual, expected) };
}

function unfoldLike(text: string, other: string): string {
  const otherLines = new Set(other.split("\n"));
  function unfold(line: string): string[] {
    const [opening = "", ...rest] = unfoldList(line);
    const isLongInOther = otherLines.has(opening) && !otherLines.has(line);
    return isLongInOther ? [opening, ...rest.flatMap(unfold)] : [line];
  }
  return text.split("\n").flatMap(unfold).join("\n");
}

/** Shows each printed string that has double quotes in single ones, where it needs no escapes. */
export function withoutEscapedQuotes(text: string): string {
  return text.replace(token, (part) => {
    if (!part.includes('\\"') || part.includes("'")) return part;
    const content = part
      .slice(1, -1)
      .replace(/\\./g, (escape) => (escape === '\\"' ? '"' : escape));
    return `'${content}'`;
  });
}
