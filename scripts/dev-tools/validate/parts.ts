/** The command for each kind of check. A *part* is one such command, with its files. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { sourceFiles } from "../../build-tools/project-files";
import { root } from "../../launcher/root.mjs";
import { listAuthorsFolders } from "../authors-folders";
import type { Check, Kind } from "./checks";
import { parseCountLine, playwrightCounts, vitestCounts, type Counts } from "./counts";
import { failedFindings, playwrightFailures, vitestFailures } from "./failures";
import { hasSlowTests, isCoreFile, quickTitlePattern, slowMark } from "./slow";

export interface Part {
  /** The command, without a shell. */
  readonly command: readonly string[];
  readonly env?: Record<string, string>;
  /** Reads the result from the command's output and report. Without it, the command is one check. */
  readonly count?: (output: string) => Counts | undefined;
  /** Selects the failures from the output. Without it, a failed part shows all of its output. */
  readonly failures?: (output: string) => string | undefined;
  /** The next parts do not wait for this one, which uses the cores that they leave idle. */
  readonly inBackground?: true;
  readonly needsChromium?: boolean;
  /** Why the command cannot run on this machine. */
  readonly skipped?: string;
}

/** @param results a path for the part's own files, without an extension */
type MakePart = (files: readonly string[], results: string) => Part;

/** Which tests of its files a runner takes, by {@link slowMark}. */
type Tests = "all" | "marked" | "unmarked";

const node = process.execPath;
const inNodeModules = (file: string) => path.join(root, "node_modules", file);
const checkCode = [node, "--import", "tsx", "scripts/dev-tools/check-code.ts"];
const progressReporter = "./scripts/dev-tools/validate/progress-reporter.ts";
const titlePatterns = { marked: slowMark, unmarked: quickTitlePattern };

/** Without paths, Vitest's configuration selects the quick files and the core's. */
function selectFiles(tests: Tests, files: readonly string[]): readonly string[] {
  const areQuick = tests === "unmarked" && !files.some(isCoreFile);
  return areQuick ? ["--exclude=**/*.core.test.*"] : files;
}

function vitest(tests: Tests): MakePart {
  const isLeftOut = (file: string, title: string) =>
    title.includes(slowMark)
      ? // If no slice would find a marked test, it counts as skipped.
        tests === "unmarked" && hasSlowTests(readFileSync(file, "utf8"))
      : tests === "marked";
  return (files, results) => ({
    command: [
      ...[node, inNodeModules("vitest/vitest.mjs"), "run", "--reporter=default", "--reporter=json"],
      ...[`--reporter=${progressReporter}`, `--outputFile.json=${results}.json`],
      ...(tests === "all" ? [] : [`--testNamePattern=${titlePatterns[tests]}`]),
      ...selectFiles(tests, files),
    ],
    count: () => vitestCounts(readFileSync(`${results}.json`, "utf8"), files, isLeftOut),
    failures: vitestFailures,
  });
}

function playwright(tests: Tests): MakePart {
  return (files, results) => ({
    command: [
      ...[node, inNodeModules("@playwright/test/cli.js"), "test"],
      // Playwright empties the output folder, so each part has its own.
      ...[`--reporter=list,json,${progressReporter}`, `--output=${results}`],
      ...(tests === "all" ? [] : [`--grep=${titlePatterns[tests]}`]),
      ...files,
    ],
    env: { PLAYWRIGHT_JSON_OUTPUT_NAME: `${results}.json` },
    count: () => playwrightCounts(readFileSync(`${results}.json`, "utf8")),
    failures: playwrightFailures,
    needsChromium: true,
  });
}

/** One of our commands, without the course and the other settings that the checkout's `.env` may have. */
const reconcile = (...args: string[]): Part => ({
  command: [node, "scripts/reconcile.mjs", ...args],
  env: { COURSE_DIR: "", RECONCILE_FOLDER: path.join(root, "test-results") },
});

/** A part whose output ends with `N passed, N failed`. */
const withCountLine = (part: Part): Part => ({
  ...part,
  count: parseCountLine,
  inBackground: true,
});

function check(...flags: string[]): MakePart {
  const idOf = (file: string) => path.basename(path.dirname(file));
  return (files) => ({
    ...withCountLine(reconcile("check", "--no-texts", ...flags, ...files.map(idOf))),
    failures: failedFindings,
  });
}

const format: MakePart = () => ({
  command: [
    ...[node, "--min-semi-space-size=64", inNodeModules("prettier/bin/prettier.cjs")],
    ...["--check", "--log-level=warn", "."],
    ...listAuthorsFolders(sourceFiles(root)).map((folder) => `!${folder}**`),
    ...["--cache", "--cache-strategy=content", "--cache-location=build/prettier.cache"],
  ],
  inBackground: true,
});

/** The parts of a slice start in this order. */
const makers: Readonly<Record<Kind, MakePart>> = {
  format,
  assets: () => reconcile("build", "--assets"),
  lint: () => ({ command: [...checkCode, "lint"], inBackground: true }),
  // Each further checker would repeat part of the work, and lint keeps the other cores busy.
  types: () => ({
    command: [...checkCode, "types", "--checkers", "1"],
  }),
  content: () => withCountLine(reconcile("check-content", "--replay=none")),
  replays: () => withCountLine(reconcile("check-content")),
  conformance: () =>
    withCountLine({ command: [node, "--import", "tsx", "tests/conformance/run.ts"] }),
  "missions-quick": check("--quick"),
  "missions-deep": check(),
  "labs-deep": check(),
  "unit-quick": vitest("unmarked"),
  "unit-core": vitest("unmarked"),
  "unit-marked": vitest("marked"),
  unit: vitest("all"),
  "unit-browser": (files, results) => ({ ...vitest("all")(files, results), needsChromium: true }),
  build: () => reconcile("build"),
  // The build has run each mutant for the hints, and the quick check uses those results.
  "labs-quick": check("--quick", "--labs"),
  "e2e-quick": playwright("unmarked"),
  "e2e-marked": playwright("marked"),
  e2e: playwright("all"),
};
const kinds = Object.keys(makers) as Kind[];

/** The name that selects a kind on the command line. */
export function partNameOf(kind: Kind): string {
  return kind === "replays" ? "content" : kind.replace(/-(quick|deep|marked|browser|core)$/, "");
}

export const partNames: readonly string[] = [...new Set(kinds.map(partNameOf))];

/** @param resultsOf gives the path for a part's own files */
export function partsOf(
  checks: readonly Check[],
  resultsOf: (kind: Kind) => string,
): (Part & { kind: Kind })[] {
  return kinds.flatMap((kind) => {
    const checksOfKind = checks.filter((one) => one.kind === kind);
    const files = checksOfKind.flatMap(({ file }) => file ?? []);
    if (checksOfKind.length === 0) return [];
    return { kind, ...makers[kind](files, resultsOf(kind)) };
  });
}
