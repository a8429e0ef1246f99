/**
 * Runs a bundle of our own code on V8, with texts as its only input. It must never run a student's
 * code. SECURITY.md explains why it is safe for recordings.
 */
import { constants, createContext, Script } from "node:vm";
import type { SourceFiles } from "../../contract/report";
import type { Factory } from "../harness/loader";
import { endsRun, type GuestApi, type StartOptions } from "../harness/protocol";
import { outputLimit } from "./drive";

/** The value of a bundle from scripts/build-tools/cluster/counted-bundle.ts. */
type CountedBundle = (steps: number) => { readonly api: GuestApi; stepsLeft(): number };

/**
 * The function calls and loop iterations for one unit of fuel. QuickJS allows about twice as many.
 * It also charges for the work inside built-ins, which is free here, so a run that is too costly for
 * QuickJS can still finish on V8.
 */
const stepsPerUnit = 1_000;

/** Its value makes a module that exports a text. The text is an argument, and never code. */
const prelude = new Script(`
  "use strict";
  // Only a student's code needs stack traces.
  Error.stackTraceLimit = 0;
  (text) => (exports) => { exports.text = text; }`);

/** A realm runs its pending promise jobs after each script. */
const runJobs = new Script("");

export interface V8Run {
  /** The results of the harness's pumps. */
  readonly events: readonly string[];
  readonly fuel: number;
}

/**
 * Runs a counted bundle in a fresh realm. Runs share its compiled code and nothing else. The caller
 * must limit the process's memory and processor time, and ignore the realm's unhandled rejections.
 * @returns undefined if the run exceeded its steps or its output, or ended the harness
 */
export function runOnV8(
  bundle: Script,
  texts: SourceFiles,
  fuel: number,
  start: StartOptions,
): V8Run | undefined {
  // This global object is an ordinary one. It has no link to the host, and its lookups are fast.
  const realm = createContext(constants.DONT_CONTEXTIFY, {
    codeGeneration: { strings: false, wasm: false },
    microtaskMode: "afterEvaluate",
  });
  const textModule = prelude.runInContext(realm) as (text: string) => Factory;
  const load = bundle.runInContext(realm) as CountedBundle;
  const events: string[] = [];
  try {
    const { api, stepsLeft } = load(fuel * stepsPerUnit);
    for (const [name, text] of Object.entries(texts)) api.define(name, textModule(text), "{}");
    api.start(JSON.stringify(start));
    for (let json = "", output = 0; !endsRun(json);) {
      runJobs.runInContext(realm);
      json = api.pump();
      output += json.length;
      if (output > outputLimit || stepsLeft() < 0) return undefined;
      if (json !== "" && json !== "[]") events.push(json);
    }
    return { events, fuel: fuel - Math.floor(stepsLeft() / stepsPerUnit) };
  } catch {
    return undefined;
  }
}
