import type { Clock, Random } from "@reconcile/api";
import type { NetworkClient } from "@/cluster/basics/protocols/client";
import type { OldBehaviors } from "@/cluster/basics/old-behaviors";
import type { Consumer, Usage } from "@/cluster/basics/usage";
import type { Text } from "@/lib/contract/text";
import type { FileSystem } from "./file-system";
import type { JobTable } from "./jobs";
import type { ComputationTimer } from "./computation-timer";

/** How the page's terminal differs from a container. */
export interface Terminal {
  readonly locale: keyof Text;
  /** They come before the shell's own commands of the same name. */
  readonly commands: ReadonlyMap<string, Command>;
  readonly pace: ComputationTimer;
  /** Called when a command starts. */
  onCommand(): void;
  /** Called before a shell on this terminal reads a line of commands. */
  onPrompt?(directory: string, isContinued: boolean): void;
  /** Without it, `COMMAND &` is refused. */
  readonly jobs?: JobTable | undefined;
  /** Called when a background job starts. */
  readonly onJob?: (ended: Promise<unknown>) => void;
  /** A command calls it when it has changed the cluster, a machine or a container's files. */
  readonly onChange?: () => void;
}

/** The machine as a command sees it: a container, or the page's terminal. */
export interface Host {
  readonly hostname: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly files: FileSystem;
  readonly network: NetworkClient;
  readonly env: ReadonlyMap<string, string>;
  readonly workingDir: string;
  readonly terminal?: Terminal;
  /** Those of the cluster's run. By default, there are none. */
  readonly oldBehaviors?: OldBehaviors | undefined;
  /** Only a container has one. */
  readonly cgroup?: { add(usage: Usage): Consumer; remove(consumer: Consumer): void } | undefined;
}

export interface Streams {
  /** The next line of standard input, with its line break. Undefined at the end. */
  readLine(): Promise<string | undefined>;
  stdout(text: string): void;
  /** @param isWarning the page shows it like ordinary output, and doesn't count it as an error */
  stderr(text: string, isWarning?: boolean): void;
  readonly isTerminal?: boolean;
}

/** What a command runs with. */
export interface Call
  extends
    Streams,
    Pick<
      Host,
      "hostname" | "clock" | "files" | "network" | "terminal" | "cgroup" | "oldBehaviors"
    > {
  readonly args: readonly string[];
  readonly env: ReadonlyMap<string, string>;
  /** Makes a path absolute. */
  path(name: string): string;
  sleep(ms: number): Promise<void>;
  readonly signals: Signals;
  /** Whether it runs in a `while` or `until` loop, or under `watch`, and so may be repeated without an end. */
  readonly isRepeated: boolean;
  /** Counts computation, in units of about one step of an interpreter. It throws when the command has done too much. */
  spend(units: number): void;
  /** Runs another command in a new process, and returns its exit code. */
  run(
    argv: readonly string[],
    changes?: Partial<Streams & Pick<Call, "env" | "signals" | "isRepeated">>,
  ): Promise<number>;
}

/** Returns the exit code, or nothing for 0. */
export type Command = (call: Call) => number | void | Promise<number | void>;

/** Ends a command with a message on standard error. */
export class CommandError extends Error {
  readonly exitCode: number;

  constructor(message: string, exitCode = 1) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** Says that the real program has something that this one lacks. */
export class NotSimulated extends CommandError {
  readonly text: Text;

  /** @param what a piece of the command, such as an option */
  constructor(what: string) {
    super(`${what} is not simulated`, 2);
    this.text = { en: this.message, zh: `这里没有模拟 ${what}` };
  }
}

/** Ends a command that writes to a pipe whose reader has ended, like SIGPIPE. */
export class BrokenPipe extends Error {}

/** Unwinds a shell that was sent a signal. */
export class Interrupted extends Error {}

/** The most characters in a file, a pipe or a variable. */
export const maxLength = 1_100_000;

export function limited<T extends { readonly length: number }>(text: T): T {
  if (text.length > maxLength) throw new CommandError("out of memory");
  return text;
}

/** Lets a signal end whatever a process is waiting for. */
export class Signals {
  #isKilled = false;
  /** The commands of a pipeline wait at the same time. */
  readonly #aborts = new Set<() => void>();

  /** Ends the process for good. */
  kill(): void {
    this.#isKilled = true;
    this.interrupt();
  }

  /** Ends the current command, like Ctrl+C. An interactive shell continues. */
  interrupt(): void {
    const aborts = [...this.#aborts];
    this.#aborts.clear();
    for (const abort of aborts) abort();
  }

  get isKilled(): boolean {
    return this.#isKilled;
  }

  /** Waits for work that can't be cancelled. A signal only ends the wait. */
  async during<T>(work: Promise<T>): Promise<T> {
    const settled = Promise.allSettled([work]);
    await this.wait((resolve) => (void settled.then(resolve), () => {}));
    return work;
  }

  /** @param start begins the wait, and returns how to cancel it */
  wait<T>(start: (resolve: (value: T) => void) => () => void): Promise<T> {
    return new Promise((resolve, reject) => {
      if (this.#isKilled) return reject(new Interrupted());
      const abort = () => {
        cancel();
        reject(new Interrupted());
      };
      this.#aborts.add(abort);
      const cancel = start((value) => {
        this.#aborts.delete(abort);
        resolve(value);
      });
    });
  }
}

/** Waits for a response from the network, unless a signal comes first. */
export function waitForResponse<T>(call: Call, response: Promise<T>): Promise<T> {
  return call.oldBehaviors?.requestsIgnoreSignals ? response : call.signals.during(response);
}

/** The lines of a text, each with its line break. */
export const linesOf = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

/** Reads a fixed text line by line. */
export function linesFrom(text: string): Streams["readLine"] {
  const lines = linesOf(text);
  let next = 0;
  return async () => lines[next++];
}

/**
 * Splits arguments as getopt does.
 * @param spec such as `q|quiet O|output-document=`. The first name is the key, and `=` takes a value.
 * @param stopsAtOperand the options after the first operand belong to another command
 */
export function parseOptions(
  args: readonly string[],
  spec: string,
  stopsAtOperand = false,
): { options: Map<string, string[]>; operands: string[] } {
  const known = spec.split(" ").map((one) => ({
    names: one.replace("=", "").split("|"),
    takesValue: one.endsWith("="),
  }));
  const options = new Map<string, string[]>();
  const operands: string[] = [];
  const rest = [...args];
  for (let word; (word = rest.shift()) !== undefined;) {
    const [, long, value, short, tail = ""] =
      /^--([^=]+)(?:=(.*))?$|^-([^-])(.*)$/s.exec(word) ?? [];
    const name = long ?? short;
    if (name === undefined) {
      operands.push(...(word === "--" ? rest.splice(0) : [word]));
      if (stopsAtOperand) operands.push(...rest.splice(0));
      continue;
    }
    const option = known.find(({ names }) => names.includes(name));
    if (!option) throw new NotSimulated(`option -${long ? "-" : ""}${name}`);
    if (!option.takesValue && tail) rest.unshift(`-${tail}`);
    const given = option.takesValue ? (value ?? (tail || rest.shift())) : "";
    if (given === undefined) throw new CommandError(`option ${word} requires an argument`, 2);
    options.set(option.names[0]!, [...(options.get(option.names[0]!) ?? []), given]);
  }
  return { options, operands };
}

export function numberOf(text: string | undefined): number {
  if (!/^\s*[-+]?(\d+(\.\d+)?|\.\d+)\s*$/.test(text ?? ""))
    throw new CommandError(`invalid number '${text ?? ""}'`, 2);
  return Number(text);
}
