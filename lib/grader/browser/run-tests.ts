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
  /** Has received the run's events. */
  readonly builder: ReportBuilder;
  /** Why the sandbox ended the run, if it did. */
  readonly stop: Stop | undefined;
}

type About = Omit<ReportOptions, "hidden">;

/** The limit on a run's output, in characters, as on the server. */
const maxOutput = 8_000_000;

/**
 * Runs the tests, one stage first if that is asked for. Where a run is stopped can depend on the
 * order of its tests, so such a run is repeated in the usual order.
 */
export async function runTests(
  call: CallRunner,
  about: About,
  { signal, first }: Pick<RunOptions, "first"> & { readonly signal: AbortSignal },
): Promise<TestsRan> {
  if (!first) return execute(call, about, { signal, attempts: tries });
  const early = new EarlyCollector(first, about);
  const ran = await execute((_, options) => call({ first: first.stage }, options), about, {
    signal,
    attempts: 1,
    early,
  });
  if (ran.isBroken) return execute(call, about, { signal, attempts: tries - 1 });
  // Loop iterations add up over a run, so the limit may be reached on another line.
  if (ran.stop?.code === "too-slow") return execute(call, about, { signal, attempts: tries });
  // A test hung ahead of its turn, so the results of the tests before it are still missing.
  if (ran.stop?.code === "timeout" && ran.builder.running === undefined)
    return execute(call, about, { signal, attempts: tries, hanging: early.awaited });
  // The builder does not know of a test that runs ahead of its turn.
  if (ran.stop?.code === "cancelled" && early.awaited !== undefined)
    return { ...ran, stop: { ...ran.stop, test: early.awaited } };
  return ran;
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
  about: About,
  { signal, attempts, early, hanging }: Execution,
): Promise<TestsRan & { readonly isBroken: boolean }> {
  const reached = new AbortController();
  let builder = new ReportBuilder({ ...about, hidden: false });
  let flooded = false;
  const outcome = await withRetries(() => {
    builder = new ReportBuilder({ ...about, hidden: false });
    let output = 0;
    const onProgress = (progress: unknown, at: number): void => {
      const json = String(progress);
      // The builder treats an early event that nobody expects as tampering.
      if (isEarlyEvent(json) && json.length <= maxOutput && early?.add(json)) return;
      output += json.length;
      flooded ||= output > maxOutput;
      if (flooded || reached.signal.aborted) return;
      builder.add(json, at);
      if (hanging !== undefined && builder.running === hanging) reached.abort();
    };
    return call({}, { signal: AbortSignal.any([signal, reached.signal]), onProgress });
  }, attempts);
  const stop = flooded
    ? { code: "too-much-output" as const }
    : stopOf(reached.signal.aborted ? { type: "late" } : outcome, about);
  return { builder, stop, isBroken: outcome.type === "broken" };
}

function stopOf(outcome: CallOutcome, { manifest, files }: About): Stop | undefined {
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
