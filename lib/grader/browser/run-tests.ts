import type { RunOptions } from "../../contract/debugging";
import type { Stop } from "../../contract/report";
import { ReportBuilder, type ReportOptions } from "../build-report";
import { isEarlyEvent, type StartOptions } from "../harness/protocol";
import { place } from "../place";
import { EarlyCollector } from "./early-result";
import type { CallOptions, CallOutcome } from "./frame-host";
import type { RunEnd } from "./frame/runner.worker";
import { tries, withRetries } from "./retries";

/** Runs the compiled modules in a new worker. */
export type CallRunner = (
  start: Pick<StartOptions, "first">,
  options: Required<Pick<CallOptions, "signal" | "onProgress">>,
) => Promise<CallOutcome>;

export interface TestsRan {
  /** The builder has already received the run's events. */
  readonly builder: ReportBuilder;
  /** Why the sandbox ended the run, if it did. */
  readonly stop: Stop | undefined;
}

type RunDescription = Omit<ReportOptions, "hidden">;

/** The limit on a run's output, in characters, as on the server. */
const maxOutput = 8_000_000;

/**
 * Runs the tests, one stage first if that is asked for. Where a run is stopped can depend on the
 * order of its tests, so such a run is repeated in the usual order.
 */
export async function runTests(
  call: CallRunner,
  description: RunDescription,
  { signal, first }: Pick<RunOptions, "first"> & { readonly signal: AbortSignal },
): Promise<TestsRan> {
  if (!first) return execute(call, description, { signal, attempts: tries });
  const early = new EarlyCollector(first, description);
  const result = await execute((_, options) => call({ first: first.stage }, options), description, {
    signal,
    attempts: 1,
    early,
  });
  if (result.isBroken) return execute(call, description, { signal, attempts: tries - 1 });
  // Loop iterations add up over a run, so the limit may be reached on another line.
  if (result.stop?.code === "too-slow")
    return execute(call, description, { signal, attempts: tries });
  // A test hung ahead of its turn, so the results of the tests before it are still missing.
  if (result.stop?.code === "timeout" && result.builder.running === undefined)
    return execute(call, description, { signal, attempts: tries, hanging: early.awaited });
  // The builder does not know of a test that runs ahead of its turn.
  if (result.stop?.code === "cancelled" && early.awaited !== undefined)
    return { ...result, stop: { ...result.stop, test: early.awaited } };
  return result;
}

interface Execution {
  readonly signal: AbortSignal;
  readonly attempts: number;
  readonly early?: EarlyCollector;
  /** A test that has timed out already. The run ends when it starts, instead of waiting again. */
  readonly hanging?: string | undefined;
}

async function execute(
  call: CallRunner,
  description: RunDescription,
  { signal, attempts, early, hanging }: Execution,
): Promise<TestsRan & { readonly isBroken: boolean }> {
  const hangingTestStarted = new AbortController();
  let builder = new ReportBuilder({ ...description, hidden: false });
  let hasTooMuchOutput = false;
  const outcome = await withRetries(() => {
    builder = new ReportBuilder({ ...description, hidden: false });
    let output = 0;
    const onProgress = (progress: unknown, at: number): void => {
      const json = String(progress);
      // The builder treats an early event that nobody expects as tampering.
      if (isEarlyEvent(json) && json.length <= maxOutput && early?.add(json)) return;
      output += json.length;
      hasTooMuchOutput ||= output > maxOutput;
      if (hasTooMuchOutput || hangingTestStarted.signal.aborted) return;
      builder.add(json, at);
      if (hanging !== undefined && builder.running === hanging) hangingTestStarted.abort();
    };
    return call({}, { signal: AbortSignal.any([signal, hangingTestStarted.signal]), onProgress });
  }, attempts);
  const stop = hasTooMuchOutput
    ? { code: "too-much-output" as const }
    : stopOf(hangingTestStarted.signal.aborted ? { type: "late" } : outcome, description);
  return { builder, stop, isBroken: outcome.type === "broken" };
}

function stopOf(outcome: CallOutcome, { manifest, files }: RunDescription): Stop | undefined {
  if (outcome.type === "late") return { code: "timeout" };
  if (outcome.type === "busy" || outcome.type === "cancelled") return { code: outcome.type };
  if (outcome.type === "broken")
    return { code: outcome.begun ? "out-of-memory" : "infrastructure", message: outcome.message };
  const { stop } = outcome.result as RunEnd;
  if (!stop) return undefined;
  // A stopped loop is reported at the first character of its line, like every position in a report.
  const { at, ...rest } = stop;
  return { ...rest, ...place({ lab: manifest, files }, at) };
}
