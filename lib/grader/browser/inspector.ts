import type { Inspect, InspectOptions, Observation, Watch } from "../../contract/inspection";
import type { SourceFiles } from "../../contract/report";
import type { ReportedLab } from "../build-report";
import type { ProbedResult } from "../probes/instrument";
import type { Change, Recording } from "../probes/recorder";
import type { CallOptions, CallOutcome } from "./frame-host";
import type { RunCall, RunEnd } from "./frame/runner.worker";
import { type CallRunner, runTests } from "./run-tests";

export interface InspectorSandboxes {
  compile(files: SourceFiles, watch: Watch | undefined, signal: AbortSignal): Promise<CallOutcome>;
  run(call: RunCall, options: Pick<CallOptions, "signal" | "onProgress">): Promise<CallOutcome>;
}

/**
 * Stopping a run costs its sandbox, and a new one takes longer than most tests. So a run that is no
 * longer wanted gets this many ms to finish.
 */
const graceMs = 500;

/** Runs inspections one at a time, because stopping one would stop all others in its sandbox. */
export function createInspector(lab: ReportedLab, sandboxes: InspectorSandboxes): Inspect {
  let previous: Promise<unknown> = Promise.resolve();
  return (files, options) => {
    const inspection = previous.then(() => inspect(lab, sandboxes, files, options));
    previous = inspection.catch(() => undefined);
    return inspection;
  };
}

async function inspect(
  lab: ReportedLab,
  sandboxes: InspectorSandboxes,
  files: SourceFiles,
  { seed, only, watch, signal, onProgress }: InspectOptions,
): ReturnType<Inspect> {
  signal.throwIfAborted();
  const compiled = await sandboxes.compile(files, watch, signal);
  if (compiled.type !== "result") throw new Error(`The compiler failed: ${compiled.type}.`);
  const { modules, sites } = compiled.result as ProbedResult;
  if (modules.length === 0) throw new Error("The code does not compile.");

  const input: RunCall = {
    modules,
    // With `failFast`, a test records no trace.
    start: { seed, only, failFast: only.length === 1 },
    record: { siteCount: sites.length, watch, isLive: onProgress !== undefined },
  };
  const observations: Observation[] = [];
  let recording: Recording | undefined;
  const call: CallRunner = async (_order, options) => {
    const outcome = await sandboxes.run(input, {
      signal: options.signal,
      onProgress(progress, at) {
        if (typeof progress === "string") return options.onProgress(progress, at);
        const [index, observation] = progress as Change;
        if (observation) observations[index] = observation;
        else observations.splice(index);
        onProgress?.({ sites, observations: [...observations] });
      },
    });
    const json = outcome.type === "result" && (outcome.result as RunEnd).recording;
    if (json) recording = JSON.parse(json) as Recording;
    return outcome;
  };
  const stopping = new AbortController();
  signal.addEventListener("abort", () => setTimeout(() => stopping.abort(), graceMs));
  const description = { manifest: lab, seed, files, only, engine: "browser" };
  const { builder, stop } = await runTests(call, description, { signal: stopping.signal });
  signal.throwIfAborted();
  const report = builder.finish({ fuel: 0, realMs: 0, ...(stop && { stop }) });
  if (report.verdict === "error") throw new Error(`The sandbox failed: ${report.stop?.code}.`);
  return { sites, observations, ...recording, report };
}
