/** Selects what a run of `npm test` checks. */
import { spawnSync } from "node:child_process";
import type { Selection } from "./change-rules";
import type { Check, CheckoutChecks, Kind } from "./checks";
import { UsageError, type Options } from "./options";
import { partNameOf } from "./parts";
import { core, divide, quick, sliceNames, type Slice } from "./slices";

export interface Plan {
  readonly slices: readonly Slice[];
  /** The names of the slices that do not run. */
  readonly left: readonly string[];
}

/** A bare `npm test` leaves these to `npm run validate`. */
const notBasic: readonly Kind[] = ["types", "lint", "build", "e2e-quick"];

/** CI's turn, which is the number of commits. */
export function currentTurn(root: string): number {
  const git = spawnSync("git", ["rev-list", "--count", "HEAD"], { cwd: root, encoding: "utf8" });
  return Number(git.stdout) || 0;
}

/**
 * @param turn selects the slice of `--ci`, unless one is named
 * @param selections what `--changed` adds
 */
export function planOf(
  options: Options,
  checks: CheckoutChecks,
  turn: number,
  selections: readonly Selection[] = [],
): Plan {
  if (options.isBasic) {
    const basic = checks.quick.filter(({ kind }) => !notBasic.includes(kind));
    return { slices: [{ name: "basic", checks: basic }], left: [] };
  }

  const wanted = [...wantedSlices(options, turn), ...selections.flatMap(({ slices }) => slices)];
  const fromCore = wanted.includes(core)
    ? []
    : checks.slow.filter(({ kind }) => kind === "unit-core");
  const all = [{ name: quick, checks: [...checks.quick, ...fromCore] }, ...divide(checks.slow)];

  const left = sliceNames.filter((name) => !wanted.includes(name));
  const wholeSlices =
    left.length > 0 ? all.filter(({ name }) => wanted.includes(name)) : withoutQuickChecks(all);
  const slices = addSingleChecks(
    wholeSlices,
    selections.flatMap((selection) => selection.checks),
  );
  if (options.parts.length > 0) {
    const nameable = [...all, { name: quick, checks: checks.withoutData }];
    return { slices: onlyParts(options, slices, nameable), left: [] };
  }
  const setup: Slice = { name: "setup", checks: [{ kind: "build" }] };
  return { slices: wanted.includes(quick) ? slices : [setup, ...slices], left };
}

function wantedSlices({ scope, slices, parts }: Options, turn: number): readonly string[] {
  const inTurn = sliceNames.filter((name) => name !== quick && name !== core);
  switch (scope) {
    case "--all":
      return sliceNames;
    case "--ci":
      return [quick, core, ...(slices.length > 0 ? slices : [inTurn[turn % inTurn.length]!])];
    case "--quick":
      return [quick, ...slices];
    case "--only":
      return slices;
    default:
      // A named part runs whole.
      return slices.length > 0 ? slices : parts.length > 0 ? sliceNames : [quick];
  }
}

/** Adds a slice with the checks that the run lacks. A mission that it plays anyway needs no quick check. */
function addSingleChecks(slices: readonly Slice[], single: readonly Check[]): Slice[] {
  const planned = new Set(slices.flatMap(({ checks }) => checks));
  const deep = single.filter(({ kind }) => kind !== "missions-quick");
  const checkedFiles = new Set([...planned, ...deep].map(({ file }) => file));
  const isMissing = (check: Check) =>
    check.kind === "missions-quick" ? !checkedFiles.has(check.file) : !planned.has(check);
  const uniqueChecks = new Map(single.map((check) => [`${check.kind} ${check.file}`, check]));
  return [...slices, ...keep([{ name: "changed", checks: [...uniqueChecks.values()] }], isMissing)];
}

/** A deep check includes the quick one, which is needless if every deep check runs. */
function withoutQuickChecks(slices: readonly Slice[]): Slice[] {
  return keep(slices, ({ kind }) => kind !== "labs-quick" && kind !== "missions-quick");
}

/** @throws UsageError if the named slices lack a named part */
function onlyParts({ parts, slices: named }: Options, slices: Slice[], all: Slice[]): Slice[] {
  const present = slices.flatMap(({ checks }) => checks.map(({ kind }) => partNameOf(kind)));
  const missing = parts.filter((part) => !present.includes(part));
  if (missing.length > 0 && named.length > 0)
    throw new UsageError(`There is no part "${missing[0]}" in ${named.join(" or ")}.`);
  return [
    ...keep(slices, ({ kind }) => parts.includes(partNameOf(kind))),
    // Neither `--quick` nor `--ci` has every part, such as `format`.
    ...keep(all, ({ kind }) => missing.includes(partNameOf(kind))),
  ];
}

function keep(slices: readonly Slice[], isKept: (check: Check) => boolean): Slice[] {
  return slices
    .map(({ name, checks }) => ({ name, checks: checks.filter(isKept) }))
    .filter(({ checks }) => checks.length > 0);
}
