import type { Json } from "@/lib/sim";
import { fieldsOf, objectsOf, type Fields } from "@/lib/ui/trace-viewer/read-json";

/** A line of an object, as YAML has it. */
export interface ShownLine {
  readonly text: string;
  readonly depth: number;
  /** Compared with the step before. */
  readonly change: "same" | "added" | "removed";
}

export interface ShownStep {
  readonly step: string;
  readonly lines: readonly ShownLine[];
  /** Undefined: nobody has checked it. */
  readonly errors: readonly string[] | undefined;
}

/** Reads the way of an object from the states of a trace's processes; undefined if there is none. */
export function journeyOf(states: ReadonlyMap<string, Json>): readonly ShownStep[] | undefined {
  const state = objectsOf([...states.values()]).find((one) => Array.isArray(one.steps));
  if (state === undefined) return undefined;
  return stepsOf(state.steps as readonly Json[]);
}

/** Steps with the lines in which each object differs from what it was before. */
export function stepsOf(steps: readonly unknown[]): readonly ShownStep[] {
  const all = objectsOf(steps as readonly Json[]);
  return all.map(({ step, object, errors }, i) => {
    const before = all.slice(0, i).findLast((one) => nameOf(one.object) === nameOf(object));
    return {
      step: typeof step === "string" ? step : "",
      lines: linesOf((before ?? { object }).object, object, 0),
      errors: Array.isArray(errors) ? (errors as readonly Json[]).map(String) : undefined,
    };
  });
}

/** Whose object it is: a list has several on their way at once. */
function nameOf(object: Json | undefined): Json | undefined {
  return fieldsOf(fieldsOf(object).metadata).name;
}

/** A value as YAML has it: what there was before, and what there is now. Undefined: nothing. */
function linesOf(before: Json | undefined, after: Json | undefined, depth = 0): ShownLine[] {
  if (before !== undefined && after !== undefined && !areAlike(before, after))
    return [...linesOf(before, undefined, depth), ...linesOf(undefined, after, depth)];
  const value = after === undefined ? before : after;
  const change = changeOf(before, after);
  if (!isFilled(value)) return [{ text: textOf(value), depth, change }];
  const [old, now] = [before, after].map((one) => (one ?? {}) as Fields) as [Fields, Fields];
  return [...new Set([...Object.keys(old), ...Object.keys(now)])].flatMap((key) => {
    const inner = linesOf(old[key], now[key], depth + 1);
    const isBlock = isFilled(old[key]) || isFilled(now[key]);
    if (isBlock && !Array.isArray(value))
      return [{ text: `${key}:`, depth, change: changeOf(old[key], now[key]) }, ...inner];
    const head = Array.isArray(value) ? "- " : `${key}: `;
    return inner.map((line, i) =>
      isBlock && i > 0 ? line : { ...line, text: head + line.text, depth },
    );
  });
}

function changeOf(before: Json | undefined, after: Json | undefined): ShownLine["change"] {
  if (before === undefined && after !== undefined) return "added";
  return after === undefined && before !== undefined ? "removed" : "same";
}

/** They differ in what is in them, if at all. */
function areAlike(before: Json, after: Json): boolean {
  return isFilled(before) && isFilled(after)
    ? Array.isArray(before) === Array.isArray(after)
    : JSON.stringify(before) === JSON.stringify(after);
}

/** In quotes only where YAML would take it for something else than a text. */
function textOf(value: Json | undefined): string {
  const isPlain = typeof value === "string" && !/^(-?[\d.]+|true|false|null|)$/.test(value);
  return isPlain ? value : (JSON.stringify(value) ?? "");
}

/** An object or a list with something in it. */
const isFilled = (value: Json | undefined): boolean =>
  typeof value === "object" && value !== null && Object.keys(value).length > 0;
