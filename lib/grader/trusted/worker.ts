/**
 * Runs one lab's bundle on V8, for one program after another. Bundled to build/grader/trusted.mjs;
 * see grader.ts.
 */
import process from "node:process";
import { setImmediate } from "node:timers/promises";
import { runInThisContext } from "node:vm";
import { parentPort, workerData } from "node:worker_threads";
import type { CompiledModule } from "../compile";
import { endsRun, type GuestApi, type StartOptions } from "../harness/protocol";
import { Rejections } from "../rejections";

export interface TrustedRun {
  readonly modules: readonly CompiledModule[];
  readonly start: StartOptions;
  /** Whether the modules were compiled to count loop iterations. */
  readonly counted?: boolean;
}

/** A module's factory or, if it counts loop iterations, a function that returns the factory. */
type Evaluated = (stopLoop: () => void) => unknown;

const tooSlow = JSON.stringify([{ type: "stopped", stop: { code: "too-slow" } }]);
const rejections = new Rejections<Promise<unknown>, unknown>();
process.on("unhandledRejection", (reason, promise) => rejections.add(promise, reason));
process.on("rejectionHandled", (promise) => rejections.handled(promise));
parentPort?.on("message", (order: TrustedRun) => {
  run(order).then(
    (events) => parentPort?.postMessage(events),
    () => process.exit(1),
  );
});
// Only verdicts matter here, and stack traces can cost a quarter of a run with many errors.
Error.stackTraceLimit = 0;
const api = runInThisContext(workerData as string, { filename: "harness.js" }) as GuestApi;

async function run({ modules, start, counted }: TrustedRun): Promise<string[]> {
  const events: string[] = [];
  // The program may catch the error, so the event is what counts.
  const stopLoop = () => {
    if (events.at(-1) !== tooSlow) events.push(tooSlow);
    throw new Error("The loop was stopped.");
  };
  api.reset();
  for (const { id, path, code, imports } of modules) {
    const module = runInThisContext(code, { filename: `student/${path}` }) as Evaluated;
    api.define(id, counted ? module(stopLoop) : module, JSON.stringify(imports));
  }
  api.start(JSON.stringify(start));
  for (let json = ""; !endsRun(json);) {
    await setImmediate();
    if (json === "[]") for (const reason of rejections.take()) api.rejected(reason);
    json = api.pump();
    if (json !== "" && json !== "[]") events.push(json);
  }
  return events;
}
