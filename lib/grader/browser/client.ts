import { fetchText, fetchWithTypeScript, loadEachOnce } from "@/lib/browser/download";
import { stoppedReport, type ReportedLab } from "../build-report";
import type { CompiledFor, CompiledModule, CompileResult } from "../compile";
import {
  hasDebuggerStatement,
  type RetraceOptions,
  type RunOptions,
} from "../../contract/debugging";
import type { LanguageHint } from "../../contract/language-hint";
import type { Inspect } from "../../contract/inspection";
import type { LabManifest } from "../../contract/lab";
import { filesToRun } from "../../contract/open-problem";
import type {
  CompilerFindings,
  Report,
  SourceFiles,
  Stop,
  TestReport,
} from "../../contract/report";
import { hasScratch } from "../../contract/scratch-test";
import type { BundlePosition } from "../../contract/test-sources";
import { mapGivenLines } from "../given-lines";
import { explainTest } from "../language-hints/explain";
import type { StartOptions } from "../harness/protocol";
import { type StageRun, withRemainingStages } from "../remaining-stages";
import { sourceMapComment } from "../source-map";
import type { SandboxUrls } from "./assets.server";
import { bundlePositions } from "./bundle-stack";
import { FrameHost, type CallOptions, type CallOutcome, type FrameOptions } from "./frame-host";
import type { CompileCall } from "./frame/compiler.worker";
import type { RunCall } from "./frame/runner.worker";
import { createInspector } from "./inspector";
import { withRetries } from "./retries";
import { type CallRunner, runTests } from "./run-tests";

export interface BrowserGraderOptions {
  /** The part of the lab's manifest that a run in the browser needs. */
  readonly lab: ReportedLab &
    Omit<CompiledFor, "rounds"> & { readonly fuel: Pick<LabManifest["fuel"], "limit"> };
  /** The URL of the lab's visible bundle. */
  readonly bundleUrl: string;
  /** Loads another bundle in place of that one. */
  readonly loadBundle?: () => Promise<string>;
  /** Modules that run in place of the student's modules with the same ids. */
  readonly substitutes?: readonly CompiledModule[];
  /** The URLs of the sandbox page and of its workers' scripts. See `sandboxUrls`. */
  readonly sandbox: SandboxUrls;
  /** The tests' processor budget, in pieces of known work (frame/pace.ts). Default: 80. */
  readonly pieces?: number;
  /** How long the sandbox page may take to respond after it has loaded, in ms. Default: 15,000. */
  readonly patienceMs?: number;
  /**
   * The overall timeout of a run, in ms, counted while the page is awake. Default: three minutes.
   */
  readonly longestMs?: number;
  /** Keep the limits for code with a `debugger` statement too, because nobody is debugging it. */
  readonly unattended?: boolean;
}

export interface BrowserRunOptions extends RunOptions, Pick<StartOptions, "linesOf"> {
  /** Report stack traces, and the traces of tests that pass. */
  readonly verbose?: boolean;
  /** Replaces the grader's own `substitutes`. */
  readonly substitutes?: readonly CompiledModule[];
}

export interface BrowserGrader {
  /**
   * Grades the files with the visible tests. Always resolves. The stop code is "cancelled" if the
   * run was aborted or replaced by a later one, "infrastructure" if the sandbox failed, and "busy"
   * if the computer was too busy to finish it.
   */
  run(files: SourceFiles, options?: BrowserRunOptions): Promise<Report>;
  /**
   * Repeats a failed test to find where it fails in the lab's bundle, innermost call first. The
   * list is empty if that is unknown. It does not cancel a run in progress. Never rejects.
   */
  locate(files: SourceFiles, test: string, seed: number): Promise<BundlePosition[]>;
  /**
   * Repeats a visible test for its trace, with `traceLines`. It has a sandbox of its own, so it
   * neither waits for a run nor holds one up. Rejects if the test did not run to its end.
   */
  retrace(files: SourceFiles, test: string, options: RetraceOptions): Promise<TestReport>;
  /** Repeats visible tests with probes. It has a sandbox of its own too. */
  readonly inspect: Inspect;
  /** Returns the compile errors and the language hints, or undefined if the compiler failed. Never rejects. */
  check(files: SourceFiles): Promise<CompilerFindings | undefined>;
  /** Starts the sandboxes ahead of time, so that the first run is as fast as later ones. */
  warm(): void;
  /** Removes the sandboxes and cancels any run in progress. */
  dispose(): void;
}

