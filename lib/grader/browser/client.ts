import { ReportBuilder, stoppedReport, type ReportedLab } from "../build-report";
import type { CompiledFor, CompileResult } from "../compile";
import type { LabManifest } from "../../contract/lab";
import { place } from "../place";
import type { Report, SourceFiles, Stop } from "../../contract/report";
import { FrameHost, type CallOptions, type CallOutcome, type FrameOptions } from "./frame-host";
import type { RunCall, RunEnd } from "./frame/runner.worker";

export interface BrowserGraderOptions {
  /** What of the lab's manifest a run here needs. */
  readonly lab: ReportedLab &
    Omit<CompiledFor, "rounds"> & { readonly fuel: Pick<LabManifest["fuel"], "limit"> };
  /** Address of the lab's visible bundle. */
  readonly bundleUrl: string;
  /** Addresses of the sandbox's page and of its workers' scripts: see `sandboxUrls`. */
  readonly sandbox: { readonly frame: string; readonly compiler: string; readonly runner: string };
  /** What the tests may take of the processor, in pieces of known work (frame/pace.ts); 80 unless told otherwise. */
  readonly pieces?: number;
  /** How long the sandbox's page may take to answer once it has loaded, in ms; 15,000 unless told otherwise. */
  readonly patienceMs?: number;
  /** How long a run may take in all while the page is awake, however busy the computer is, in ms; three minutes unless told otherwise. */
  readonly longestMs?: number;
}

export interface BrowserGrader {
  /**
   * Grades the files by the visible tests. Never rejects and always ends: what was aborted, or superseded by a later run, has
   * the stop code "cancelled"; what could not be run here, "infrastructure", or "busy" where the computer had no time for it.
   */
  run(
    files: SourceFiles,
    options?: { readonly seed?: number; readonly signal?: AbortSignal },
  ): Promise<Report>;
  /** What keeps files from being compiled, by file; none where nothing is wrong, or nothing could be found out. Never rejects. */
  check(files: SourceFiles): Promise<readonly Stop[]>;
  /** Starts what a run needs, so that the first is as quick as the later ones. */
  warm(): void;
  /** Ends everything. Runs under way are cancelled. */
  dispose(): void;
}

/** The seed of a run that names none; the server's is the same. */
export const usualSeed = 1;

/**
 * Pieces of known work, and characters of output (the server's too). A reference takes some 10 pieces; what has taken 80 without a loop
 * of its own is a built-in or a chain of promises without end. The compiler always ends within seconds, so its limit only ends what hangs.
 */
const limits = {
  testPieces: 80,
  compilePieces: 600,
  patienceMs: 15_000,
  longestMs: 180_000,
  output: 8_000_000,
};

/** How often a frame that fails is replaced before the fault is told. */
const tries = 3;

/** Rounds of a loop, or calls, that one unit of the server's fuel stands for. */
const roundsOfFuel = 10_000;

const engine = "browser";

