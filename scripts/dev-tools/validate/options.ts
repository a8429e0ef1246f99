/** Reads the arguments of `npm test`. */
import { partNames } from "./parts";
import { expandName, sliceNames } from "./slices";

export interface Options {
  /** `--only` if it was given, and otherwise the widest of `--quick`, `--ci` and `--all`. */
  readonly scope: string | undefined;
  readonly slices: readonly string[];
  readonly parts: readonly string[];
  /** Whether this is `npm test` without a name or a scope. */
  readonly isBasic: boolean;
  /** The run stops and fails after this many seconds. */
  readonly timeLimit: number | undefined;
}

export class UsageError extends Error {}

export type Flags = Partial<Record<(typeof scopes)[number], boolean>> & {
  basic?: boolean;
  timeLimit?: number;
  /** A commit, or `true` for the default one. */
  changed?: string | true;
};

const scopes = ["quick", "ci", "all", "only"] as const;

/** @throws UsageError */
export function readOptions(typed: readonly string[], flags: Flags): Options {
  const names = typed.flatMap(expandName);
  const among = (known: readonly string[]) => names.filter((name) => known.includes(name));
  const unknown = names.find((name) => ![...sliceNames, ...partNames].includes(name));
  if (unknown !== undefined) {
    throw new UsageError(
      [
        `There is no part or slice "${unknown}".`,
        `Parts: ${partNames.join(", ")}`,
        `Slices: ${sliceNames.join(", ")}`,
      ].join("\n"),
    );
  }
  const parts = among(partNames);
  const slices = among(sliceNames);
  if (flags.only && slices.length === 0)
    throw new UsageError(`--only needs the name of a slice: ${sliceNames.join(", ")}`);
  const scope = flags.changed === undefined ? scopes.findLast((each) => flags[each]) : "quick";
  const isBasic = Boolean(flags.basic) && !scope && names.length === 0;
  return { scope: scope && `--${scope}`, slices, parts, isBasic, timeLimit: flags.timeLimit };
}
