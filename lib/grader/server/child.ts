import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { Script } from "node:vm";
import { LRUCache } from "lru-cache";
import { compile } from "../compile";
import { compileParts } from "../compile/parts";
import { drive } from "../engine/drive";
import type { Engine } from "../engine/engine";
import { loadQuickJs } from "../engine/quickjs";
import { runOnV8 } from "../engine/v8";
import type { LabManifest } from "../../contract/lab";
import type { ChildMessage, GradeOrder } from "./messages";
import { labSuite } from "./suite";
import { type ProcessLimits, startWatchdog } from "./watchdog";

/**
 * The process that compiles and runs hostile code. child-process.ts forks it and can kill it at any
 * time. It has no environment variables or secrets, and can read only the build folder. It is
 * bundled to build/grader/child.mjs.
 */
const here = path.dirname(fileURLToPath(import.meta.url));
const [labs = "", mode] = process.argv.slice(2);

/**
 * Memory images take about 2 MB each, and making one costs as much as a grade. There is room for
 * every lab of the built-in course, since a class may work on all of them at once.
 */
const enginesKept = 48;

function send(message: ChildMessage): void {
  process.send?.(message);
}

/**
 * In QuickJS, the time is far above the fuel limit, so only a runaway compiler can reach it.
 * On V8, the limits stop what takes no steps, such as a regular expression that backtracks.
 */
function processLimits({ v8, suite }: GradeOrder): ProcessLimits {
  // One unit of fuel takes V8 less than a millisecond, and QuickJS about 1.5 on a slow core.
  return v8
    ? { processorMs: suite.fuel, memoryBytes: 512 * 2 ** 20 }
    : { processorMs: Math.max(300_000, 3 * suite.fuel) };
}

function engines(
  load: (bundle: string) => Promise<Engine>,
): (order: GradeOrder) => Promise<Engine> {
  const known = new LRUCache<string, Promise<Engine>>({ max: enginesKept });
  return ({ suite }) => {
    const folder = suite.input.kind === "lab" ? path.join(labs, suite.id) : here;
    const file = path.join(folder, suite.bundle);
    const key = `${file}@${suite.version}`;
    const engine = known.get(key) ?? readFile(file, "utf8").then(load);
    known.set(key, engine);
    engine.catch(() => known.delete(key));
    return engine;
  };
}

/** Each message wakes the web process, so events after the first are batched for this many ms. */
const collectMs = 250;

function eventBatcher(id: number): { add: (json: string) => void; flush: () => void } {
  const begun = performance.now();
  let flushed = -Infinity;
  let pumps: [string, number][] = [];
  const flush = (): void => {
    // Nobody waits for the warm-up, whose id is 0.
    if (id > 0 && pumps.length > 0) send({ type: "events", id, pumps });
    pumps = [];
  };
  const add = (json: string): void => {
    const ms = performance.now() - begun;
    pumps.push([json, ms]);
    if (ms - flushed < collectMs) return;
    flushed = ms;
    flush();
  };
  return { add, flush };
}

async function grade(
  order: GradeOrder,
  engineFor: (order: GradeOrder) => Promise<Engine>,
): Promise<ChildMessage> {
  const { id, suite, files, seed, only, revealHidden } = order;
  const { input } = suite;
  const compiled =
    input.kind === "lab"
      ? compile(files, { files: suite.files, starter: suite.starter, api: input.api })
      : compileParts(files, input.kind === "parts" ? input.parts : {});
  if (!compiled.ok && compiled.modules.length === 0)
    return { type: "end", id, stop: compiled.stop, fuel: 0 } as ChildMessage;
  const engine = await engineFor(order);
  const events = eventBatcher(id);
  const driven = await drive(
    engine,
    compiled.modules,
    { fuel: suite.fuel, memoryBytes: suite.memoryMb * 2 ** 20 },
    { seed, ...(only && { only }), ...(revealHidden && { revealHidden }) },
    events.add,
  ).finally(events.flush);
  return {
    type: "end",
    id,
    ...driven,
    habits: compiled.habits.map(({ habit }) => habit),
    ...(!compiled.ok && { stop: compiled.stop }),
  } as ChildMessage;
}

const scripts = new LRUCache<string, Script>({ max: 1 });

/** Replays a recording on V8. The files are only texts here, whatever they contain. */
async function replay(order: GradeOrder, bundle: string): Promise<ChildMessage> {
  const { id, suite, files, seed } = order;
  const key = `${bundle}@${suite.version}`;
  const script = scripts.get(key) ?? new Script(await readFile(path.join(here, bundle), "utf8"));
  scripts.set(key, script);
  const events = eventBatcher(id);
  const run = runOnV8(script, files, suite.fuel, { seed });
  if (!run) return { type: "end", id, stop: { code: "too-slow" }, fuel: suite.fuel };
  for (const json of run.events) events.add(json);
  events.flush();
  return { type: "end", id, fuel: run.fuel };
}

/**
 * Grades a starter that nobody waits for. A process's first grade takes seconds, because it loads
 * the compiler and compiles the engine.
 */
async function warmUp(engineFor: (order: GradeOrder) => Promise<Engine>): Promise<void> {
  const [lab] = (await readdir(labs)).sort();
  if (lab === undefined) return;
  const manifest = JSON.parse(
    await readFile(path.join(labs, lab, "manifest.json"), "utf8"),
  ) as LabManifest;
  await grade({ id: 0, suite: labSuite(manifest), files: manifest.starter, seed: 1 }, engineFor);
}

const watch = startWatchdog();
const engineFor = engines(await loadQuickJs(await readFile(path.join(here, "quickjs.wasm"))));
if (mode === "warm-up")
  await warmUp(engineFor).catch((error: unknown) => {
    console.error("warming up:", error);
  });
// A replay's promises belong to another realm, and their rejections have no effect on its verdict.
process.on("unhandledRejection", (reason, promise) => {
  if (promise instanceof Promise) throw reason;
});
process.on("message", (order: GradeOrder) => {
  watch(processLimits(order));
  void (order.v8 ? replay(order, order.v8.bundle) : grade(order, engineFor))
    .catch((error: unknown): ChildMessage => ({
      type: "end",
      id: order.id,
      stop: { code: "infrastructure", message: String(error).slice(0, 2_000) },
      fuel: 0,
    }))
    .then((end) => {
      watch();
      send(end);
    });
});
send({ type: "ready" });
