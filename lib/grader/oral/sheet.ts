/** The questions of an oral check about one submission, with answers from real runs. */
import { randomFrom, stream } from "@/lib/sim/random/streams";
import type { Inspection, InspectOptions } from "../../contract/inspection";
import type { LabManifest } from "../../contract/lab";
import { openProblemFiles } from "../../contract/open-problem";
import type { SourceFiles } from "../../contract/report";
import { type CallQuestion, callQuestion } from "./call-question";
import { type ChangeQuestion, changeQuestions } from "./change-questions";
import type { QuestionMaterial, RunTests } from "./examination";
import type { Outline, OutlineRequest } from "./outline";
import { type TraceQuestion, traceQuestion } from "./trace-question";

export type Question = ChangeQuestion | TraceQuestion | CallQuestion;

export interface SheetRequest {
  readonly lab: Pick<LabManifest, "files" | "tests" | "openProblem">;
  readonly starters: OutlineRequest["starters"];
  readonly files: SourceFiles;
  /** The ids of the stages that the submission passed. */
  readonly stages: readonly string[];
  /** The files of those stages, which the questions are about. By default, all files are. */
  readonly paths?: readonly string[] | undefined;
  /** The submission's id and the number of the draw decide all random choices. */
  readonly id: string;
  readonly draw: number;
}

/** The only ways in which the student's code is parsed or run. */
export interface SheetSandbox {
  outline(request: OutlineRequest): Promise<Outline>;
  readonly run: RunTests;
  inspect(files: SourceFiles, options: Pick<InspectOptions, "only" | "watch">): Promise<Inspection>;
}

/**
 * Returns up to four questions, and none if the code passes no test of the lab's present version.
 * @throws Error if the sandbox fails. Skipping that run would silently change the questions.
 */
export async function drawSheet(request: SheetRequest, sandbox: SheetSandbox): Promise<Question[]> {
  const { lab, files, starters, stages, paths, id, draw } = request;
  const run: RunTests = async (...input) => {
    const report = await sandbox.run(...input);
    if (report.verdict === "error") throw new Error(`The sandbox failed: ${report.stop?.code}.`);
    return report;
  };
  const visible = lab.tests.filter(({ hidden, group }) => !hidden && stages.includes(group));
  const { tests } = await run(files, { only: visible.map((test) => test.id) });
  const passed = tests.filter(({ status }) => status === "passed");
  if (passed.length === 0) return [];

  const ungraded = openProblemFiles(lab);
  const ownFiles = lab.files
    .filter(({ path, readonly }) => !readonly && !ungraded.includes(path))
    .map(({ path }) => path)
    .filter((path) => paths?.includes(path) ?? true);
  const outline = await sandbox.outline({
    files: Object.fromEntries(ownFiles.map((path) => [path, files[path] ?? ""])),
    starters,
  });
  const only = passed.map((test) => test.id);
  const createMaterial = (purpose: string): QuestionMaterial => ({
    files,
    ownFiles,
    outline,
    passed,
    random: randomFrom(() => stream(draw, id, purpose)),
    run: (changed, choices) => run(changed, { only, ...choices }),
    watch: (watch) => sandbox.inspect(files, { only, watch }),
  });
  const changes = await changeQuestions(createMaterial("change"), 2);
  const trace = await traceQuestion(createMaterial("trace"));
  const call = await callQuestion(createMaterial("call"), changes);
  return [changes[0], trace, call, changes[1]].filter((question) => question !== undefined);
}
