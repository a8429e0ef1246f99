import { absolutePath } from "./file-system";
import { Interpreter } from "./interpreter";
import { containerPace } from "./computation-timer";
import { Interrupted, type Host, type Signals, type Streams } from "./process";
import { ShellState } from "./state";

async function untilInterrupted(shell: Interpreter, run: () => Promise<number>): Promise<number> {
  try {
    return await shell.toEnd(run);
  } catch (error) {
    // A shell reports a signal as 128 plus its number, and SIGINT is 2.
    if (error instanceof Interrupted) return 130;
    throw error;
  }
}

const createInterpreter = (host: Host, state: ShellState, signals: Signals) =>
  new Interpreter({
    host,
    state,
    signals,
    pace: host.terminal?.pace ?? containerPace(host.clock),
    stages: { running: 0 },
    depth: 0,
    isRepeated: false,
  });

/** Runs a program in a container, and returns its exit code. */
export function runProgram(
  argv: readonly string[],
  host: Host,
  streams: Streams,
  signals: Signals,
): Promise<number> {
  const shell = createInterpreter(
    host,
    new ShellState(host.env, absolutePath("", host.workingDir)),
    signals,
  );
  return untilInterrupted(shell, () => shell.invoke(argv, streams));
}

/** Runs a command line of the terminal, whose state lasts from one line to the next, and returns its exit code. */
export async function runLine(
  line: string,
  host: Host,
  state: ShellState,
  streams: Streams,
  signals: Signals,
): Promise<number> {
  const shell = createInterpreter(host, state, signals);
  return (state.status = await untilInterrupted(shell, () => shell.source(line, streams)));
}