/** The default seed. The server uses the same one. */
export const defaultSeed = 1;

/**
 * Limits on work, in pieces of known work. A reference solution takes about 10 pieces. A run that
 * takes 80 without an endless loop is stuck in a built-in or a promise chain. The compiler's limit
 * only catches a hang.
 */
export const limits = {
  testPieces: 80,
  compilePieces: 600,
  patienceMs: 15_000,
  longestMs: 180_000,
};

/** The number of loop iterations or calls that equal one unit of fuel on the server. */
const iterationsPerFuel = 10_000;

/** Probes slow a tight loop down, so an inspection may take this many times the work of a run. */
const probeAllowance = 3;

const engine = "browser";

/**
 * Creates a grader for one lab in this page. Student code runs in a worker, inside an iframe with
 * an opaque origin and no network access.
 */
export function createBrowserGrader(options: BrowserGraderOptions): BrowserGrader {
  const { lab, sandbox } = options;
  const {
    pieces = limits.testPieces,
    patienceMs = limits.patienceMs,
    longestMs = limits.longestMs,
  } = options;
  const disposal = new AbortController();
  const fetchCached = loadEachOnce((url) => fetchText(url, disposal.signal));
  let running: AbortController | undefined;
  /** The files that `check` compiled last. A run of the same files skips the compiler. */
  let checked: { readonly files: SourceFiles; readonly compiled: CallOutcome } | undefined;

  const compiler = new Sandbox(async () => ({
    url: sandbox.frame,
    source: await fetchCompiler(sandbox),
    fresh: false,
    patienceMs,
    // Code that loops more often than this would also run out of fuel on the server.
    setup: {
      files: lab.files,
      starter: lab.starter,
      api: lab.api,
      rounds: lab.fuel.limit * iterationsPerFuel,
    } satisfies CompiledFor,
  }));

  const runnerOptions = async (): Promise<FrameOptions> => {
    const [source, setup] = await Promise.all([
      fetchCached(sandbox.runner),
      options.loadBundle?.() ?? fetchCached(options.bundleUrl),
    ]);
    return { url: sandbox.frame, source, setup, fresh: true, patienceMs };
  };

  const runner = new Sandbox(runnerOptions);
  const inspectionSandbox = new Sandbox(runnerOptions);
  const callCompiler = (
    call: CompileCall,
    signal: AbortSignal,
    onDownload?: CallOptions["onDownload"],
  ): Promise<CallOutcome> =>
    compiler.call(call, { pieces: limits.compilePieces, longestMs, signal, onDownload });

  const inspect = createInspector(lab, {
    compile(files, watch, signal) {
      inspectionSandbox.warm();
      return withRetries(() => callCompiler({ files, probes: { watch } }, signal));
    },
    run: (call, callOptions) =>
      inspectionSandbox.call(
        { ...call, modules: substitute(call.modules, options.substitutes) },
        { pieces: pieces * probeAllowance, longestMs, ...callOptions },
      ),
  });

  async function compileAndRun(
    written: SourceFiles,
    run: BrowserRunOptions & RetraceOptions & Partial<StageRun>,
    runSandbox = runner,
  ): Promise<Report> {
    const {
      seed,
      signal,
      only,
      share,
      // The student wants the trace of a scratch test, even if it passes.
      verbose = hasScratch(written),
      linesOf,
      debug = false,
      substitutes = options.substitutes,
      onDownload,
    } = run;
    const files = filesToRun(lab, written, only);
    const begun = performance.now();
    const readElapsedMs = (): number => performance.now() - begun;
    const description = { manifest: lab, seed, files, engine, ...(only && { only }) };

    const compiled =
      checked?.files === files
        ? checked.compiled
        : await withRetries(() => callCompiler({ files }, signal, onDownload));
    if (compiled.type !== "result")
      return stoppedReport(description, compilerStop(compiled), readElapsedMs());
    const result = compiled.result as CompileResult;
    if (result.modules.length === 0) {
      return stoppedReport(
        description,
        result.ok ? { code: "infrastructure" } : result.stop,
        readElapsedMs(),
      );
    }

    // A paused worker looks like a stuck one, so a run that may pause has no limit on its time.
    // Loop iterations are still counted, and the student can still stop it.
    const mayPause = debug || (!options.unattended && hasDebuggerStatement(files));
    const limit = mayPause
      ? { pieces: Infinity, longestMs: Infinity }
      : { pieces: pieces * (share ?? 1), longestMs };

    const own = result.modules.map((module) => (mayPause ? withSourceMap(module, files) : module));
    const modules = substitute(own, substitutes);
    const start = {
      seed,
      ...(only && { only }),
      ...(share !== undefined && { loadsLazily: true }),
      ...(verbose && { verbose }),
      ...(linesOf && { linesOf, givenLines: mapGivenLines(lab.starter, files) }),
    };
    const call: CallRunner = (order, callOptions) =>
      runSandbox.call({ modules, start: { ...start, ...order }, pause: debug } satisfies RunCall, {
        ...limit,
        ...callOptions,
        onDownload,
      });

    // A student who debugs expects the usual order, and a compile error matters more than a stage.
    const first = result.ok && !only && !mayPause && run.first;
    const habits = result.habits.map(({ habit }) => habit);
    const ran = await runTests(call, description, {
      signal,
      ...(first && { first: addLanguageHints(first, habits, lab) }),
    });

    const compileStop = result.ok ? undefined : result.stop;
    return ran.builder.finish({
      fuel: 0,
      realMs: readElapsedMs(),
      habits,
      stop: ran.stop,
      compileStop,
    });
  }

  /** In a run of all tests, a stage that is stopped does not stop the others. */
  async function grade(
    files: SourceFiles,
    run: BrowserRunOptions & RetraceOptions,
  ): Promise<Report> {
    const report = await compileAndRun(files, run);
    if (run.only || run.debug) return report;
    return withRemainingStages(report, (stage) => compileAndRun(files, { ...run, ...stage }), {
      hidden: false,
    });
  }

  function withSourceMap(module: CompiledModule, files: SourceFiles): CompiledModule {
    const source = files[module.path] ?? lab.starter[module.path] ?? "";
    const url = `reconcile://${lab.id}/${module.path}`;
    return { ...module, code: module.code + sourceMapComment(url, source) };
  }

  return {
    async run(files, { seed = defaultSeed, signal, ...rest } = {}) {
      running?.abort();
      const thisRun = new AbortController();
      running = thisRun;
      const signals = [thisRun.signal, disposal.signal, ...(signal ? [signal] : [])];
      const failed = (stop: Stop): Report =>
        stoppedReport({ manifest: lab, seed, files, engine }, stop);
      try {
        // An old browser lacks this function. Its run then ends with a report, like any other failure.
        const runSignal = AbortSignal.any(signals);
        // A first run downloads the tests while it waits for the compiler.
        if (!runSignal.aborted) runner.warm();
        return runSignal.aborted
          ? failed({ code: "cancelled" })
          : await grade(files, { ...rest, seed, signal: runSignal });
      } catch (error) {
        return failed({
          code: signals.some(({ aborted }) => aborted) ? "cancelled" : "infrastructure",
          message: String(error),
        });
      } finally {
        if (running === thisRun) running = undefined;
        if (!disposal.signal.aborted) for (const part of [compiler, runner]) part.warm();
      }
    },
    async locate(files, test, seed) {
      const run = { seed, only: [test], verbose: true, signal: disposal.signal };
      const report = await compileAndRun(files, run).catch(() => undefined);
      return bundlePositions(report?.tests.find(({ id }) => id === test)?.failure?.stack ?? "");
    },
    async retrace(files, test, { seed, signal }) {
      const linesOf = lab.files.flatMap(({ path, readonly }) => (readonly ? [] : [path]));
      const runSignal = AbortSignal.any([signal, disposal.signal]);
      const retraceSandbox = new Sandbox(runnerOptions);
      try {
        const report = await compileAndRun(
          files,
          { seed, only: [test], linesOf, signal: runSignal },
          retraceSandbox,
        );
        const result = report.tests.find(({ id }) => id === test);
        if (result && result.status !== "not-run") return result;
        throw new Error(
          `The test ${test} did not run: ${report.stop?.code ?? "it is not visible"}.`,
        );
      } finally {
        retraceSandbox.close();
      }
    },
    inspect: (files, callOptions) => inspect(filesToRun(lab, files, callOptions.only), callOptions),
    async check(files) {
      const compiled = await callCompiler({ files }, disposal.signal).catch(() => undefined);
      if (compiled?.type !== "result") return undefined;
      checked = { files, compiled };
      const result = compiled.result as CompileResult;
      return { problems: result.ok ? [] : result.problems, habits: result.habits };
    },
    warm() {
      if (!disposal.signal.aborted) for (const part of [compiler, runner]) part.warm();
    },
    dispose() {
      disposal.abort();
      for (const part of [compiler, runner, inspectionSandbox]) part.close();
    },
  };
}

