import { JSException, QuickJS, type JSValueHandle, type QuickJSOptions } from "quickjs-wasi";
import { toStackName } from "../../contract/module-ids";
import { studentFrames, type Source } from "../harness/stack";
import { Rejections } from "../rejections";
import { drive } from "./drive";
import { EngineStop, type Engine, type EngineLimits, type Instance } from "./engine";
import { Image } from "./image";
import { engineName } from "./name";
import { shallowStackBytes } from "./stack-size";
import { stepsExport, stepsPerUnit } from "./steps";

/**
 * WASI imports that reveal nothing of the machine: a fixed clock, fixed random bytes, no output.
 */
const isolatedWasi: NonNullable<QuickJSOptions["wasi"]> = (memory) => ({
  clock_time_get: (_clock: number, _precision: bigint, result: number) => {
    new DataView(memory.buffer).setBigUint64(result, 0n, true);
    return 0;
  },
  random_get: (at: number, length: number) => {
    new Uint8Array(memory.buffer, at, length).fill(0x5a);
    return 0;
  },
  fd_write: (_file: number, parts: number, count: number, written: number) => {
    const view = new DataView(memory.buffer);
    let total = 0;
    for (let i = 0; i < count; i++) total += view.getUint32(parts + i * 8 + 4, true);
    view.setUint32(written, total, true);
    return 0;
  },
});

/**
 * The heap size at which the engine first collects cycles. In most runs a collection would only
 * walk the memory image and free nothing. Reference counting frees other garbage at once.
 */
const gcThresholdBytes = 8 * 2 ** 20;

const methods = ["define", "start", "pump", "rejected", "describe"] as const;
/**
 * For each method of the bundle's API, the token that gets its handle back from a restored image.
 */
type Tokens = Record<(typeof methods)[number], number>;

/**
 * Compiles the WebAssembly module once. The engines of all labs share it.
 *
 * We rejected other sandboxes. Test attacks escaped from `node:vm` and worker threads, and one
 * forged a pass. `isolated-vm` does not limit buffers, and needs a compiler to install. The memory
 * limit of `quickjs-emscripten` has no effect. Deno in bubblewrap costs 50 to 70 ms per run, and
 * needs privileges that containers lack.
 * @param stackBytes the guest's stack limit, which the calling thread's stack must be able to hold
 */
export async function loadQuickJs(
  wasm: Uint8Array<ArrayBuffer>,
  stackBytes = shallowStackBytes,
): Promise<(bundle: string) => Promise<Engine>> {
  const module = await WebAssembly.compile(wasm);
  // Reuse one instance. A new one costs a tenth of a small grade, mostly in page faults and V8's
  // GC.
  let spare: Machine | undefined;
  return async (bundle) => {
    const { vm } = await newMachine(module);
    // The limit becomes part of the image.
    vm._getExports().qjs_set_max_stack_size(stackBytes);
    const api = vm.evalCode(bundle, "harness.js");
    const tokens = Object.fromEntries(
      methods.map((name) => [name, vm.exportHandle(api.getProp(name))]),
    ) as Tokens;
    vm.runGC();
    vm.gcThreshold = gcThresholdBytes;
    const image = new Image(vm);
    const engine: Engine = {
      name: engineName,
      drive: (...run) => drive(engine, ...run),
      restore: async (limits) => {
        const used = spare;
        spare = undefined;
        const machine = used && image.fits(used.vm) ? used : await newMachine(module);
        image.writeTo(machine.vm);
        machine.vm._getExports().qjs_set_memory_limit(limits.memoryBytes);
        machine.run = new Run(limits);
        return machine.run.bind(machine.vm, tokens, () => {
          machine.run = undefined;
          if (image.fits(machine.vm)) spare = machine;
        });
      },
    };
    return engine;
  };
}

/** An instance of the engine, and its current run. */
interface Machine {
  readonly vm: QuickJS;
  run: Run | undefined;
}

async function newMachine(wasm: WebAssembly.Module): Promise<Machine> {
  const machine: Machine = {
    run: undefined,
    vm: await QuickJS.create({
      wasm,
      wasi: isolatedWasi,
      timezoneOffset: 0,
      interruptHandler: () => machine.run?.poll() ?? false,
      onUnhandledRejection: (promise, reason, handled) => {
        machine.run?.rejection(promise, reason, handled);
      },
    }),
  };
  return machine;
}

/** Holds the promise, because a new promise could otherwise reuse its identity. */
interface RejectedPromise {
  readonly promise: JSValueHandle;
  readonly reason: JSValueHandle;
}

