/** The commands that run other commands. */
import { chomp, readerOf } from "../input";
import {
  CommandError,
  Interrupted,
  linesFrom,
  numberOf,
  parseOptions,
  Signals,
  type Call,
  type Command,
} from "../process";
import { fewEnough } from "../state";
import { unescaped } from "@/lib/contract/command-splitter/syntax";

const secondsIn: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400 };

/** `0.5`, `30s` or `5m`, in ms. */
export function millisecondsOf(time: string): number {
  if (/^inf(inity)?$/.test(time)) return Infinity;
  const unit = /[smhd]$/.exec(time)?.[0];
  return numberOf(unit ? time.slice(0, -1) : time) * secondsIn[unit ?? "s"]! * 1_000;
}

/** The words of a line, in which xargs heeds quotes and backslashes. */
function wordsOf(line: string, word: RegExp): string[] {
  const quoted = /"([^"]*)"|'([^']*)'|\\(.)/g;
  if (/["']/.test(line.replace(quoted, ""))) {
    throw new CommandError(
      "unmatched quote; by default quotes are special to xargs unless you use the -0 option",
    );
  }
  return (line.match(word) ?? []).map((one) => one.replace(quoted, "$1$2$3"));
}

/** With `-P`, the commands still run one after another, which is one of the orders that real xargs may take. */
async function xargs(call: Call): Promise<number> {
  const args = call.args.map((arg, i) => (i === 0 && arg === "-i" ? "-I{}" : arg));
  const { options, operands } = parseOptions(
    args,
    "n|max-args= L= I= d|delimiter= 0|null r|no-run-if-empty t|verbose P|max-procs=",
    true,
  );
  const command = operands.length > 0 ? operands : ["echo"];
  const [placeholder] = options.get("I") ?? [];
  const delimiter = options.has("0") ? "\0" : options.get("d")?.map((one) => unescaped(one))[0];
  const [maxWords, maxLines] = ["n", "L"].map((name) =>
    options.has(name) ? numberOf(options.get(name)![0]) : Infinity,
  ) as [number, number];
  if (maxWords < 1 || maxLines < 1)
    throw new CommandError("the value of -n and -L must be at least 1");
  let status = 0;
  let hasRun = false;
  let lines = 0;
  let rest = "";
  const words: string[] = [];
  async function run(items: readonly string[]): Promise<void> {
    const argv = placeholder
      ? command.map((word) => word.split(placeholder).join(items[0]))
      : [...command, ...items];
    if (options.has("t")) call.stderr(`${argv.join(" ")}\n`, true);
    const code = await call.run(argv, { readLine: linesFrom(""), isTerminal: false });
    status =
      // As in GNU xargs: 127 if the command is not found, 124 if it exits with 255, 125 if SIGPIPE ends it,
      // and otherwise 123. A status above 123 stops xargs.
      code === 0 ? status : code === 127 ? code : code === 255 ? 124 : code === 141 ? 125 : 123;
    [hasRun, lines] = [true, 0];
  }
  const read = readerOf(call, []);
  for (let isOver = false; !isOver && status <= 123;) {
    const line = await read();
    isOver = line === undefined;
    const found = delimiter
      ? (rest + (line ?? "")).split(delimiter)
      : wordsOf(chomp(line ?? ""), placeholder ? /\S.*/g : /(?:"[^"]*"|'[^']*'|\\.|\S)+/g);
    if (delimiter && (!isOver || found.at(-1) === "")) rest = found.pop()!;
    words.push(...fewEnough(found));
    const size = placeholder ? 1 : maxWords;
    while (fewEnough(words).length >= size && status <= 123) await run(words.splice(0, size));
    if (words.length > 0 && status <= 123 && (isOver || (found.length > 0 && ++lines >= maxLines)))
      await run(words.splice(0));
  }
  if (!hasRun && !placeholder && !options.has("r")) await run([]);
  return status;
}

/** Real watch redraws the screen. This one prints the output again whenever it has changed, so earlier output stays readable. */
async function watch(call: Call): Promise<void> {
  const { options, operands } = parseOptions(
    call.args,
    "n|interval= d|differences t|no-title c|color g|chgexit x|exec",
    true,
  );
  if (operands.length === 0) throw new CommandError("usage: watch [-n SECONDS] COMMAND");
  const seconds = Math.max(0.5, numberOf(options.get("n")?.[0] ?? "2"));
  const argv = options.has("x") ? operands : ["sh", "-c", operands.join(" ")];
  for (let shown: string | undefined; ; await call.sleep(seconds * 1_000)) {
    let output = "";
    const write = (text: string) => void (output = (output + text).slice(0, 100_000));
    await call.run(argv, {
      stdout: write,
      stderr: write,
      readLine: linesFrom(""),
      isTerminal: false,
      isRepeated: true,
    });
    if (output === shown) continue;
    const title = options.has("t") ? "" : `Every ${seconds.toFixed(1)}s: ${operands.join(" ")}\n\n`;
    call.stdout(`${shown === undefined ? "" : "\n"}${title}${output}`);
    if (shown !== undefined && options.has("g")) return;
    shown = output;
  }
}

async function timeout(call: Call): Promise<number> {
  const [time, ...argv] = parseOptions(call.args, "foreground", true).operands;
  if (time === undefined || argv.length === 0)
    throw new CommandError("usage: timeout DURATION COMMAND", 125);
  const ms = millisecondsOf(time);
  const signals = new Signals();
  const timer = ms > 0 && ms < Infinity ? call.clock.setTimer(ms, () => signals.kill()) : undefined;
  // The command also ends if it is waiting for its input.
  const readLine = () => signals.during(call.readLine());
  try {
    return await call.signals.during(call.run(argv, { signals, readLine }));
  } catch (error) {
    if (error instanceof Interrupted && signals.isKilled) return 124;
    throw error;
  } finally {
    timer?.stop();
    signals.kill();
  }
}

export const wrappers: Readonly<Record<string, Command>> = { xargs, watch, timeout };