/**
 * Holds one sandbox frame. It creates the frame on demand, and again after the frame is removed.
 */
export class Sandbox {
  readonly #options: () => Promise<FrameOptions>;
  #frame: Promise<FrameHost> | undefined;
  /** The resolved value of `#frame`. */
  #host: FrameHost | undefined;
  #closed = false;

  constructor(options: () => Promise<FrameOptions>) {
    this.#options = options;
  }

  /** @throws Error when the frame's scripts cannot be fetched */
  async call(data: unknown, options: CallOptions): Promise<CallOutcome> {
    if (!this.#host?.loaded) options.onDownload?.(true);
    // Call synchronously if the frame is ready. After an `await`, the page would render first.
    return (this.#host ?? (await this.#open())).call(data, options);
  }

  warm(): void {
    // The run that needs the frame reports the failure.
    this.#open().catch(() => undefined);
  }

  close(): void {
    this.#closed = true;
    void this.#frame?.then(
      (frame) => frame.close(),
      () => undefined,
    );
  }

  #open(): Promise<FrameHost> {
    this.#frame ??= this.#options()
      .then((options) => {
        if (this.#closed) throw new Error("The grader is closed.");
        this.#host = new FrameHost({
          ...options,
          onClose: () => {
            this.#frame = undefined;
            this.#host = undefined;
          },
        });
        return this.#host;
      })
      .catch((error: unknown) => {
        this.#frame = undefined;
        throw error;
      });
    return this.#frame;
  }
}

