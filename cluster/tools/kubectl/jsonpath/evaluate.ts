/** Selects values as kubectl's JSONPath does, with its error messages. A missing key is no error. */
import { isMap } from "@/labs/world/patch/strategic";
import { utf8Bytes } from "@/cluster/basics/serializer/base64";
import { Float, goText, goTypeOf } from "@/cluster/basics/printers/go-values";
import type { Filter, Path, Slice, Step } from "./parse";

type Values = readonly unknown[];

/** Returns the values of each text and action of a template, in the order in which they are printed. */
export function evaluateTemplate(parts: readonly Path[], root: unknown): Values[] {
  return evaluateBlock(parts, 0, root, false).results;
}

/** Evaluates the parts from `from` on, up to the block's `end`, whose index it returns too. */
function evaluateBlock(
  parts: readonly Path[],
  from: number,
  value: unknown,
  isInRange: boolean,
): { results: Values[]; end?: number } {
  const results: Values[] = [];
  for (let at = from; at < parts.length; at++) {
    const path = parts[at]!;
    const values = evaluatePath(path, [value]);
    if (hasKeyword(path, "end")) {
      if (!isInRange) throw new Error("not in range, nothing to end");
      return { results, end: at };
    }
    if (!hasKeyword(path, "range")) {
      results.push(values);
      continue;
    }

    // An empty range is evaluated too, which finds its end and its errors.
    const rounds = (values.length > 0 ? values : [null]).map((item) =>
      evaluateBlock(parts, at + 1, item, true),
    );
    if (values.length > 0) for (const round of rounds) results.push(...round.results);
    at = rounds[0]!.end ?? at;
  }
  return { results };
}

const hasKeyword = (path: Path, keyword: string): boolean =>
  path.some((step) => step.kind === "identifier" && step.name === keyword);

function evaluatePath(path: Path, values: Values): Values {
  return path.reduce((current, step) => evaluateStep(step, current), values);
}

function evaluateStep(step: Step, values: Values): Values {
  switch (step.kind) {
    case "text":
      return [step.text];
    case "literal":
      return values.map(() => step.value);
    case "identifier":
      if (step.name === "range" || step.name === "end") return values;
      throw new Error(`unrecognized identifier ${step.name}`);
    case "field":
      return values.flatMap((value) =>
        isMap(value) && Object.hasOwn(value, step.name) ? [value[step.name]] : [],
      );
    case "wildcard":
      return values.flatMap(childrenOf);
    case "descendants":
      return values.flatMap(withDescendants);
    case "union":
      return step.members.flatMap((member) => evaluatePath(member, values));
    case "slice":
      return sliceEach(step, values);
    case "filter":
      return values.flatMap((value) => filter(step, value));
  }
}

/** Go takes a string for a list of bytes. */
function childrenOf(value: unknown): unknown[] {
  if (typeof value === "string") return utf8Bytes(value);
  return typeof value === "object" && value !== null ? Object.values(value) : [];
}

/** A value and its descendants, without those that have no children. */
function withDescendants(value: unknown): unknown[] {
  if (typeof value === "string") return value === "" ? [] : [value];
  const children = childrenOf(value);
  return children.length === 0 ? [] : [value, ...children.flatMap(withDescendants)];
}

function sliceEach(slice: Slice, values: Values): Values {
  const lists: unknown[][] = [];
  for (const list of values) {
    if (list === null) continue;
    if (!Array.isArray(list)) throw new Error(`${goTypeOf(list)} is not array or slice`);

    const { start, end } = boundsOf(slice, list.length);
    // kubectl stops at the first empty slice, and so skips the lists after it.
    if (start === end) break;
    if (slice.step <= 0) throw new Error("step must be > 0");
    lists.push(list.slice(start, end).filter((_, index) => index % slice.step === 0));
  }
  return lists.flat();
}

function boundsOf(slice: Slice, length: number): { start: number; end: number } {
  const start = slice.start < 0 ? slice.start + length : slice.start;
  const written = slice.end ?? length;
  const end = written < 0 || (written === 0 && slice.isIndex) ? written + length : written;
  if (start === end) return { start, end };

  const outOfBounds = (index: number) =>
    new Error(`array index out of bounds: index ${index}, length ${length}`);
  if (start < 0 || start >= length) throw outOfBounds(start);
  if (end < 0 || end > length) throw outOfBounds(end - 1);
  if (start > end) throw new Error(`starting index ${start} is greater than ending index ${end}`);
  return { start, end };
}

function filter({ left, comparison }: Filter, list: unknown): unknown[] {
  if (!Array.isArray(list))
    throw new Error(`${goText(list)} is not array or slice and cannot be filtered`);

  return list.filter((item) => {
    if (!comparison) return exists(left, item);
    const [first] = evaluateOperand(left, item);
    if (first === undefined) return false;
    const [second] = evaluateOperand(comparison.right, item);
    return second !== undefined && compare(first, comparison.operator, second);
  });
}

function exists(path: Path, item: unknown): boolean {
  try {
    return evaluatePath(path, [item]).length > 0;
  } catch {
    // kubectl ignores the error, and looks at the values that the failed step was given.
    return true;
  }
}

function evaluateOperand(path: Path, item: unknown): Values {
  const values = evaluatePath(path, [item]);
  if (values.length > 1) throw new Error("can only compare one element at a time");
  return values;
}

function compare(left: unknown, operator: string, right: unknown): boolean {
  if (!["==", "!=", "<", "<=", ">", ">="].includes(operator))
    throw new Error(`unrecognized filter operator ${operator}`);
  const invalid = new Error("invalid type for comparison");
  const [a, b] = [left, right].map((value) => (value instanceof Float ? value.value : value));
  if (typeof a === "object" || typeof b === "object") throw invalid;
  if (goTypeOf(left) !== goTypeOf(right)) throw new Error("incompatible types for comparison");

  if (operator === "==" || operator === "!=") return (a === b) === (operator === "==");
  if (typeof a === "boolean") throw invalid;
  if (a === b) return operator.endsWith("=");
  return (a as string) < (b as string) === operator.startsWith("<");
}
