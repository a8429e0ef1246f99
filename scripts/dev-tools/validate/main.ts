/**
 * `npm test [-- --changed | --ci | --all] [<slice or part>…]`, as CONTRIBUTING.md describes it. It ends with
 * `N passed, N failed`, the sum of all runners, and exits with 1 if anything failed.
 */
import { mkdirSync, rmSync } from "node:fs";
import path from "node:path";
import { stopSignal } from "../../launcher/children.mjs";
import { root } from "../../launcher/root.mjs";
import { describeSelections, selectChecks, type Selection } from "./change-rules";
import { findChanges } from "./changed-files";
import { findChecks, type Checks } from "./checks";
import { type Flags, readOptions, UsageError, type Options } from "./options";
import { partsOf } from "./parts";
import { currentTurn, planOf, type Plan } from "./plan";
import { runPart } from "./run-part";
import type { Slice } from "./slices";
import { describeResult, summarize, type Result } from "./summary";
import { withChromium } from "./with-chromium";

const resultsFolder = path.join(root, "test-results", "validate");

export default async function main(names: readonly string[], flags: Flags): Promise<void> {
  const { options, plan } = readArguments(names, flags);
  const signal = options.timeLimit
    ? AbortSignal.timeout(options.timeLimit * 1000)
    : new AbortController().signal;

  rmSync(resultsFolder, { recursive: true, force: true });
  mkdirSync(resultsFolder, { recursive: true });
  console.log(`Running: ${plan.slices.map(({ name }) => name).join(", ")}`);
  if (options.isBasic) {
    console.log(
      "npm run validate adds types, lint, the longer unit tests, the build and a browser.",
    );
  }
  console.log(`Each part's output goes to a log in ${path.relative(root, resultsFolder)}.\n`);

  const results: Result[] = [];
  for (const slice of plan.slices) {
    results.push(...(await runSlice(slice, signal)));
    if (isStopped(signal)) break;
  }
  if (stopSignal()) process.exit(130);

  const { lines, failed } = summarize(results, {
    seconds: process.uptime(),
    left: plan.left,
    wasStopped: signal.aborted,
    hasBudget: options.scope === "--ci",
  });
  console.log(`\n${lines.join("\n")}`);
  process.exitCode = failed === 0 ? 0 : 1;
}

const isStopped = (signal: AbortSignal): boolean => signal.aborted || stopSignal() !== undefined;

function readArguments(names: readonly string[], flags: Flags): { options: Options; plan: Plan } {
  try {
    const options = readOptions(names, flags);
    const checks = findChecks(root);
    const selections = flags.changed === undefined ? [] : announceChanges(flags.changed, checks);
    return { options, plan: planOf(options, checks, currentTurn(root), selections) };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    console.error(error.message);
    process.exit(2);
  }
}

/** Selects the checks for `--changed`, and prints them with their reasons. */
function announceChanges(commit: string | true, checks: Checks): Selection[] {
  const changes = findChanges(root, commit === true ? undefined : commit);
  const selections = selectChecks(changes.files, checks);
  console.log(`${describeSelections(changes, selections)}\n`);
  return selections;
}

async function runSlice({ name, checks }: Slice, signal: AbortSignal): Promise<Result[]> {
  const resultsOf = (kind: string) => path.join(resultsFolder, `${name}.${kind}`);
  const parts = withChromium(partsOf(checks, resultsOf));
  const running: Promise<Result>[] = [];
  for (const part of parts) {
    if (isStopped(signal)) break;
    const result = runPart(part, {
      name: `${name}: ${part.kind.replace(/-quick$/, "")}`,
      log: `${resultsOf(part.kind)}.log`,
      env: process.env,
      signal,
      failOnSkip: Boolean(process.env.FAIL_ON_SKIP),
    }).then(print);
    running.push(result);
    if (!part.inBackground) await result;
  }
  return Promise.all(running);
}

/** After Ctrl+C, the failures of the interrupted parts mean nothing. */
function print(result: Result): Result {
  if (!stopSignal()) console.log(describeResult(result));
  return result;
}