function substitute<Module extends CompiledModule>(
  modules: readonly Module[],
  substitutes: readonly CompiledModule[] = [],
): (Module | CompiledModule)[] {
  return modules.map((module) => substitutes.find(({ id }) => id === module.id) ?? module);
}

type FirstStage = NonNullable<RunOptions["first"]>;

/** Gives a stage's early results the language hints that the report will have. */
function addLanguageHints(
  first: FirstStage,
  hints: readonly LanguageHint[],
  lab: ReportedLab,
): FirstStage {
  return {
    ...first,
    onResult: (early) =>
      first.onResult({
        ...early,
        tests: early.tests.map((test) => explainTest(test, hints, lab)),
      }),
  };
}

type NoResult = Exclude<CallOutcome, { type: "result" }>;

/** A compiler that hangs or crashes is our fault, whatever its input was. */
function compilerStop(outcome: NoResult): Stop {
  if (outcome.type === "busy" || outcome.type === "cancelled") return { code: outcome.type };
  const message = outcome.type === "late" ? "The compiler did not finish." : outcome.message;
  return { code: "infrastructure", message };
}

/** Returns the source of the compiler's worker. */
export function fetchCompiler({ typescript, compiler }: SandboxUrls): Promise<string> {
  return fetchWithTypeScript(typescript, compiler);
}
