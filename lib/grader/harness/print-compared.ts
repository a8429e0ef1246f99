import type { PrintedValues } from "../../contract/printed-values";
import { print, printInline } from "./print";

/** A reader finds a difference by eye only within so many characters of a line's start. */
const maxColumn = 120;
/** Of a long string, so many characters are shown on each side of the first difference. */
const margin = 30;
const maxPathLength = 200;

/** The printer ends a line with one of these where it leaves something out. */
const omission = /(…"?|… \d+ more),?$/;

/** This stands for an item or a field that only the other value has. */
const missing = Symbol("missing");

interface Place {
  /** The way from the whole value to this part, such as `.items[199].name`. */
  readonly path: string;
  readonly expected: unknown;
  readonly actual: unknown;
}

/**
 * Prints two values that differ. If they are too long to show where, this prints only the first
 * part that differs, after its path. Never throws.
 */
export function printCompared(expected: unknown, actual: unknown): PrintedValues {
  const whole = { expected: print(expected), actual: print(actual) };
  if (showsDifference(whole)) return whole;

  try {
    // Vitest's `toEqual` takes a missing field for an undefined one, so any other difference comes first.
    const start = { path: "", expected, actual };
    const place = findDifference(start, new Set(), isAlike) ?? findDifference(start, new Set());
    return place ? printPlace(place) : whole;
  } catch {
    // Any operation on a proxy may throw.
    return whole;
  }
}

function showsDifference({ expected, actual }: PrintedValues): boolean {
  const expectedLines = expected.split("\n");
  const actualLines = actual.split("\n");
  const row = expectedLines.findIndex((line, index) => line !== actualLines[index]);
  if (row < 0) return false;

  const left = expectedLines[row]!;
  const right = actualLines[row] ?? "";
  return !omission.test(left) && !omission.test(right) && countCommon(left, right) <= maxColumn;
}

function isAlike(expected: unknown, actual: unknown): boolean {
  const isAbsent = (value: unknown): boolean => value === missing || value === undefined;
  return Object.is(expected, actual) || (isAbsent(expected) && isAbsent(actual));
}

/** @param parents the expected objects that contain this place, so that a cycle ends */
function findDifference(
  place: Place,
  parents: Set<unknown>,
  isSame = Object.is,
): Place | undefined {
  const { path, expected, actual } = place;
  if (isSame(expected, actual) || parents.has(expected)) return undefined;
  if (typeof expected !== "object" || typeof actual !== "object") return place;

  const expectedParts = listParts(expected);
  const actualParts = listParts(actual);
  if (expectedParts.size === 0 || actualParts.size === 0)
    return printInline(expected) === printInline(actual) ? undefined : place;

  parents.add(expected);
  for (const step of new Set([...expectedParts.keys(), ...actualParts.keys()])) {
    const part = {
      path: path + step,
      expected: expectedParts.has(step) ? expectedParts.get(step) : missing,
      actual: actualParts.has(step) ? actualParts.get(step) : missing,
    };
    const found = findDifference(part, parents, isSame);
    if (found) return found;
  }
  parents.delete(expected);
  return undefined;
}

/** The items, fields or entries of a value, by the code that reads each one. */
function listParts(value: object | null): Map<string, unknown> {
  if (value === null) return new Map();
  if (value instanceof Map)
    return new Map([...value].map(([key, item]) => [`.get(${printKey(key)})`, item]));
  if (value instanceof Set)
    return new Map([...value].map((key) => [`.has(${printKey(key)})`, true]));

  const stepTo = (key: string): string => {
    if (/^[A-Za-z_$][\w$]*$/.test(key)) return `.${key}`;
    return /^\d+$/.test(key) ? `[${key}]` : `[${printKey(key)}]`;
  };
  return new Map(Object.entries(value).map(([key, item]) => [stepTo(key), item]));
}

function printKey(key: unknown): string {
  return typeof key === "string" ? JSON.stringify(key) : printInline(key);
}

function printPlace({ path, expected, actual }: Place): PrintedValues {
  const label = path === "" ? "" : `…${path.slice(-maxPathLength)}: `;
  const areStrings = typeof expected === "string" && typeof actual === "string";

  function printPart(value: unknown): string {
    if (value === missing) return `${label}[missing]`;
    return (
      label + print(areStrings ? excerpt(value as string, countCommon(expected, actual)) : value)
    );
  }
  return { expected: printPart(expected), actual: printPart(actual) };
}

function excerpt(text: string, middle: number): string {
  const start = Math.max(0, middle - margin);
  const end = middle + margin;
  return `${start > 0 ? "…" : ""}${text.slice(start, end)}${end < text.length ? "…" : ""}`;
}

/** Counts the characters that two texts begin with alike. */
function countCommon(left: string, right: string): number {
  let count = 0;
  while (count < left.length && left[count] === right[count]) count++;
  return count;
}
