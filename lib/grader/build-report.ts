import type { GuestEvent } from "./harness/protocol";
import type { LanguageHint } from "../contract/language-hint";
import type { LabManifest } from "../contract/lab";
import { runsOpenProblem, testOf } from "../contract/open-problem";
import type { Report, SourceFiles, Stop, TestReport, Verdict } from "../contract/report";
import { isLimitStop } from "../contract/report-stops";
import { explainStop, explainTest } from "./language-hints/explain";
import { explainMissingMember } from "./missing-members";
import { place, placeEventLines, placeFailure, type Sources } from "./place";
import { readEvents } from "./read-events";

/**
 * After a run has sent this many characters, its traces are left out of the report. Student code
 * controls their size, and reports are stored.
 */
const maxTraceCharacters = 2_000_000;

/** The part of a manifest that a report needs. Pages get only this part. */
export type ReportedLab = Pick<
  LabManifest,
  "id" | "version" | "files" | "starter" | "tests" | "openProblem"
>;

export interface ReportOptions {
  readonly manifest: ReportedLab;
  readonly seed: number;
  /** The graded files. Positions in the report are checked against them. */
  readonly files: SourceFiles;
  /** Whether the bundle that ran includes the hidden tests. */
  readonly hidden: boolean;
  /** Whether a hidden test that fails keeps its details. */
  readonly revealHidden?: boolean;
  /** The ids of the tests to run. Default: all. A run of only some tests never passes. */
  readonly only?: readonly string[];
  readonly engine: string;
}

interface RunEnd {
  readonly stop?: Stop | undefined;
  readonly compileStop?: Stop | undefined;
  readonly fuel: number;
  readonly realMs: number;
  readonly habits?: readonly LanguageHint[];
}

/**
 * Builds a report from a sandbox's events. This is the only place that decides a pass: every test
 * in the manifest passed, exactly once and in order, the harness finished exactly once, and nothing
 * stopped the run.
 *
 * The events are untrusted. Unknown tests, repeated events and malformed events end the run as
 * "tampered".
 */
export class ReportBuilder {
  readonly #options: ReportOptions;
  /** The tests that the report lists: the graded ones, or the open problem's alone. */
  readonly #listedTests: LabManifest["tests"];
  readonly #expectedTests: LabManifest["tests"];
  readonly #tests: TestReport[] = [];
  readonly #sources: Sources;
  #started: { test: string; at: number } | undefined;
  #done: Extract<GuestEvent, { type: "done" }> | undefined;
  #stop: Stop | undefined;
  #receivedCharacters = 0;