const usedSeconds = (): number => process.cpuUsage().user / 1e6;

class Run {
  readonly #limits: EngineLimits;
  readonly #deadline: number | undefined;
  /**
   * The run's budget. The engine's own loops take single steps, and each poll takes one unit of
   * fuel.
   */
  #steps = { value: 0n };
  readonly #rejections = new Rejections<number, RejectedPromise>();
  /** Whether the harness is waiting for the unhandled rejections. */
  #wantsRejections = false;
  /** The student's files, by their names in stack traces. */
  readonly #sources = new Map<string, Source>();

  constructor(limits: EngineLimits) {
    this.#limits = limits;
    const { processorSeconds } = limits;
    this.#deadline = processorSeconds && usedSeconds() + processorSeconds;
  }

  readonly poll = (): boolean => {
    if (this.#deadline && usedSeconds() > this.#deadline) this.#steps.value = 0n;
    return (this.#steps.value -= BigInt(stepsPerUnit)) < 0n;
  };

  /** The whole units of fuel used so far. It exceeds the limit once the budget is overdrawn. */
  get #spentFuel(): number {
    return this.#limits.fuel - Math.floor(Number(this.#steps.value) / stepsPerUnit);
  }

  readonly rejection = (promise: JSValueHandle, reason: JSValueHandle, handled: boolean): void => {
    if (handled) this.#rejections.handled(promise.identity);
    else this.#rejections.add(promise.identity, { promise: promise.dup(), reason: reason.dup() });
  };

  bind(vm: QuickJS, tokens: Tokens, release: () => void): Instance {
    const exports = vm._getExports() as unknown as Record<typeof stepsExport, { value: bigint }>;
    this.#steps = exports[stepsExport];
    this.#steps.value = BigInt((this.#limits.fuel + 1) * stepsPerUnit - 1);

    const functions = Object.fromEntries(
      methods.map((name) => [name, vm.importHandle(tokens[name])]),
    ) as Record<keyof Tokens, JSValueHandle>;
    // Most pumps return the engine's shared empty string, which need not be decoded.
    const empty = vm.newString("").identity;
    // Not `vm.undefined`: the package caches that handle, and it would be from an earlier run.
    const undefinedHandle = vm.getUndefined();

    const call = (name: keyof Tokens, ...args: JSValueHandle[]): string =>
      vm
        .callFunction(functions[name], undefinedHandle, ...args)
        .consume((result) =>
          result.identity !== empty && result.isString ? result.toString() : "",
        );
    const spent = () => Math.min(this.#spentFuel, this.#limits.fuel);

    return {
      define: (module) =>
        this.#guard(vm, () => {
          const name = toStackName(module.path);
          this.#sources.set(name, { file: module.path });
          const factory = vm.evalCode(module.code, name);
          call(
            "define",
            vm.newString(module.id),
            factory,
            vm.newString(JSON.stringify(module.imports)),
          );
        }),
      start: (options) =>
        this.#guard(vm, () => {
          call("start", vm.newString(JSON.stringify(options)));
        }),
      pump: () =>
        this.#guard(vm, () => {
          vm.executePendingJobs();
          this.#checkFuel();
          if (this.#wantsRejections)
            for (const { reason } of this.#rejections.take()) call("rejected", reason);
          const events = call("pump");
          this.#wantsRejections = events === "[]";
          return events;
        }),
      describe: () => this.#guard(vm, () => call("describe")),
      release,
      get fuel() {
        return spent();
      },
    };
  }

  /**
   * The guest may keep running after an interrupted job, so ignore all it reports once the fuel is
   * gone.
   */
  #checkFuel(): void {
    if (this.#spentFuel > this.#limits.fuel) throw new EngineStop("too-slow");
  }

  #guard<T>(vm: QuickJS, action: () => T): T {
    try {
      const result = action();
      this.#checkFuel();
      return result;
    } catch (error) {
      this.#checkFuel();
      if (error instanceof EngineStop) throw error;
      const message = error instanceof Error ? `${error.name}: ${error.message}` : "unknown";
      const memory = vm._getMemory().buffer.byteLength;
      // The guest cannot catch these two errors, so the harness does not get to report them.
      if (/out of memory|string too long/i.test(message) || memory >= this.#limits.memoryBytes)
        throw new EngineStop("out-of-memory", undefined, studentFrames(error, this.#sources)[0]);
      if (/stack (overflow|size exceeded)/i.test(message))
        throw new EngineStop("tampered", "stack overflow");
      throw new EngineStop(error instanceof JSException ? "load-error" : "tampered", message);
    }
  }
}
