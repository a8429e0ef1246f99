import { unescaped } from "@/lib/contract/command-splitter/syntax";
import { test } from "./conditions";
import { printLines } from "./input";
import { CommandError, numberOf, parseOptions, type Call, type Command } from "./process";
import { columnCommands } from "./utilities/columns";
import { date } from "./utilities/date";
import { diff } from "./utilities/diff";
import { fileCommands } from "./utilities/files";
import { grep } from "./utilities/grep";
import { lineCommands } from "./utilities/lines";
import { sort, uniq } from "./utilities/sort";
import { millisecondsOf } from "./utilities/wrappers";

const maxSequence = 10_000;

function printenv(call: Call): number {
  const values = call.args.flatMap((name) => call.env.get(name) ?? []);
  printLines(
    call,
    call.args.length > 0 ? values : [...call.env].map(([name, value]) => `${name}=${value}`),
  );
  return values.length === call.args.length ? 0 : 1;
}

function env(call: Call): number | Promise<number> {
  const { operands } = parseOptions(call.args, "", true);
  const variables = new Map(call.env);
  for (let pair; (pair = /^(\w+)=(.*)$/s.exec(operands[0] ?? "")); operands.shift())
    variables.set(pair[1]!, pair[2]!);
  return operands.length > 0
    ? call.run(operands, { env: variables })
    : printenv({ ...call, args: [], env: variables });
}

function seq({ args, stdout, spend }: Call): void {
  const start = args.findIndex((arg, i) => /^-?[\d.]+$/.test(arg) && args[i - 1] !== "-s");
  const { options } = parseOptions(start < 0 ? args : args.slice(0, start), "s= w");
  const texts = start < 0 ? [] : args.slice(start);
  const numbers = texts.map(numberOf);
  const [last = NaN, first = 1, step = 1] = [numbers.pop(), ...numbers];
  const length = Math.floor((last - first) / step + 1e-9) + 1;
  if (texts.length > 3 || !(length <= maxSequence) || step === 0)
    throw new CommandError(`usage: seq [FIRST [STEP]] LAST, for up to ${maxSequence} numbers`, 2);
  const places = Math.min(
    20,
    Math.max(0, ...texts.slice(0, -1).map((text) => text.split(".")[1]?.length ?? 0)),
  );
  const width = options.has("w") ? Math.max(...texts.map((text) => text.length)) : 0;
  const lines = Array.from({ length }, (_, i) =>
    (first + i * step).toFixed(places).padStart(width, "0"),
  );
  spend(lines.length);
  if (lines.length > 0) stdout(`${lines.join(options.get("s")?.[0] ?? "\n")}\n`);
}

/** The commands for files, text and time. */
export const coreCommands: Readonly<Record<string, Command>> = {
  ...fileCommands,
  ...lineCommands,
  ...columnCommands,
  grep,
  egrep: (call) => grep({ ...call, args: ["-E", ...call.args] }),
  sort,
  uniq,
  date,
  diff,
  seq,
  env,
  printenv,
  true: () => 0,
  ":": () => 0,
  false: () => 1,
  echo({ args, stdout }) {
    const count = [...args, ""].findIndex((arg) => !/^-[neE]+$/.test(arg));
    const flags = args.slice(0, count).join("");
    const text = args.slice(count).join(" ");
    stdout((/e[^E]*$/.test(flags) ? unescaped(text) : text) + (flags.includes("n") ? "" : "\n"));
  },
  hostname({ args, hostname, network, files, stdout }) {
    const { options } = parseOptions(args, "f i");
    const [, qualified = hostname] =
      files
        .read("/etc/hosts")
        ?.split("\n")
        .map((line) => line.split("\t"))
        .find(([ip]) => ip === network.address) ?? [];
    stdout(`${options.has("i") ? network.address : options.has("f") ? qualified : hostname}\n`);
  },
  sleep: ({ args: [time = ""], sleep }) => sleep(millisecondsOf(time)),
  test: (call) => test(call, call.args),
  "["(call) {
    if (call.args.at(-1) !== "]") throw new CommandError("missing ]", 2);
    return test(call, call.args.slice(0, -1));
  },
};
