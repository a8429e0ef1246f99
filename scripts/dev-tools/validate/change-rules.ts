/** Selects the slow checks for changed files, by the rules in tests/change-rules.json. */
import path from "node:path";
import picomatch from "picomatch";
import listedRules from "@/tests/change-rules.json" with { type: "json" };
import type { Changes } from "./changed-files";
import type { Check, Checks } from "./checks";
import { divide, expandName } from "./slices";

/** The first rule that matches a file decides. */
export interface Rule {
  /** Completes the words "a change to". */
  readonly subject: string;
  /** Glob patterns. */
  readonly paths: readonly string[];
  /** Names of slices, or keys of {@link specialTargets}. */
  readonly run: readonly string[];
}

/** Whole slices and single checks to run. */
interface Target {
  readonly label: string;
  readonly slices: readonly string[];
  readonly checks: readonly Check[];
}

/** The checks that some changed files add to the run. Without a subject, no rule matches them. */
export interface Selection extends Target {
  readonly subject: string | undefined;
  readonly files: readonly string[];
}

export const rules: readonly Rule[] = listedRules;

const matchers = rules.map(({ paths }) => picomatch([...paths], { dot: true }));

export function findRule(file: string): Rule | undefined {
  return rules[matchers.findIndex((matches) => matches(file))];
}

type FindTargets = (file: string, slow: readonly Check[]) => Target[];

/** A rule may run these as well as slices. A deleted test, lab or mission has no target. */
export const specialTargets: Readonly<Record<string, FindTargets>> = {
  /** The slice that runs a test file's slow tests. */
  "own-slice": (file, slow) => {
    const slices = divide(slow.filter((check) => check.file === file));
    return slices.filter(({ checks }) => checks.length > 0).map(({ name }) => toSliceTarget(name));
  },
  /** The full check of the lab or mission that a file belongs to, and the slow tests in its folder. */
  "own-checks": (file, slow) => {
    const deep = slow.filter(({ kind }) => kind === "labs-deep" || kind === "missions-deep");
    const folders = deep.map((check) => `${path.posix.dirname(check.file ?? "")}/`);
    const folder = folders.find((each) => file.startsWith(each));
    if (folder === undefined) return [];
    const checks = slow.filter((check) => check.file?.startsWith(folder));
    return [{ label: `the checks of ${path.posix.basename(folder)}`, slices: [], checks }];
  },
  /** The quick check of all missions, which plays their solutions. */
  "every-mission": (_, slow) => {
    const missions = slow.filter(({ kind }) => kind === "missions-deep");
    const checks = missions.map((check): Check => ({ ...check, kind: "missions-quick" }));
    return [{ label: "every mission's solution", slices: [], checks }];
  },
};

const toSliceTarget = (name: string): Target => ({ label: name, slices: [name], checks: [] });

/** Groups the files that select the same checks by the same rule. */
export function selectChecks(files: readonly string[], checks: Checks): Selection[] {
  // The core's unit tests run in any case.
  const slow = checks.slow.filter(({ kind }) => kind !== "unit-core");
  const selections = new Map<string, Selection>();
  for (const file of files) {
    const { subject, run = [] } = findRule(file) ?? {};
    const targets = run
      .flatMap(expandName)
      .flatMap((name) => specialTargets[name]?.(file, slow) ?? toSliceTarget(name));
    const label = targets.map((target) => target.label).join(", ") || "nothing";
    const key = `${subject}: ${label}`;
    selections.set(key, {
      subject,
      label,
      files: [...(selections.get(key)?.files ?? []), file],
      slices: targets.flatMap((target) => target.slices),
      checks: targets.flatMap((target) => target.checks),
    });
  }
  return [...selections.values()];
}

export function describeSelections(changes: Changes, selections: readonly Selection[]): string {
  const { base, files } = changes;
  if (files.length === 0) return `No file differs from ${base}, so no slice is added.`;
  return [
    `${files.length === 1 ? "1 file differs" : `${files.length} files differ`} from ${base}.`,
    "The rules in tests/change-rules.json add these to the quick tests:",
    ...selections.map(describeSelection),
  ].join("\n");
}

function describeSelection({ label, subject, files }: Selection): string {
  const reason = subject ? `for a change to ${subject}` : "because no rule matches";
  const others = files.length > 1 ? ` and ${files.length - 1} more` : "";
  return `  ${label}\n    ${reason}: ${files[0]}${others}`;
}
