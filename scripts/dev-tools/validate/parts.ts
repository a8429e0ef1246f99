/** The commands that `npm test` runs. Each is a *part*, and schedules its own tests. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { expectsData } from "@/tests/conformance/data-folder";
import { sourceFiles } from "../../build-tools/project-files";
import { root } from "../../launcher/root.mjs";
import { listAuthorsFolders } from "../authors-folders";
import { chromiumMissing, findChromium } from "../chromium";
import { type Counts, parseCountLine, playwrightCounts, vitestCounts } from "./counts";

export interface Shard {
  /** Starts at 1. */
  readonly index: number;
  readonly count: number;
}

export interface Options {
  readonly basic?: boolean;
  readonly all?: boolean;
  readonly shard?: Shard;
}

export interface Part {
  readonly name: string;
  /** Node's arguments. */
  readonly args: readonly string[];
  readonly env?: Record<string, string>;
  /** Reads the result from the command's output and report. Without it, the command is one check. */
  readonly count?: (output: string) => Counts | undefined;
  /** Matches the failures in the output. Without a match, a failed part shows all of its output. */
  readonly failures?: RegExp;
  /** The next parts do not wait for this one, which uses the cores that they leave idle. */
  readonly inBackground?: boolean;
  /** The name of a quick part whose checks this one also makes. */
  readonly includes?: string;
  /** Why the command cannot run on this machine. */
  readonly skipped?: string | undefined;
}

export const resultsOf = (name: string): string =>
  path.join(root, "test-results", "validate", name);

const readReport = (name: string): string => readFileSync(resultsOf(`${name}.json`), "utf8");
const inBackground = (part: Part): Part => ({ ...part, inBackground: true });

function vitest(name: string, ...args: string[]): Part {
  const report = ["--reporter=json", `--outputFile.json=${resultsOf(`${name}.json`)}`];
  return {
    name,
    args: ["node_modules/vitest/vitest.mjs", "run", "--reporter=default", ...report, ...args],
    count: () => vitestCounts(readReport(name)),
    failures: /^⎯+ (Failed Suites|Failed Tests|Unhandled Errors) [^]*/gm,
  };
}

function playwright(name: string, ...args: string[]): Part {
  // Playwright empties the output folder, so each part has its own.
  const report = ["--reporter=list,json", `--output=${resultsOf(name)}`];
  return {
    name,
    args: ["node_modules/@playwright/test/cli.js", "test", ...report, ...args],
    env: { PLAYWRIGHT_JSON_OUTPUT_NAME: resultsOf(`${name}.json`) },
    count: () => playwrightCounts(readReport(name)),
    failures: /^ {2}1\) [^]*/gm,
    skipped: findChromium() ? undefined : chromiumMissing,
  };
}

/** One of our commands, without the course and the other settings that the checkout's `.env` may have. */
const reconcile = (name: string, ...args: string[]): Part => ({
  name,
  args: ["scripts/reconcile.mjs", ...args],
  env: { COURSE_DIR: "", RECONCILE_FOLDER: path.join(root, "test-results") },
});

const checkContent = (name: string, ...args: string[]): Part => ({
  ...reconcile(name, "check-content", ...args),
  count: parseCountLine,
});

const check = (name: string, ...args: string[]): Part => ({
  ...reconcile(name, "check", "--no-texts", ...args),
  count: parseCountLine,
  // An id, and its indented findings if one of them is a failure.
  failures: /^\S.*\n(?: .*\n)*? {2}✗ .*\n(?: .*\n)*/gm,
});

const checkCode = (name: string, ...args: string[]): Part => ({
  name,
  args: ["--import", "tsx", "scripts/dev-tools/check-code.ts", name, ...args],
});

const build = reconcile("build", "build");
const lint = inBackground(checkCode("lint"));
// Each further checker would repeat part of the work, and lint keeps the other cores busy.
const types = checkCode("types", "--checkers", "1");

function format(): Part {
  const cache = ["--cache", "--cache-strategy=content", "--cache-location=build/prettier.cache"];
  const leftOut = listAuthorsFolders(sourceFiles(root)).map((folder) => `!${folder}**`);
  const prettier = ["--min-semi-space-size=64", "node_modules/prettier/bin/prettier.cjs"];
  return {
    name: "format",
    args: [...prettier, "--check", "--log-level=warn", ".", ...leftOut, ...cache],
  };
}

function conformance(): Part[] {
  const args = ["--import", "tsx", "tests/conformance/run.ts"];
  return expectsData(root) ? [{ name: "conformance", args, count: parseCountLine }] : [];
}

function listEveryTenthMission(): string[] {
  return sourceFiles(root, ["content"])
    .flatMap((file) => /\/missions\/([^/]+)\/mission\.yaml$/.exec(file)?.[1] ?? [])
    .filter((_, index) => index % 10 === 0);
}

function listQuickParts(isBasic: boolean): Part[] {
  const unlessBasic = (...parts: Part[]): Part[] => (isBasic ? [] : parts);
  const course = [
    checkContent("content", "--replay=none"),
    ...conformance(),
    check("missions", "--quick", ...listEveryTenthMission()),
  ];
  const unit = vitest("unit", "--project=quick*");

  return [
    reconcile("assets", "build", "--assets"),
    ...unlessBasic(lint, types),
    ...course.map(inBackground),
    isBasic ? { ...unit, env: { ONLY_SQLITE: "1" } } : unit,
    ...unlessBasic(build),
    // The build has run each mutant for the hints, and this check uses those results.
    inBackground(check("labs", "--quick", "--labs")),
    ...unlessBasic(playwright("journey", "e2e/story.spec")),
  ];
}

/** Vitest and Playwright divide their own tests. The other parts go to the shards in turn. */
function listSlowParts(projects: readonly string[], { index, count }: Shard): Part[] {
  const inShard = (...parts: Part[]): Part[] => parts.filter((_, at) => at % count === index - 1);
  const shard = `--shard=${index}/${count}`;
  const replays = { ...checkContent("replays"), includes: "content" };
  const labs = { ...check("all-labs", "--labs"), includes: "labs" };
  const missions = { ...check("all-missions", "--missions"), includes: "missions" };

  return [
    ...inShard(replays, format()).map(inBackground),
    vitest("all-unit", ...projects, shard),
    // The missions take longer than the labs, and the last shard has the longest journeys.
    ...inShard(missions, labs),
    playwright("all-journeys", shard),
  ];
}

function listShardParts(shard: Shard): Part[] {
  const slow = listSlowParts(["--project=slow*"], shard);
  const included = new Set(slow.map(({ includes }) => includes));
  return [...listQuickParts(false).filter(({ name }) => !included.has(name)), ...slow];
}

/** The parts of a run, in the order in which they start. */
export function listParts({ basic = false, all, shard }: Options): Part[] {
  if (shard) return listShardParts(shard);
  if (!all) return listQuickParts(basic);

  // The slow parts include the other quick ones.
  const others = [types, ...conformance()].map(inBackground);
  return [build, lint, ...others, ...listSlowParts([], { index: 1, count: 1 })];
}
