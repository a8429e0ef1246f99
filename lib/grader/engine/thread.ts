/** Runs QuickJS in a thread, because only a thread can be given a stack for deep recursion. */
import path from "node:path";
import { Worker } from "node:worker_threads";
import type { CompiledModule } from "../compile";
import type { StartOptions } from "../harness/protocol";
import type { DriveResult, EngineLimits, Sandbox } from "./engine";
import { engineName } from "./name";
import { threadStackMb } from "./stack-size";

/** The results of the harness's pumps, each with its time in ms. */
export type Pumps = [json: string, ms: number][];

export interface ThreadRequest {
  readonly id: number;
  /** Identifies the bundle's version. The thread keeps its memory image under this key. */
  readonly key: string;
  readonly bundle: { readonly file: string } | { readonly text: string };
  readonly run: readonly [readonly CompiledModule[], EngineLimits, StartOptions];
}

export interface ThreadReply {
  readonly id: number;
  readonly pumps: Pumps;
  /** The last reply to a request has one of these two. */
  readonly result?: DriveResult;
  readonly error?: unknown;
}

export class EngineThread {
  readonly #worker: Worker;
  readonly #listeners = new Map<number, (reply: ThreadReply) => void>();
  #lastId = 0;

  /**
   * If the thread dies, its error is uncaught and ends the process.
   * @param folder the built grader's folder
   */
  constructor(folder: string) {
    this.#worker = new Worker(path.join(folder, "engine.mjs"), {
      resourceLimits: { stackSizeMb: threadStackMb },
    });
    this.#worker.on("message", (reply: ThreadReply) => this.#listeners.get(reply.id)?.(reply));
    this.#worker.unref();
  }

  /** @param onPumps gets the events in batches, while the run continues */
  run(request: Omit<ThreadRequest, "id">, onPumps: (pumps: Pumps) => void): Promise<DriveResult> {
    const id = ++this.#lastId;
    this.#worker.ref();
    this.#worker.postMessage({ ...request, id });
    const ended = new Promise<DriveResult>((resolve, reject) => {
      this.#listeners.set(id, ({ pumps, result, error }) => {
        if (pumps.length > 0) onPumps(pumps);
        if (result) resolve(result);
        else if (error) reject(error);
      });
    });
    return ended.finally(() => {
      this.#listeners.delete(id);
      if (this.#listeners.size === 0) this.#worker.unref();
    });
  }

  sandboxFor(key: string, text: string): Sandbox {
    return {
      name: engineName,
      drive: (modules, limits, start, onEvents) =>
        this.run({ key, bundle: { text }, run: [modules, limits, start] }, (pumps) => {
          for (const [json, ms] of pumps) onEvents(json, ms);
        }),
    };
  }
}
