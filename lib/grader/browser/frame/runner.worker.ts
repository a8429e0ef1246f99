/** Runs a lab's tests on a student's modules, once. The frame starts a new worker for each run. */
import type { CompiledModule } from "../../compile";
import {
  endsRun,
  isEarlyEvent,
  type GuestApi,
  type Origin,
  type StartOptions,
} from "../../harness/protocol";
import { explainNewerSyntax } from "../../../contract/language/newer-features";
import type { Stop } from "../../../contract/report";
import { trackProxies } from "../../probes/proxies";
import { type Change, Recorder, type RecorderOptions } from "../../probes/recorder";
import { Rejections } from "../../rejections";
import { bundleName, linesAboveBundle } from "../bundle-stack";
import type { FromWorker, ToWorker } from "../protocol";
import { firstPause } from "./first-pause";

/** The input of a run. */
export interface RunCall {
  readonly modules: readonly CompiledModule[];
  readonly start: StartOptions;
  /** Whether to pause for the developer tools before the tests start. */
  readonly pause?: boolean;
  /** It is set if the modules have probes. With `isLive`, each `Change` is sent as progress. */
  readonly record?: RecorderOptions & { readonly isLive: boolean };
}

/** The result of a run. The tests' events were sent earlier, as progress. */
export interface RunEnd {
  /** Why the run ended early, unless the harness reported that itself. */
  readonly stop?: Stop;
  /** JSON of an inspection's `Recording`. */
  readonly recording?: string | undefined;
}

// Capture these now: the lab's bundle removes them from the realm before student code runs.
const post = self.postMessage.bind(self) as (message: FromWorker) => void;
const evaluate = self.eval;
const load = (self as unknown as { importScripts(url: string): void }).importScripts.bind(self);
const { createObjectURL, revokeObjectURL } = URL;
const Script = Blob;
let loadedValue: unknown;
Object.defineProperty(self, "__loaded", {
  set: (factory: unknown) => {
    loadedValue = factory;
  },
});
const { port1, port2 } = new MessageChannel();
const nextTask = port1.postMessage.bind(port1, null);
const stopListeners = Event.prototype.stopImmediatePropagation;

const sampleStack = String(evaluate("new Error().stack\n//# sourceURL=student/probe.ts"));
/**
 * Whether stack traces name evaluated code by its `sourceURL`. WebKit's do not, so errors thrown
 * there have no position.
 */
const honorsSourceUrl = /[ (@]student\/probe\.ts:1:\d/.test(sampleStack);
const isV8 = /^\s+at /m.test(sampleStack);

trackProxies();

let api: GuestApi;
let recorder: Recorder | undefined;
let isRunOver = true;
/** How many tasks to skip, including this one, so that the browser can report rejections. */
let tasksToSkip = 0;
const rejections = new Rejections<Promise<unknown>, unknown>();
/** Whether the harness is waiting for the unhandled rejections. */
let wantsRejections = false;

// The microtask queue is empty whenever the browser starts a callback: between tasks, and between
// two listeners of one event. A task costs about 40 µs and a run has thousands of pumps, so each
// task calls many listeners.
const pumpsPerTask = 128;
for (let i = 0; i <= pumpsPerTask; i++) {
  port2.addEventListener("message", (event) => {
    if (i < pumpsPerTask && !isRunOver && tasksToSkip === 0) return pump();
    // Even a listener that does nothing costs a call.
    stopListeners.call(event);
    if (tasksToSkip > 0) tasksToSkip--;
    if (!isRunOver) nextTask();
  });
}
port2.start();

// Browsers report rejections in separate tasks, queued at the end of the current task.
self.addEventListener("unhandledrejection", (event) => {
  event.preventDefault();
  rejections.add(event.promise, event.reason);
});
self.addEventListener("rejectionhandled", ({ promise }) => {
  rejections.handled(promise);
});

self.addEventListener("message", ({ data }: MessageEvent<ToWorker>) => {
  try {
    if (data.type === "setup") {
      api = evaluateBundle(data.setup as string);
      post({ type: "ready" });
    } else run(data.data as RunCall);
  } catch (error) {
    post({ type: "fault", message: String(error) });
  }
});

/**
 * The magic comment makes V8 compile all functions while the worker is idle, instead of lazily
 * during the run. `eval` ignores that comment.
 */
function evaluateBundle(bundle: string): GuestApi {
  const named = `${bundle}//# sourceURL=${bundleName}`;
  if (!isV8) return evaluate("\n".repeat(linesAboveBundle) + named) as GuestApi;
  loadScript("\n".repeat(linesAboveBundle - 1) + named, "//# allFunctionsCalledOnLoad\n");
  return loadedValue as GuestApi;
}

/**
 * Evaluates an expression as a separate script and stores its value in `loadedValue`.
 * @returns the script's URL
 */
function loadScript(expression: string, head = ""): string {
  const address = createObjectURL(
    new Script([head, "__loaded=", expression], { type: "text/javascript" }),
  );
  load(address);
  revokeObjectURL(address);
  return address;
}

function sendChange(change: Change): void {
  post({ type: "progress", progress: change, urgent: false });
}

function run({ modules, start, pause, record }: RunCall): void {
  recorder = record && new Recorder(record, record.isLive ? sendChange : undefined);
  for (const { id, path, code, imports, asyncBounds } of modules) {
    let address: string | undefined;
    try {
      // Loading a script from a URL costs a round trip to the browser's main process.
      if (honorsSourceUrl) loadedValue = evaluate(code);
      else address = loadScript(code);
    } catch (error) {
      return end({
        code: "compile-error",
        message: String(error),
        explanation: explainNewerSyntax(path),
      });
    }
    // A file that does not compile is null.
    const factory =
      typeof loadedValue === "function"
        ? (loadedValue as CountedModule)((line) => endLoop(path, line), recorder)
        : loadedValue;
    api.define(
      id,
      factory,
      JSON.stringify(imports),
      address && JSON.stringify({ address, asyncBounds } satisfies Origin),
    );
  }
  if (pause) evaluate(firstPause);
  // This evaluates the modules, which may loop.
  isRunOver = false;
  api.start(JSON.stringify(start), recorder);
  nextTask();
}

/** The compiler's output for a module when it counts loop iterations. */
type CountedModule = (loop: (line: number) => void, probe: Recorder | undefined) => unknown;

/**
 * Ends the run because its loops exceeded what the server would allow. Later events are ignored.
 */
function endLoop(file: string, line: number): never {
  if (!isRunOver) end({ code: "too-slow", at: { file, line, column: 1 } });
  throw new Error("The loop was stopped.");
}

function end(stop?: Stop): void {
  isRunOver = true;
  const recording = recorder && JSON.stringify(recorder.finish());
  post({ type: "result", result: { ...(stop && { stop }), recording } satisfies RunEnd });
}

function pump(): void {
  if (wantsRejections) for (const reason of rejections.take()) api.rejected(reason);
  const events = api.pump();
  wantsRejections = events === "[]";
  if (events === "") return;
  // The browser may queue this task's rejections behind the next task.
  tasksToSkip = wantsRejections ? 2 : 1;
  if (wantsRejections) return;
  post({ type: "progress", progress: events, urgent: isEarlyEvent(events) });
  if (endsRun(events)) end();
}
