import type { CompiledModule } from "../compile";
import { endsRun, type StartOptions } from "../harness/protocol";
import { EngineStop, type DriveResult, type EngineLimits, type Engine } from "./engine";

/** The limit on a run's output, in characters. */
export const outputLimit = 8_000_000;

/**
 * Runs a student's modules in a fresh instance of a lab's engine. `onEvents` receives the harness's
 * events as they happen, unparsed. The caller decides whether they make a pass.
 */
export async function drive(
  engine: Engine,
  modules: readonly CompiledModule[],
  limits: EngineLimits,
  start: StartOptions,
  onEvents: (json: string, ms: number) => void,
): Promise<DriveResult> {
  const begun = performance.now();
  const instance = await engine.restore(limits);
  let output = 0;
  try {
    for (const module of modules) instance.define(module);
    instance.start(start);
    for (let done = false; !done;) {
      const json = instance.pump();
      if (json === "" || json === "[]") continue;
      output += json.length;
      if (output > outputLimit) throw new EngineStop("too-much-output");
      onEvents(json, performance.now() - begun);
      done = endsRun(json);
    }
    const { fuel } = instance;
    instance.release();
    return { fuel };
  } catch (error) {
    if (error instanceof EngineStop) return { stop: error.stop, fuel: instance.fuel };
    throw error;
  }
}
