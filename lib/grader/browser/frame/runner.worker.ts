/** Runs a lab's tests against a student's modules, once; the frame takes a new worker for each run. */
import type { CompiledModule } from "../../compile";
import { endsRun, type GuestApi, type Origin, type StartOptions } from "../../harness/protocol";
import type { Stop } from "../../../contract/report";
import { Rejections } from "../../rejections";
import type { FromWorker, ToWorker } from "../protocol";

/** What a run is given. */
export interface RunCall {
  readonly modules: readonly CompiledModule[];
  readonly start: StartOptions;
}

/** What it answers. All that the tests did was told on the way. */
export interface RunEnd {
  /** Why the run ended early, where it is not the harness that says so. */
  readonly stop?: Stop;
}

// The lab's bundle takes all of these away from the realm, before any student code is in it.
const post = self.postMessage.bind(self) as (message: FromWorker) => void;
const evaluate = self.eval;
const load = (self as unknown as { importScripts(url: string): void }).importScripts.bind(self);
const { createObjectURL, revokeObjectURL } = URL;
const Script = Blob;
let loaded: unknown;
Object.defineProperty(self, "__loaded", {
  set: (factory: unknown) => {
    loaded = factory;
  },
});
const { port1, port2 } = new MessageChannel();
const nextTask = port1.postMessage.bind(port1, null);
const stopListeners = Event.prototype.stopImmediatePropagation;

const probe = String(evaluate("new Error().stack\n//# sourceURL=student/probe.ts"));
/** Whether stack traces call evaluated code by its `sourceURL`. WebKit's give it no name, and what is thrown there no place. */
const namesEvaluated = /[ (@]student\/probe\.ts:1:\d/.test(probe);
const isV8 = /^\s+at /m.test(probe);

let api: GuestApi;
let over = true;
/** How many tasks, from the rest of this one on, are left to what the browser has to say. */
let resting = 0;
const rejections = new Rejections<Promise<unknown>, unknown>();
/** The harness waits to be told of them. */
let asked = false;

// Promises that can settle have settled when a callback of the host begins: between tasks, and between two listeners of one
// event. A task costs about 40 µs and a run has thousands of pumps, so each task calls many listeners.
const listeners = 128;
for (let i = 0; i <= listeners; i++)
  port2.addEventListener("message", (event) => {
    if (i < listeners && !over && resting === 0) return pump();
    // Even a listener that does nothing costs its call.
    stopListeners.call(event);
    if (resting > 0) resting--;
    if (!over) nextTask();
  });
port2.start();

// Told in tasks of their own, which browsers queue by the end of the task in which it happened.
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

/** With this comment V8 compiles all functions while the worker waits, and not one by one during the run. Its `eval` ignores it. */
function evaluateBundle(bundle: string): GuestApi {
  if (!isV8) return evaluate(bundle) as GuestApi;
  loadScript(bundle, "//# allFunctionsCalledOnLoad\n");
  return loaded as GuestApi;
}

/** Evaluates an expression as a script of its own, into `loaded`. @returns the script's address */
function loadScript(expression: string, head = ""): string {
  const address = createObjectURL(
    new Script([head, "__loaded=", expression], { type: "text/javascript" }),
  );
  load(address);
  revokeObjectURL(address);
  return address;
}

function run({ modules, start }: RunCall): void {
  for (const { id, path, code, imports, asyncBounds } of modules) {
    let address: string | undefined;
    try {
      // Loading a script from an address takes a trip to the browser's main process.
      if (namesEvaluated) loaded = evaluate(code);
      else address = loadScript(code);
    } catch (error) {
      // Early errors that only an engine finds, such as an invalid regular expression.
      return end({ code: "compile-error", message: String(error) });
    }
    // A file that does not compile is null.
    const factory =
      typeof loaded === "function"
        ? (loaded as CountedModule)((line) => {
            endLoop(path, line);
          })
        : loaded;
    api.define(
      id,
      factory,
      JSON.stringify(imports),
      address && JSON.stringify({ address, asyncBounds } satisfies Origin),
    );
  }
  // Modules are evaluated now, and may loop.
  over = false;
  api.start(JSON.stringify(start));
  nextTask();
}

/** What the compiler makes of a module when it counts the rounds of loops. */
type CountedModule = (loop: (line: number) => void) => unknown;

/** The loops have made more rounds than the server would let them: nothing that follows counts. */
function endLoop(file: string, line: number): never {
  if (!over) end({ code: "too-slow", at: { file, line, column: 1 } });
  throw new Error("The loop was stopped.");
}

function end(stop?: Stop): void {
  over = true;
  post({ type: "result", result: { ...(stop && { stop }) } satisfies RunEnd });
}

function pump(): void {
  if (asked) for (const reason of rejections.take()) api.rejected(reason);
  const events = api.pump();
  asked = events === "[]";
  if (events === "") return;
  // What the browser says of this task may be queued behind the next one.
  resting = asked ? 2 : 1;
  if (asked) return;
  post({ type: "progress", progress: events });
  if (endsRun(events)) end();
}
