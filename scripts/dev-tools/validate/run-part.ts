import { spawn } from "node:child_process";
import { Readable } from "node:stream";

export interface Outcome {
  readonly exitCode: number;
  readonly output: string;
  readonly seconds: number;
  /** The processor time of the command and of the processes that it waited for. Windows does not report it. */
  readonly cpuSeconds: number | undefined;
}

export interface RunOptions {
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
  /** The command gets a low priority, and its output is not shown as it comes. */
  readonly inBackground: boolean;
}

/** Node cannot ask for the processor time of a child, but a POSIX shell can. */
function wrapped(command: readonly string[], inBackground: boolean): readonly string[] {
  if (process.platform === "win32") return command;
  const script = '"$@" 3>&-; code=$?; LC_ALL=C; times >&3; exit $code';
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

export function runCommand(command: readonly string[], options: RunOptions): Promise<Outcome> {
  const { cwd, env, inBackground } = options;
  const [program = "", ...args] = wrapped(command, inBackground);
  const started = performance.now();
  const child = spawn(program, args, { cwd, env, stdio: ["ignore", "pipe", "pipe", "pipe"] });
  let output = "";
  let times = "";
  for (const name of ["stdout", "stderr"] as const)
    child[name]?.setEncoding("utf8").on("data", (text: string) => {
      output += text;
      if (!inBackground) process[name].write(text);
    });
  if (child.stdio[3] instanceof Readable) child.stdio[3].on("data", (text) => (times += text));
  return new Promise((resolve) => {
    const end = (exitCode: number) =>
      resolve({
        exitCode,
        output,
        seconds: (performance.now() - started) / 1000,
        cpuSeconds: parseTimes(times),
      });
    child.on("error", (error) => {
      output += `\n${error.message}\n`;
      end(1);
    });
    child.on("close", (code) => end(code ?? 1));
  });
}