  constructor(options: ReportOptions) {
    this.#options = options;
    const { only, hidden, manifest, files } = options;
    this.#sources = { lab: manifest, files };
    const { openProblem } = manifest;
    this.#listedTests =
      openProblem && runsOpenProblem(manifest, only) ? [testOf(openProblem)] : manifest.tests;
    this.#expectedTests = this.#listedTests.filter(
      (test) => (hidden || !test.hidden) && (!only || only.includes(test.id)),
    );
  }

  /** The test that is running, in case the run sends no further events. */
  get running(): string | undefined {
    return this.#started?.test;
  }

  /**
   * @param json the result of a pump
   * @param at wall time since the run began, in ms
   */
  add(json: string, at: number): void {
    this.#receivedCharacters += json.length;
    const events = readEvents(json);
    if (!events) return this.#markTampered();
    for (const event of events) this.#handleEvent(event, at);
  }

  /**
   * @param end.stop why the sandbox ended the run, if it did
   * @param end.compileStop the error of a file that was left out of the run
   * @param end.habits the language hints that the compiler found, to show beside failures
   */
  finish(end: RunEnd): Report {
    const { habits = [] } = end;
    const { manifest, seed, engine } = this.#options;
    const ended = this.#findEnd(end.stop);
    const runStop = ended && this.#withTest(explainStop(ended, habits));
    const voidsRun = runStop?.code === "tampered" || this.#verdict(runStop) === "error";
    const stop = end.compileStop && !voidsRun ? explainStop(end.compileStop, habits) : runStop;
    const tests = this.#listedTests.map((test): TestReport => {
      const { id, group, hidden } = test;
      return (
        this.#tests.find((report) => report.id === id) ?? {
          id,
          group,
          hidden,
          status: "not-run",
          virtualMs: 0,
          realMs: 0,
          logs: [],
        }
      );
    });
    return {
      version: 1,
      lab: manifest.id,
      labVersion: manifest.version,
      seed,
      verdict: this.#verdict(stop),
      ...(stop && { stop }),
      ...(runStop && isLimitStop(runStop) && { stops: [runStop] }),
      tests: tests.map((test) => explainTest(test, habits, manifest)),
      traceHash: stop ? "" : (this.#done?.traceHash ?? ""),
      virtualMs:
        this.#done?.virtualMs ?? this.#tests.reduce((sum, test) => sum + test.virtualMs, 0),
      realMs: end.realMs,
      fuel: end.fuel,
      engine,
    };
  }

  /** Why the run ended early, if it did. Reaching a limit afterward does not hide tampering. */
  #findEnd(sandboxStop: Stop | undefined): Stop | undefined {
    if (this.#stop?.code === "tampered" && isLimitStop(sandboxStop)) return this.#stop;
    if (sandboxStop) return this.#checkPosition(sandboxStop);
    if (this.#stop) return this.#stop;
    const isComplete = this.#done && this.#tests.length === this.#expectedTests.length;
    return isComplete ? undefined : { code: "tampered" };
  }

  #verdict(stop: Stop | undefined): Verdict {
    if (stop)
      return ["infrastructure", "busy", "cancelled"].includes(stop.code) ? "error" : "failed";
    const ranAllTests = this.#options.only === undefined && this.#tests.length > 0;
    return ranAllTests && this.#tests.every((test) => test.status === "passed")
      ? "passed"
      : "failed";
  }

  /**
   * Adds the running test to a stop, and drops the details if that test is hidden. Compile errors
   * belong to no test.
   */
  #withTest(stop: Stop): Stop {
    if (!this.#started || stop.code === "compile-error") return stop;
    const { test } = this.#started;
    const hidden = this.#expectedTests.some(({ id, hidden: isHidden }) => id === test && isHidden);
    return hidden && !this.#options.revealHidden ? { code: stop.code, test } : { ...stop, test };
  }

  /** The engine reports where memory ran out. Student code can influence that, so it is checked. */
  #checkPosition(stop: Stop): Stop {
    if (stop.code !== "out-of-memory") return stop;
    const { at, ...rest } = stop;
    return { ...rest, ...place(this.#sources, at) };
  }

  #markTampered(): void {
    this.#stop = { code: "tampered" };
  }

  #handleEvent(event: GuestEvent, at: number): void {
    if (this.#done || this.#stop?.code === "tampered") return this.#markTampered();
    const next = this.#expectedTests[this.#tests.length];
    if (event.type === "started") {
      if (this.#started || event.test !== next?.id) return this.#markTampered();
      this.#started = { test: event.test, at };
    } else if (event.type === "finished") {
      if (!next || this.#started?.test !== next.id || event.report.id !== next.id)
        return this.#markTampered();
      if (event.report.score && next.id !== this.#options.manifest.openProblem?.id)
        return this.#markTampered();
      this.#tests.push(this.#sanitizeReport(event.report, next, at - this.#started.at));
      this.#started = undefined;
    } else if (event.type === "stopped") {
      const { at: where, ...rest } = event.stop;
      this.#stop = { ...rest, ...place(this.#sources, where) };
    } else {
      this.#done = event;
    }
  }

  /** A test's report, with the fields that the manifest knows taken from the manifest. */
  #sanitizeReport(
    { trace, traceFocus, story, traceLines, ...untraced }: Omit<TestReport, "realMs">,
    { id, group, hidden }: LabManifest["tests"][number],
    realMs: number,
  ): TestReport {
    const report =
      trace && this.#receivedCharacters <= maxTraceCharacters
        ? {
            ...untraced,
            trace,
            ...(traceFocus === undefined ? {} : { traceFocus }),
            ...(story && { story }),
            ...(traceLines && { traceLines: placeEventLines(this.#sources, traceLines) }),
          }
        : untraced;
    const { status } = report;
    const isRevealed = this.#options.revealHidden && status === "failed";
    if (hidden && !isRevealed) {
      return {
        id,
        group,
        hidden,
        status,
        virtualMs: 0,
        realMs: 0,
        logs: [],
        ...(status === "failed" ? { failure: { code: "hidden" } } : {}),
      };
    }
    const { failure } = report;
    if (!failure) return { ...report, id, group, hidden, realMs };
    const explained = explainMissingMember(this.#sources, failure);
    return {
      ...report,
      id,
      group,
      hidden,
      realMs,
      failure: placeFailure(this.#sources, explained),
    };
  }
}

/** The report of a run that never started. */
export function stoppedReport(
  options: Omit<ReportOptions, "hidden">,
  stop: Stop,
  realMs = 0,
): Report {
  return new ReportBuilder({ ...options, hidden: true }).finish({ stop, fuel: 0, realMs });
}
