/** Divides the slow checks among the core and the slices, as tests/slices.json lists them. */
import definitions from "@/tests/slices.json" with { type: "json" };
import type { Check } from "./checks";

/** Checks that run together: the quick ones, the core, or a slice. */
export interface Slice {
  readonly name: string;
  readonly checks: readonly Check[];
}

/** The starts of the names of each slice's checks. */
export type Definitions = Readonly<Record<string, readonly string[]>>;

/** CI runs these two every time, and takes the others in turn. */
export const quick = "quick";
export const core = "core";

export const sliceNames: readonly string[] = [quick, ...Object.keys(definitions)];

const splitSlices: readonly string[] = ["lab-proofs", "own-courses"];

/** The name of a slice that has been split selects all of its pieces. */
export function expandName(name: string): string[] {
  if (!splitSlices.includes(name)) return [name];
  return sliceNames.filter((each) => each.startsWith(`${name}-`));
}

/** A check is named by its file, or else by its kind. */
export function nameOf({ kind, file = kind }: Check): string {
  return file;
}

/**
 * Puts each check into the slice that lists the longest start of its name.
 *
 * @throws Error if a check is in no slice
 */
export function divide(checks: readonly Check[], listed: Definitions = definitions): Slice[] {
  const entries = Object.entries(listed)
    .flatMap(([slice, starts]) => starts.map((start) => ({ slice, start })))
    .sort((a, b) => b.start.length - a.start.length);
  const sliceOf = (check: Check): string => {
    if (check.kind === "unit-core") return core;

    const entry = entries.find(({ start }) => nameOf(check).startsWith(start));
    if (entry) return entry.slice;
    throw new Error(`${nameOf(check)} is in no slice. Add it or its folder to tests/slices.json.`);
  };
  const assigned = checks.map(sliceOf);
  return Object.keys(listed).map((name) => ({
    name,
    checks: checks.filter((_, index) => assigned[index] === name),
  }));
}
