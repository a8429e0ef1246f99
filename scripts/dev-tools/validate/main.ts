/**
 * `npm test` and `npm run validate`, as CONTRIBUTING.md describes them. The output ends with
 * `N passed, N failed`, the sum of all runners, and the exit code is 1 if anything failed.
 */
import { mkdirSync, rmSync } from "node:fs";
import path from "node:path";
import { stopSignal } from "../../launcher/children.mjs";
import { root } from "../../launcher/root.mjs";
import { listParts, type Options, resultsOf } from "./parts";
import { runPart } from "./run-part";
import { describeResult, type Result, summarize } from "./summary";

export default async function main(options: Options & { timeLimit?: number }): Promise<void> {
  // As after Ctrl+C, the runners then report the tests that have failed so far.
  if (options.timeLimit)
    setTimeout(() => process.emit("SIGINT", "SIGINT"), options.timeLimit * 1000).unref();

  const folder = resultsOf("");
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  console.log(`Each part's output goes to a log in ${path.relative(root, folder)}.\n`);

  const running: Promise<Result>[] = [];
  for (const part of listParts(options)) {
    const log = resultsOf(`${part.name}.log`);
    const result = runPart(part, { log, failOnSkip: Boolean(process.env.FAIL_ON_SKIP) });
    running.push(result);
    void result.then((ended) => console.log(describeResult(ended)));

    if (!part.inBackground) await result;
    if (stopSignal()) break;
  }

  const results = await Promise.all(running);
  const { lines, failed } = summarize(results, {
    seconds: process.uptime(),
    wasStopped: stopSignal() !== undefined,
  });
  console.log(`\n${lines.join("\n")}`);
  process.exitCode = failed === 0 ? 0 : 1;
}
