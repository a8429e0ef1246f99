import path from "node:path";
import { Worker } from "node:worker_threads";
import { errorAt, type ContentIssue } from "@/lib/content/issues/issue";
import { explainWrongAnswer } from "@/lib/content/check/prediction-result";
import { bundleModule } from "@/lib/content/files/load-module";
import { lineOf } from "@/lib/content/mdx/elements";
import {
  predictionsFile,
  type Prediction,
  type PredictionClaim,
} from "@/lib/content/document/predictions";
import { digest } from "@/lib/files";
import { proveOnce, reuseCheck, type SavedChecks } from "../saved-checks";
import { matchesExactly } from "./output";

/** Only a function that never returns takes this long, in ms. */
const longestRun = 120_000;

export type FunctionClaim = Pick<Prediction, "id" | "line" | "run" | "result"> & PredictionClaim;

/** Proves the predictions that name a function in their lesson's predictions.ts. */
export class FunctionProofs {
  readonly #checks: SavedChecks;
  /** By source file. A bundle has all the code that its functions run, so its digest shows any change. */
  readonly #bundles = new Map<string, Promise<{ code: string; version: string }>>();
  readonly #outputs = new Map<string, Promise<string>>();

  constructor(checks: SavedChecks) {
    this.#checks = checks;
  }

  /** @param file the text that has the prediction */
  async prove(file: string, prediction: FunctionClaim): Promise<ContentIssue[]> {
    const { id, line, run = "", result, kind, answer, pick, values } = prediction;
    if (!result) return [];
    const source = path.posix.join(path.posix.dirname(file), predictionsFile);
    const claim = { kind, answer, pick, values };
    const key = digest(source, JSON.stringify([run, claim, result.value]));

    const compare = (output: string): ContentIssue[] => {
      const issues: ContentIssue[] = [];
      if (!matchesExactly(result.value, output)) {
        const message = `${run}() returns something else. Correct the function or this block:\n${output}`;
        issues.push(errorAt("output-differs", file, lineOf(result), message));
      }
      const problem = explainWrongAnswer(claim, output);
      if (problem)
        issues.push(errorAt("prediction-unproven", file, line, `<Predict> "${id}": ${problem}`));
      return issues;
    };

    try {
      const { code, version } = await getOrCreate(this.#bundles, source, () =>
        this.#bundle(source),
      );
      const call = () =>
        getOrCreate(this.#outputs, `${source}#${run}`, () => callInWorker(code, run));
      const proof = { kind: "_predictions", key, runsOn: version };
      return await proveOnce(this.#checks, proof, () => call().then(compare));
    } catch (error) {
      const message = `<Predict> "${id}": could not run ${run}() of ${source}: ${(error as Error).message}`;
      return [errorAt("prediction-unproven", file, line, message)];
    }
  }

  #bundle(source: string): Promise<{ code: string; version: string }> {
    return reuseCheck(this.#checks, `bundle ${source}`, async (files) => {
      const { code } = await bundleModule(this.#checks.root, source, files);
      return { code, version: digest(code), issues: [] };
    });
  }
}

function getOrCreate<T>(known: Map<string, T>, key: string, make: () => T): T {
  if (!known.has(key)) known.set(key, make());
  return known.get(key)!;
}

const workerSource = `
const { parentPort, workerData: { code, name } } = require("node:worker_threads");
const loaded = { exports: {} };
new Function("module", "exports", "require", code)(loaded, loaded.exports, require);
if (typeof loaded.exports[name] !== "function") throw new Error("the file exports no such function");
Promise.resolve(loaded.exports[name]()).then((value) => parentPort.postMessage(value));
`;

/** Each call gets a thread of its own, so that it sees no state of an earlier one and can be stopped. */
async function callInWorker(code: string, name: string): Promise<string> {
  const worker = new Worker(workerSource, { eval: true, execArgv: [], workerData: { code, name } });
  let timer: NodeJS.Timeout | undefined;
  try {
    const value = await new Promise<unknown>((resolve, reject) => {
      worker.on("message", resolve).on("error", reject);
      worker.on("exit", () => reject(new Error("it waits for a promise that never settles")));
      const tooLong = new Error(`it did not return within ${longestRun / 1000} seconds`);
      timer = setTimeout(reject, longestRun, tooLong);
    });
    const lines = [value].flat();
    if (lines.some((line) => typeof line !== "string" && typeof line !== "number"))
      throw new Error("it must return a string, a number or an array of lines");
    return lines.join("\n");
  } finally {
    clearTimeout(timer);
    await worker.terminate();
  }
}
