import type { ChildProcess } from "node:child_process";
import { closeSync, openSync, readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { stripVTControlCharacters } from "node:util";
import { signalChild, startChild } from "../../launcher/children.mjs";

export interface CommandResult {
  readonly exitCode: number;
  /** The output, without colors. If the command was stopped, it ends at that moment. */
  readonly output: string;
  readonly wasStopped: boolean;
  readonly seconds: number;
  /** The processor time of the command and of the processes that it waited for. Windows has none. */
  readonly cpuSeconds: number | undefined;
}

export interface RunOptions {
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
  /** The file that receives the output as it comes. */
  readonly log: string;
  /** The command gets a low priority. */
  readonly inBackground: boolean;
  /** Stops the command, and everything that it started. */
  readonly signal: AbortSignal;
}

/** A command that was interrupted gets this many ms to close its browsers and servers. */
const gracePeriodMs = 10_000;

/** Node cannot ask for the processor time of a child, but a POSIX shell can. */
function wrapWithTimes(command: readonly string[], inBackground: boolean): readonly string[] {
  if (process.platform === "win32") return command;
  // The trap makes the shell wait for an interrupted command.
  const script = 'trap : INT TERM; "$@" 3>&-; code=$?; LC_ALL=C; times >&3; exit $code';
  return ["/bin/sh", "-c", script, "sh", ...(inBackground ? ["nice"] : []), ...command];
}

/** Adds up the output of the shell's `times`, such as `0m0.01s 0m0.00s`. */
export function parseTimes(text: string): number | undefined {
  const times = [...text.matchAll(/(\d+)m([\d.]+)s/g)];
  if (times.length === 0) return undefined;
  return times.reduce(
    (sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds),
    0,
  );
}

export async function runCommand(
  command: readonly string[],
  { cwd, env, log, inBackground, signal }: RunOptions,
): Promise<CommandResult> {
  const [program = "", ...args] = wrapWithTimes(command, inBackground);
  const started = performance.now();
  const file = openSync(log, "w");
  const stdio = ["ignore", file, file, "pipe"];
  const child: ChildProcess = startChild(program, args, { cwd, env, stdio });
  closeSync(file);
  let times = "";
  if (child.stdio[3] instanceof Readable) child.stdio[3].on("data", (text) => (times += text));

  const readLog = () => stripVTControlCharacters(readFileSync(log, "utf8"));
  let outputAtStop: string | undefined;
  let killer: NodeJS.Timeout | undefined;
  const stop = () => {
    outputAtStop = readLog();
    signalChild(child, "SIGINT");
    killer = setTimeout(() => signalChild(child, "SIGKILL"), gracePeriodMs);
  };
  signal.addEventListener("abort", stop);
  const ended = await new Promise<number | null | Error>((resolve) =>
    child.on("error", resolve).on("close", resolve),
  );
  signal.removeEventListener("abort", stop);
  clearTimeout(killer);
  return {
    exitCode: typeof ended === "number" ? ended : 1,
    output: ended instanceof Error ? ended.message : (outputAtStop ?? readLog()),
    wasStopped: outputAtStop !== undefined,
    seconds: (performance.now() - started) / 1000,
    cpuSeconds: parseTimes(times),
  };
}
