import type { Inspect } from "./inspection";
import type { KnownMistake } from "./known-mistakes";
import type { Report, SourceFiles, TestReport } from "./report";
import type { BundlePosition, TestSources } from "./test-sources";

/** How to run a lab's visible tests in the browser. */
export interface RunOptions {
  readonly seed?: number;
  readonly signal?: AbortSignal;
  /** The ids of the tests to run. Default: all. A run of only some tests never passes. */
  readonly only?: readonly string[];
  /** Pause before the first test if the developer tools are open, so that breakpoints can be set. */
  readonly debug?: boolean;
  /**
   * A stage whose tests run first. The run's report is the same as without it. `onResult` is called
   * at most once, before the run ends.
   */
  readonly first?: { readonly stage: string; onResult(result: EarlyResult): void };
  /** The runner calls this when the run starts or stops waiting for the network. */
  readonly onDownload?: ((isDownloading: boolean) => void) | undefined;
}

/** The results of one stage while the other tests still run. They never finish a stage. */
export interface EarlyResult {
  readonly stage: string;
  /** The run's input. */
  readonly files: SourceFiles;
  readonly seed: number;
  readonly tests: readonly TestReport[];
}

export interface PreviewOptions {
  readonly scenario: string;
  /** The ids of the stages that run the student's code. The others run the reference solution. */
  readonly own: ReadonlySet<string>;
  readonly signal: AbortSignal;
}

export interface RetraceOptions {
  /** The seed of the run in which the test failed. */
  readonly seed: number;
  readonly signal: AbortSignal;
}

/** Runs some tests, and looks into them. A call rejects if its data cannot be fetched. */
export interface TestTools {
  /** Never rejects: the report's stop says what went wrong. */
  run(files: SourceFiles, options: RunOptions): Promise<Report>;
  /** Repeats a failed test to find its call stack in the lab's bundle. Empty if that is unknown. */
  locate(files: SourceFiles, test: string, seed: number): Promise<BundlePosition[]>;
  /** Repeats a visible test for its trace, and for the student's lines that caused the events. */
  retrace(files: SourceFiles, test: string, options: RetraceOptions): Promise<TestReport>;
  readonly inspect: Inspect;
  testSources(): Promise<TestSources>;
}

/** The services behind the workspace's debugging tools, for the visible tests. */
export interface DebuggingServices extends TestTools {
  knownMistakes(): Promise<KnownMistake[]>;
  preview(files: SourceFiles, options: PreviewOptions): Promise<Report>;
  /** Removes the preview's sandbox until it is needed again. */
  readonly closePreview: () => void;
}

/** Whether a run of these files may pause by itself. A comment that looks like the statement counts too. */
export function hasDebuggerStatement(files: SourceFiles): boolean {
  return Object.values(files).some((text) => /\bdebugger[ \t]*(?:[;}]|\/[/*]|$)/m.test(text));
}
