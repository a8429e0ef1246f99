/** Reads an author's YAML as it was typed, and checks it against a schema. */
import { isMap, isNode, isScalar, isSeq, type Document } from "yaml";
import type * as z from "zod";
import { parseTyped, textCutAtComma, typedText, type SyntaxFault } from "./document";
import { faultMessages, mistypedField } from "./faults";
import { dotted, fieldMessage, inMatchingForm } from "./field-messages";
import { valueFor } from "./values";

export type YamlPath = readonly PropertyKey[];

export interface YamlProblem {
  readonly level: "error" | "warning";
  readonly kind: "syntax" | "field";
  /** From 1. */
  readonly line: number;
  readonly message: string;
}

export interface YamlOptions {
  /** Names a field in a message. */
  readonly nameOf?: (path: YamlPath) => string;
}

export interface ReadYaml<T> {
  /** Absent if there is an error. */
  readonly value?: T;
  /** The data before the schema checks and transforms it. Absent after a syntax error. */
  readonly written?: unknown;
  readonly problems: readonly YamlProblem[];
  /** The line of a field, or of its owner if the field is missing. */
  readonly lineOf: (path: YamlPath) => number;
  /** A mapping's keys in their written order. An object would put numeric keys first. */
  readonly keysOf: (path: YamlPath) => string[];
}

export function readYaml<S extends z.ZodType>(
  schema: S,
  source: string,
  { nameOf = dotted }: YamlOptions = {},
): ReadYaml<z.output<S>> {
  const { document, errors, doubts, lineOf: lineOfNode } = parseTyped(source);
  const lineOf = (path: YamlPath) => lineOfNode(find(document, path).start);
  const keysOf = (path: YamlPath) => {
    const { node } = find(document, path);
    return isMap(node) ? node.items.map(({ key }) => typedText(key) ?? "") : [];
  };
  const problems = [
    ...errors.map((error) => syntaxProblem(error, true)),
    ...doubts.map((doubt) => syntaxProblem(doubt, doubt.isError)),
  ];
  if (problems.some(({ level }) => level === "error")) return { problems, lineOf, keysOf };

  const written = valueFor(schema, document);
  const result = schema.safeParse(written, { error: fieldMessage });
  if (result.success) return { value: result.data, written, problems, lineOf, keysOf };
  for (const issue of result.error.issues.flatMap(inMatchingForm)) {
    const path = issue.code === "unrecognized_keys" ? [...issue.path, issue.keys[0]!] : issue.path;
    const message = `${nameOf(issue.path) || "the file"}: ${explain(issue, document, path)}`;
    problems.push({ level: "error", kind: "field", line: lineOf(path), message });
  }
  return { written, problems, lineOf, keysOf };
}

function syntaxProblem({ fault, line }: SyntaxFault, isError: boolean): YamlProblem {
  const level = isError ? "error" : "warning";
  return { level, kind: "syntax", line, message: faultMessages[fault] };
}

/** A field often has the wrong form because YAML has read a text's punctuation as syntax. */
function explain({ code, message }: z.core.$ZodIssue, document: Document, path: YamlPath): string {
  const { node } = find(document, path);
  const { node: owner } = find(document, path.slice(0, -1));
  const key = String(path.at(-1));
  const isUnknown = code === "unrecognized_keys";
  const isPlain = isScalar(node) && node.type === "PLAIN" && code === "invalid_type";
  const mistyped = mistypedField(isUnknown ? key : isPlain ? String(node.source) : "");
  if (mistyped) return faultMessages[mistyped];
  if (!isMap(owner)) return message;
  const whole = textCutAtComma(owner, key);
  if (whole !== undefined)
    return `inside { }, a comma ends a value, so "${key}" is read as a field. Put double quotes around the whole text: ${JSON.stringify(whole)}`;
  if (!isUnknown || owner.items.length > 1) return message;
  // A misspelled field looks like a name, and is not alone in brackets as `[x: 1]` and `{x}` are.
  const mayBeText = owner.flow || !/^[a-z][\w-]*$/.test(key);
  return mayBeText
    ? `${message}. If this is a text that contains ": " or braces, put double quotes around it`
    : message;
}

/** The node at a path, if there is one, and the deepest key or item on the way to it. */
function find(document: Document, path: YamlPath): { node?: unknown; start: unknown } {
  let node: unknown = document.contents;
  let start = node;
  for (const key of path) {
    const pair = isMap(node) ? node.items.find((one) => typedText(one.key) === key) : undefined;
    const item = isSeq(node) && typeof key === "number" ? node.items[key] : undefined;
    if (!pair && !isNode(item)) return { start };
    [start, node] = pair ? [pair.key, pair.value] : [item, item];
  }
  return { node, start };
}
