import type { CompiledModule } from "../compile";
import type { StartOptions } from "../harness/protocol";
import type { Position, Stop } from "../../contract/report";

export interface EngineLimits {
  /**
   * The limit on fuel (the unit of counted work). It does not depend on how busy the machine is.
   */
  readonly fuel: number;
  /** Bytes the guest may allocate. */
  readonly memoryBytes: number;
  /** Lets the build end a run as if its fuel had run out. A student's grade never has it. */
  readonly processorSeconds?: number;
}

export interface DriveResult {
  /** Why the run ended early. Absent if the harness finished. */
  readonly stop?: Stop;
  readonly fuel: number;
}

/** Runs modules against one lab's bundle, in this thread or in another. */
export interface Sandbox {
  /** The engine's name and version, which are recorded with each grade. */
  readonly name: string;
  /** See drive.ts. `onEvents` also gets the time of the events, in ms since the start. */
  drive(
    modules: readonly CompiledModule[],
    limits: EngineLimits,
    start: StartOptions,
    onEvents: (json: string, ms: number) => void,
  ): Promise<DriveResult>;
}

/** A lab's bundle, evaluated once and saved as a memory image. */
export interface Engine extends Sandbox {
  /**
   * Returns an instance in exactly the state after the bundle was evaluated. Runs share nothing.
   */
  restore(limits: EngineLimits): Promise<Instance>;
}

/** The sandbox of one run. Every method throws an {@link EngineStop} once a limit is exceeded. */
export interface Instance {
  define(module: CompiledModule): void;
  start(options: StartOptions): void;
  /**
   * Runs all pending promise jobs, then returns the harness's new events: JSON of GuestEvent[], or
   * "".
   */
  pump(): string;
  /** JSON of the lab's GuestDescription. */
  describe(): string;
  /**
   * Lets another run reuse the instance. Call it only after a clean finish, and call nothing
   * afterward.
   */
  release(): void;
  /** The fuel used so far. */
  readonly fuel: number;
}

/** The host has ended the run, whatever the guest reports. */
export class EngineStop extends Error {
  readonly stop: Stop;
  constructor(code: Stop["code"], message?: string, at?: Position) {
    super(message ?? code);
    this.stop = {
      code,
      ...(message === undefined ? {} : { message: message.slice(0, 500) }),
      ...(at && { at }),
    };
  }
}
