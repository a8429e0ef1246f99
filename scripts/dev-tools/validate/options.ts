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

const scopes = ["--quick", "--ci", "--all", "--only"];
const limitPattern = /^--time-limit=([1-9]\d{0,5})$/;

/** @throws UsageError */
export function readOptions(args: readonly string[]): Options {
  const among = (known: readonly string[]) => args.filter((arg) => known.includes(arg));
  // Released scripts may pass --record, which has no effect: every run prints its times.
  const known = [...scopes, ...sliceNames, ...partNames, "--record"];
  const unknown = args.find((arg) => !known.includes(arg) && !limitPattern.test(arg));
  if (unknown !== undefined)
    throw new UsageError(
      [
        `There is no part, slice or option "${unknown}".`,
        `Parts: ${partNames.join(", ")}`,
        `Slices: ${sliceNames.join(", ")}`,
        `Options: ${scopes.join(", ")}, --time-limit=<seconds>`,
      ].join("\n"),
    );
  const parts = among(partNames);
  const slices = among(sliceNames);
  if (args.includes("--only") && slices.length === 0)
    throw new UsageError(`--only needs the name of a slice: ${sliceNames.join(", ")}`);
  const limit = args.flatMap((arg) => limitPattern.exec(arg)?.[1] ?? []).at(-1);
  return {
    scope: scopes.findLast((scope) => args.includes(scope)),
    slices,
    parts,
    timeLimit: limit === undefined ? undefined : Number(limit),
  };
}
