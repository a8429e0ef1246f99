import { watch } from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { isGoalDue } from "@/lib/contract/goal";
import { hasAttempted, withOpenProblem } from "@/lib/contract/open-problem";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { gradeLab } from "@/lib/grader/server/grade-lab";
import { createGraderPool } from "@/lib/grader/server/pool";
import { ensureLabsBuilt, root } from "../built-labs";
import { fetchClassNotes, sayClassNotes } from "./class-notes";
import { describeIgnoredEdits } from "./given-files";
import { readGoals } from "./goals";
import { fetchHiddenTests } from "./hidden-tests";
import { codeIn, requireLab, testsOf } from "./lab-folder";
import { message, Refusal } from "./messages";
import { updateScripts } from "./npm-scripts";
import { selectTests } from "./selection";
import type { Terminal } from "./terminal";
import { describeTestLines } from "./test-copies";

export interface TestOptions {
  readonly seed: number;
  readonly watch: boolean;
  /** A test's id, or a stage's id or number. Default: all tests. */
  readonly only?: string | undefined;
  /** Run the hidden tests too, if the site allows it. */
  readonly hidden?: boolean | undefined;
  /** Run outside the sandbox, for a debugger on this port. */
  readonly inspectPort?: number | undefined;
}

/** `reconcile test`. It records nothing. */
export async function test(
  terminal: Terminal,
  folder: string,
  options: TestOptions,
): Promise<void> {
  const testsRoot = options.hidden ? await fetchHiddenTests(folder, requireLab(folder)) : folder;
  const lab = requireLab(testsRoot);
  const only =
    options.only === undefined ? undefined : selectTests(lab, options.only, terminal.lang);
  const start = { seed: options.seed, ...(only && { only }) };

  const command = updateScripts(folder);
  let notes = fetchClassNotes(lab.id);

  /** @param findStack runs a failed test again for its stack trace */
  const show = async (
    report: Report,
    files: SourceFiles,
    findStack?: (test: string) => Promise<string | undefined>,
  ) => {
    const ignored = describeIgnoredEdits(folder, lab);
    if (ignored) terminal.say(ignored);
    const locate = async (test: string) =>
      describeTestLines(testsRoot, lab, test, await findStack?.(test));
    if (only) {
      await terminal.partialReport(report, lab, only, locate);
      const failed = report.tests.find(({ status }) => status === "failed")?.id;
      return sayClassNotes(terminal, notes, report, failed);
    }

    const goals = readGoals(folder, lab);
    const { failed, verdict } = await terminal.report(report, lab, files, goals, { locate });
    await sayClassNotes(terminal, notes, report, failed);
    const name = options.hidden ? `${failed} --hidden` : failed;
    if (failed) terminal.say(message("runOnly", { command, test: name ?? "" }));
    if (verdict.isWholeLab || (isGoalDue(verdict.goal) && verdict.result === "verified"))
      terminal.say(message("readyToSubmit"));
  };

  if (options.inspectPort !== undefined) {
    if (options.watch) throw new Refusal(message("inspectAndWatch"));
    // It loads the compiler, which the other commands do not need in this process.
    const { inspect } = await import("./inspect");
    const files = codeIn(folder, lab);
    const debugged = { lab, folder, files, start };
    return show(await inspect(terminal, options.inspectPort, debugged, testsRoot), files);
  }

  await ensureLabsBuilt();
  const pool = createGraderPool({
    size: 1,
    buildDir: path.join(root, "build"),
    labsDir: testsOf(testsRoot),
  });

  const run = async (signal?: AbortSignal) => {
    const files = codeIn(folder, lab);
    const request = { lab: lab.id, files, ...start };
    let report = await gradeLab(pool, lab, request);
    if (!only && hasAttempted(lab, files))
      report = await withOpenProblem(lab, report, (ids) => pool.grade({ ...request, only: ids }));
    if (signal?.aborted) return;
    if (options.watch) console.clear();
    await show(report, files, async (test) => {
      const { tests } = await pool.grade({ ...request, only: [test], verbose: true });
      return tests.find(({ id }) => id === test)?.failure?.stack;
    });
    if (!options.watch) return;
    terminal.say(message("watching"));
    notes = fetchClassNotes(lab.id);
  };

  if (!options.watch) return run().finally(() => pool.close());

  let latest = new AbortController();

  const changed = () => {
    latest.abort();
    const { signal } = (latest = new AbortController());
    // Editors save in several steps, and the file may be missing in between.
    sleep(100, signal, { signal })
      .then(run)
      .catch((error: unknown) => signal.aborted || terminal.problem(error));
  };

  for (const each of new Set(lab.files.map((file) => path.dirname(path.join(folder, file.path)))))
    watch(each, (_event, file) => /\.m?[jt]s$/.test(file ?? "") && changed());
  changed();
}
