/**
 * `npm test [-- --ci | --all] [<part>…]`: runs a tier of the tests (CONTRIBUTING.md), or some of its parts.
 * Ends with the line `N passed, N failed`, the sum of all runners, and exits 1 when anything failed.
 */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { root } from "../root.mjs";
import { findChromium } from "./chromium";
import { cleanCommit, fullRunRecord, readChanges, recordFullRun } from "./validate/changes";
import { describeScope } from "./validate/scope";
import { partsOf, resultsFolder, type Part } from "./validate/parts";
import { planOf } from "./validate/plan";
import { runCommand } from "./validate/run-part";
import { findSubjects } from "./validate/subjects";
import { summarize, type Result } from "./validate/summary";
import { tiers } from "./validate/tiers";

const started = performance.now();
const args = process.argv.slice(2);
const named = args.filter((arg) => !tiers.some((tier) => arg === `--${tier}`));
// A named part runs whole, unless a tier is named too.
const tier =
  tiers.findLast((one) => args.includes(`--${one}`)) ?? (named.length > 0 ? "all" : "quick");
const commit = cleanCommit(root);
const changes = readChanges(root);
const plan = planOf(tier, findSubjects(root), changes);
const parts = choose(partsOf(plan));

rmSync(resultsFolder, { recursive: true, force: true });
mkdirSync(resultsFolder, { recursive: true });
const chromium = parts.some((part) => part.needsChromium) ? findChromium() : "";

/** The output of finished background parts, which is shown between the others. */
const unshown: string[] = [];
const running = [];
for (const part of parts) {
  const result = run(part);
  running.push(result);
  if (part.inBackground) continue;
  await result;
  process.stdout.write(unshown.splice(0).join(""));
}
const results = await Promise.all(running);
process.stdout.write(unshown.join(""));

const { lines, failed, isComplete } = summarize(results, {
  title: named.length > 0 ? `Some parts of the ${tier} tier` : `The ${tier} tier`,
  seconds: (performance.now() - started) / 1000,
  scope: named.length > 0 ? [] : describeScope(plan, changes),
  failOnSkip: Boolean(process.env.FAIL_ON_SKIP),
});
console.log(heading("summary").trimEnd());
if (tier === "all" && named.length === 0 && isComplete && commit && commit === cleanCommit(root)) {
  recordFullRun(root, commit);
  console.log(`${fullRunRecord} now names this commit. Commit that file.`);
}
console.log(lines.join("\n"));
process.exitCode = failed === 0 ? 0 : 1;

function choose(all: readonly Part[]): readonly Part[] {
  const names = all.map(({ name }) => name);
  const unknown = named.filter((name) => !names.includes(name));
  if (unknown.length === 0)
    return all.filter(({ name }) => named.length === 0 || named.includes(name));
  console.error(
    `There is no part "${unknown.join('", "')}". Parts: ${names.join(", ")}. Tiers: --quick, --ci, --all.`,
  );
  process.exit(2);
}

function heading(name: string): string {
  return `\n── ${name} ${"─".repeat(70 - name.length)}\n`;
}

async function run(part: Part): Promise<Result> {
  const { name, inBackground = false, optional } = part;
  if (!inBackground) process.stdout.write(heading(name));
  const { exitCode, output, ...times } = await runCommand(part.command, {
    cwd: root,
    env: { ...process.env, CHROMIUM_PATH: chromium, ...part.env },
    inBackground,
  });
  if (inBackground) unshown.push(`${heading(name)}${output}`);
  const log = path.join(resultsFolder, `${name}.log`);
  writeFileSync(log, output);
  const counts = part.count(exitCode, output);
  return { name, optional, counts, log: path.relative(root, log), ...times };
}
