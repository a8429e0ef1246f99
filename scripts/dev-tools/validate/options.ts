/** Reads the arguments of `npm test`. */
import { partNames } from "./parts";
import { sliceNames } from "./slices";

export interface Options {
  /** `--only` if it was given, and otherwise the widest of `--quick`, `--ci` and `--all`. */
  readonly scope: string | undefined;
  readonly slices: readonly string[];
  readonly parts: readonly string[];
  /** The run stops and fails after this many seconds. */
  readonly timeLimit: number | undefined;
}

export class UsageError extends Error {}

export type Flags = Partial<Record<(typeof scopes)[number], boolean>> & {
  timeLimit?: number;
  /** A commit, or `true` for the default one. */
  changed?: string | true;
};

const scopes = ["quick", "ci", "all", "only"] as const;

/** @throws UsageError */
export function readOptions(names: readonly string[], flags: Flags): Options {
  const among = (known: readonly string[]) => names.filter((name) => known.includes(name));
  const unknown = names.find((name) => ![...sliceNames, ...partNames].includes(name));
  if (unknown !== undefined)
    throw new UsageError(
      [
        `There is no part or slice "${unknown}".`,
        `Parts: ${partNames.join(", ")}`,
        `Slices: ${sliceNames.join(", ")}`,
      ].join("\n"),
    );
  const parts = among(partNames);
  const slices = among(sliceNames);
  if (flags.only && slices.length === 0)
    throw new UsageError(`--only needs the name of a slice: ${sliceNames.join(", ")}`);
  const scope = flags.changed === undefined ? scopes.findLast((each) => flags[each]) : "quick";
  return { scope: scope && `--${scope}`, slices, parts, timeLimit: flags.timeLimit };
}
