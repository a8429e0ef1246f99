/** The program of the thread that thread.ts starts. It is bundled to build/grader/engine.mjs. */
import { readFile } from "node:fs/promises";
import { parentPort } from "node:worker_threads";
import { LRUCache } from "lru-cache";
import type { Engine } from "./engine";
import { loadQuickJs } from "./quickjs";
import { deepStackBytes } from "./stack-size";
import type { Pumps, ThreadReply, ThreadRequest } from "./thread";

/**
 * Memory images take about 2 MB each, and making one costs as much as a grade. There is room for
 * every lab of the built-in course, since a class may work on all of them at once.
 */
const engines = new LRUCache<string, Engine>({ max: 48 });

/** Each message wakes the web process, so events after the first are batched for this many ms. */
const batchMs = 250;

const wasm = await readFile(new URL("quickjs.wasm", import.meta.url));
const load = await loadQuickJs(wasm, deepStackBytes);

async function findEngine({ key, bundle }: ThreadRequest): Promise<Engine> {
  const known = engines.get(key);
  if (known) return known;
  const engine = await load("text" in bundle ? bundle.text : await readFile(bundle.file, "utf8"));
  engines.set(key, engine);
  return engine;
}

async function handleRequest(request: ThreadRequest): Promise<void> {
  let pumps: Pumps = [];
  let lastFlushMs = -Infinity;
  const flush = (end?: Pick<ThreadReply, "result" | "error">): void => {
    parentPort?.postMessage({ id: request.id, pumps, ...end } satisfies ThreadReply);
    pumps = [];
  };
  try {
    const engine = await findEngine(request);
    const result = await engine.drive(...request.run, (json, ms) => {
      pumps.push([json, ms]);
      if (ms - lastFlushMs < batchMs) return;
      lastFlushMs = ms;
      flush();
    });
    flush({ result });
  } catch (error) {
    // The engine's own errors hold handles, which cannot be sent.
    flush({ error: new Error(String(error)) });
  }
}

parentPort?.on("message", (request: ThreadRequest) => void handleRequest(request));
