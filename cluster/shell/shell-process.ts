import { absolutePath } from "./file-system";
import { FatalError } from "./expansion";
import { Jump } from "./jump";
import type { ComputationTimer } from "./computation-timer";
import { ShellSyntaxError } from "./parser";
import {
  BrokenPipe,
  CommandError,
  NotSimulated,
  type Host,
  type Signals,
  type Streams,
} from "./process";
import type { ShellState } from "./state";

/** The most computation that one command may do without waiting, in the units of `Call.spend`. */
const maxWork = 1_000_000;

export interface ProcessOptions {
  readonly host: Host;
  readonly state: ShellState;
  readonly signals: Signals;
  readonly pace: ComputationTimer;
  /** Counts the commands in all pipelines of this process and its relatives. */
  readonly stages: { running: number };
  /** How many processes are above this one. */
  readonly depth: number;
  readonly isRepeated: boolean;
}

/** The parts of a shell process that don't depend on the language: time, paths and errors. */
export class ShellProcess {
  protected readonly options: ProcessOptions;
  protected readonly host: Host;
  protected readonly state: ShellState;
  protected readonly path = (name: string): string => absolutePath(this.state.directory, name);

  constructor(options: ProcessOptions) {
    this.options = options;
    this.host = options.host;
    this.state = options.state;
  }

  /** Runs until the end, or until `exit`. */
  async toEnd(run: () => Promise<number>): Promise<number> {
    try {
      return await run();
    } catch (error) {
      if (error instanceof Jump) return error.exitCode;
      // A shell reports a signal as 128 plus its number, and SIGPIPE is 13.
      if (error instanceof BrokenPipe) return 141;
      throw error;
    }
  }

  protected async reportingErrors(
    name: string,
    { stderr }: Streams,
    run: () => Promise<number>,
  ): Promise<number> {
    try {
      return await run();
    } catch (thrown) {
      const error =
        thrown instanceof ShellSyntaxError && thrown.unsupported
          ? new NotSimulated(`"${thrown.unsupported}"`)
          : thrown;
      if (!(error instanceof CommandError || error instanceof ShellSyntaxError)) throw error;
      stderr(
        `${name}: ${error instanceof NotSimulated ? error.text[this.host.terminal?.locale ?? "en"] : error.message}\n`,
      );
      if (error instanceof FatalError) throw new Jump("exit", 1);
      return error instanceof CommandError ? error.exitCode : 2;
    }
  }

  /** A new counter for one command's computation. A command that follows a stream starts from zero whenever time has passed. */
  protected meter(): (units: number) => void {
    const { clock } = this.host;
    let spent = 0;
    let since = clock.now();
    return (units) => {
      this.options.pace.charge(units);
      if ((spent += units) <= maxWork) return;
      if (clock.now() === since) {
        throw new CommandError(
          "stopped: this is more computation than is simulated for one command",
          2,
        );
      }
      [spent, since] = [maxWork / 2, clock.now()];
    };
  }

  /** Lets the time pass that a command takes. */
  protected async step(): Promise<void> {
    const ms = this.options.pace.beforeCommand();
    if (ms > 0 || this.options.signals.isKilled) await this.sleep(ms);
  }

  protected sleep(ms: number): Promise<void> {
    return this.options.signals.wait<void>((resolve) => {
      const timer = ms < Infinity ? this.host.clock.setTimer(Math.max(0, ms), resolve) : undefined;
      return () => timer?.stop();
    });
  }
}