/** A grader for one lab in this page. Student code runs in a worker of an opaque-origin iframe without a network. */
export function createBrowserGrader(options: BrowserGraderOptions): BrowserGrader {
  const { lab, sandbox } = options;
  const {
    pieces = limits.testPieces,
    patienceMs = limits.patienceMs,
    longestMs = limits.longestMs,
  } = options;
  const disposal = new AbortController();
  const texts = new Map<string, Promise<string>>();
  let running: AbortController | undefined;
  /** What `check` compiled last. A run of these very files goes straight to the runner. */
  let checked: { readonly files: SourceFiles; readonly compiled: CallOutcome } | undefined;

  const text = (url: string): Promise<string> => {
    let found = texts.get(url);
    if (!found) {
      found = fetchText(url, disposal.signal);
      texts.set(url, found);
      // What could not be fetched may be there next time.
      found.catch(() => texts.delete(url));
    }
    return found;
  };

  const compiler = new Sandbox(async () => ({
    url: sandbox.frame,
    source: await text(sandbox.compiler),
    fresh: false,
    patienceMs,
    // Whoever makes more rounds than this runs out of fuel on the server, too.
    setup: {
      files: lab.files,
      starter: lab.starter,
      api: lab.api,
      rounds: lab.fuel.limit * roundsOfFuel,
    } satisfies CompiledFor,
  }));
  const runner = new Sandbox(async () => {
    const [source, setup] = await Promise.all([text(sandbox.runner), text(options.bundleUrl)]);
    return { url: sandbox.frame, source, setup, fresh: true, patienceMs };
  });

  async function attempt(files: SourceFiles, seed: number, signal: AbortSignal): Promise<Report> {
    const begun = performance.now();
    const passed = (): number => performance.now() - begun;
    const about = { manifest: lab, seed, files, engine };

    const compiled =
      checked?.files === files
        ? checked.compiled
        : await persistently(() =>
            compiler.call(files, { pieces: limits.compilePieces, longestMs, signal }),
          );
    if (compiled.type !== "result") return stoppedReport(about, compilerStop(compiled), passed());
    const result = compiled.result as CompileResult;
    if (result.modules.length === 0)
      return stoppedReport(about, result.ok ? { code: "infrastructure" } : result.stop, passed());

    let builder = new ReportBuilder({ ...about, hidden: false });
    let flooded = false;
    const ran = await persistently(() => {
      builder = new ReportBuilder({ ...about, hidden: false });
      let output = 0;
      const onProgress = (json: unknown, at: number): void => {
        output += String(json).length;
        flooded ||= output > limits.output;
        if (!flooded) builder.add(String(json), at);
      };
      return runner.call({ modules: result.modules, start: { seed } } satisfies RunCall, {
        pieces,
        longestMs,
        signal,
        onProgress,
      });
    });
    const stop = !result.ok
      ? result.stop
      : flooded
        ? { code: "too-much-output" as const }
        : ran.type === "result"
          ? endOf(ran.result as RunEnd, files)
          : runnerStop(ran);
    return builder.finish({ fuel: 0, realMs: passed(), ...(stop && { stop }) });
  }

  /** A loop that was stopped is shown at its line, as every place in a report: by the line's first character. */
  function endOf({ stop }: RunEnd, files: SourceFiles): Stop | undefined {
    if (!stop) return undefined;
    const { at, ...rest } = stop;
    return { ...rest, ...place({ lab, files }, at) };
  }

  return {
    async run(files, { seed = usualSeed, signal } = {}) {
      running?.abort();
      const mine = new AbortController();
      running = mine;
      const any = AbortSignal.any([mine.signal, disposal.signal, ...(signal ? [signal] : [])]);
      const failed = (stop: Stop): Report =>
        stoppedReport({ manifest: lab, seed, files, engine }, stop);
      try {
        return any.aborted ? failed({ code: "cancelled" }) : await attempt(files, seed, any);
      } catch (error) {
        return failed({
          code: any.aborted ? "cancelled" : "infrastructure",
          message: String(error),
        });
      } finally {
        if (running === mine) running = undefined;
        if (!disposal.signal.aborted) for (const part of [compiler, runner]) part.warm();
      }
    },
    async check(files) {
      const compiled = await compiler
        .call(files, { pieces: limits.compilePieces, longestMs, signal: disposal.signal })
        .catch(() => undefined);
      if (compiled?.type !== "result") return [];
      checked = { files, compiled };
      const result = compiled.result as CompileResult;
      return result.ok ? [] : result.problems;
    },
    warm() {
      if (!disposal.signal.aborted) for (const part of [compiler, runner]) part.warm();
    },
    dispose() {
      disposal.abort();
      for (const part of [compiler, runner]) part.close();
    },
  };
}

/** One kind of frame: made when needed, made anew when it is gone. */
export class Sandbox {
  readonly #options: () => Promise<FrameOptions>;
  #frame: Promise<FrameHost> | undefined;
  /** What `#frame` has resolved to. */
  #host: FrameHost | undefined;
  #closed = false;

  constructor(options: () => Promise<FrameOptions>) {
    this.#options = options;
  }

  /** @throws Error when the frame's scripts cannot be fetched */
  async call(data: unknown, options: CallOptions): Promise<CallOutcome> {
    // At once if the frame is there: after an `await`, the page would first render that a run has begun.
    return (this.#host ?? (await this.#open())).call(data, options);
  }

  warm(): void {
    // A failure is told to the run that needs the frame.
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

/** Once more in a new frame when one fails: it may have been the network's fault, or the computer's. Ends with what the last one did. */
async function persistently(call: () => Promise<CallOutcome>): Promise<CallOutcome> {
  for (let left = tries - 1; ; left--) {
    const outcome = await call().catch((error: unknown): CallOutcome => ({
      type: "broken",
      message: String(error),
      begun: false,
    }));
    // What fells its process does it again.
    if (outcome.type !== "broken" || left === 0) return outcome;
  }
}

type NoResult = Exclude<CallOutcome, { type: "result" }>;

/** A compiler that hangs or dies is our fault, whatever it was given. */
function compilerStop(outcome: NoResult): Stop {
  if (outcome.type === "busy" || outcome.type === "cancelled") return { code: outcome.type };
  const message = outcome.type === "late" ? "The compiler did not finish." : outcome.message;
  return { code: "infrastructure", message };
}

function runnerStop(outcome: NoResult): Stop {
  if (outcome.type === "late") return { code: "timeout" };
  if (outcome.type === "busy" || outcome.type === "cancelled") return { code: outcome.type };
  return { code: outcome.begun ? "out-of-memory" : "infrastructure", message: outcome.message };
}

export async function fetchText(url: string, signal: AbortSignal): Promise<string> {
  const response = await fetch(url, { signal, credentials: "omit" });
  if (!response.ok) throw new Error(`${url} answered ${response.status}.`);
  return response.text();
}
