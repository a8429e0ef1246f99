import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { Script } from "node:vm";
import { LRUCache } from "lru-cache";
import { compile } from "../compile";
import { compileParts } from "../compile/parts";
import { EngineThread, type Pumps } from "../engine/thread";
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
const graderDir = path.dirname(fileURLToPath(import.meta.url));
const [labsDir = "", mode] = process.argv.slice(2);

const thread = new EngineThread(graderDir);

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

function sendEvents(id: number, pumps: Pumps): void {
  // Nobody waits for the warm-up, whose id is 0.
  if (id > 0) send({ type: "events", id, pumps });
}

async function grade(order: GradeOrder): Promise<ChildMessage> {
  const { id, suite, files, seed, only, loadsLazily, revealHidden, verbose } = order;
  const { input } = suite;
  const compiled =
    input.kind === "lab"
      ? compile(files, { files: suite.files, starter: suite.starter, api: input.api })
      : compileParts(files, input.kind === "parts" ? input.parts : {});
  if (!compiled.ok && compiled.modules.length === 0)
    return { type: "end", id, stop: compiled.stop, fuel: 0 } as ChildMessage;
  const file = path.join(
    input.kind === "lab" ? path.join(labsDir, suite.id) : graderDir,
    suite.bundle,
  );
  const limits = { fuel: suite.fuel, memoryBytes: suite.memoryMb * 2 ** 20 };
  const start = {
    seed,
    ...(only && { only }),
    ...(loadsLazily && { loadsLazily }),
    ...(revealHidden && { revealHidden }),
    ...(verbose && { verbose }),
  };
  const outcome = await thread.run(
    { key: `${file}@${suite.version}`, bundle: { file }, run: [compiled.modules, limits, start] },
    (pumps) => sendEvents(id, pumps),
  );
  return {
    type: "end",
    id,
    ...outcome,
    habits: compiled.habits.map(({ habit }) => habit),
    ...(!compiled.ok && { compileStop: compiled.stop }),
  } as ChildMessage;
}

const scripts = new LRUCache<string, Script>({ max: 1 });

/** Replays a recording on V8. The files are only texts here, whatever they contain. */
async function replay(order: GradeOrder, bundle: string): Promise<ChildMessage> {
  const { id, suite, files, seed } = order;
  const key = `${bundle}@${suite.version}`;
  const script =
    scripts.get(key) ?? new Script(await readFile(path.join(graderDir, bundle), "utf8"));
  scripts.set(key, script);
  const begun = performance.now();
  const run = runOnV8(script, files, suite.fuel, { seed });
  if (!run) return { type: "end", id, stop: { code: "too-slow" }, fuel: suite.fuel };
  const ms = performance.now() - begun;
  const pumps: Pumps = run.events.map((json) => [json, ms]);
  sendEvents(id, pumps);
  return { type: "end", id, fuel: run.fuel };
}

/**
 * Grades a starter that nobody waits for. A process's first grade takes seconds, because it loads
 * the compiler and compiles the engine.
 */
async function warmUp(): Promise<void> {
  const [lab] = (await readdir(labsDir)).sort();
  if (lab === undefined) return;
  const manifest = JSON.parse(
    await readFile(path.join(labsDir, lab, "manifest.json"), "utf8"),
  ) as LabManifest;
  await grade({ id: 0, suite: labSuite(manifest), files: manifest.starter, seed: 1 });
}

const setWatchdogLimits = startWatchdog();
if (mode === "warm-up") {
  await warmUp().catch((error: unknown) => {
    console.error("warming up:", error);
  });
}
// A replay's promises belong to another realm, and their rejections have no effect on its verdict.
process.on("unhandledRejection", (reason, promise) => {
  if (promise instanceof Promise) throw reason;
});
process.on("message", (order: GradeOrder) => {
  setWatchdogLimits(processLimits(order));
  void (order.v8 ? replay(order, order.v8.bundle) : grade(order))
    .catch((error: unknown): ChildMessage => ({
      type: "end",
      id: order.id,
      stop: { code: "infrastructure", message: String(error).slice(0, 2_000) },
      fuel: 0,
    }))
    .then((end) => {
      setWatchdogLimits();
      send(end);
    });
});
send({ type: "ready" });
