/** The commands that work on the fields and characters of lines. */
import { unescaped } from "@/lib/contract/command-splitter/syntax";
import { characterClass } from "../glob";
import { allLines, eachLine, printLines } from "../input";
import {
  CommandError,
  limited,
  NotSimulated,
  parseOptions,
  type Call,
  type Command,
} from "../process";

function cut(call: Call): Promise<void> {
  const { options, operands } = parseOptions(
    call.args,
    "d|delimiter= f|fields= c|b|characters= s|only-delimited complement output-delimiter=",
  );
  const [list] = options.get("f") ?? options.get("c") ?? [];
  if (list === undefined)
    throw new CommandError("you must specify a list of bytes, characters, or fields");
  const ranges = list.split(",").map((range) => {
    const [, from, dash, to] = /^([1-9]\d*)?(-)?([1-9]\d*)?$/.exec(range) ?? [];
    if (!from && !to) throw new CommandError(`invalid field value '${range}'`);
    return [Number(from ?? 1), Number(dash ? (to ?? Infinity) : from)] as const;
  });
  const delimiter = options.has("f") ? (options.get("d")?.[0] ?? "\t") : "";
  if (options.has("f") && delimiter.length !== 1)
    throw new CommandError("the delimiter must be a single character");
  const isWanted = (_: string, i: number) =>
    ranges.some(([from, to]) => i + 1 >= from && i + 1 <= to) !== options.has("complement");
  return eachLine(call, operands, (line) => {
    const fields = line.split(delimiter);
    call.spend((fields.length * ranges.length) / 4);
    if (line.includes(delimiter)) {
      call.stdout(
        `${fields.filter(isWanted).join(options.get("output-delimiter")?.[0] ?? delimiter)}\n`,
      );
    } else if (!options.has("s")) {
      call.stdout(`${line}\n`);
    }
  });
}

const ascii = Array.from({ length: 128 }, (_, code) => String.fromCharCode(code));

/** The characters of `a-z`, `[:upper:]` or `\n`. */
const characterSet = (written: string): string[] =>
  [
    ...unescaped(written).matchAll(/\[:(\w+):\]|(\[.\*\d*\]|\[=.=\])|([ -~])-([ -~])|[^]/gu),
  ].flatMap(([all, name, other, from, to = ""]) => {
    if (other) throw new NotSimulated(other);
    if (name) return ascii.filter((character) => characterClass(name).test(character));
    if (from && from > to)
      throw new CommandError(`range-endpoints of '${all}' are in reverse collating sequence order`);
    return from ? ascii.filter((character) => character >= from && character <= to) : all;
  });

function tr(call: Call): Promise<void> {
  const { options, operands } = parseOptions(
    call.args,
    "d|delete s|squeeze-repeats c|C|complement",
    true,
  );
  const [first, second] = operands.map(characterSet);
  const [deletes, squeezes, isComplement] = ["d", "s", "c"].map((name) => options.has(name));
  if (
    !first ||
    operands.length > 2 ||
    (deletes ? Boolean(second) !== squeezes : !second?.length && !squeezes)
  )
    throw new CommandError("usage: tr [-cds] SET1 [SET2]");
  const indexInFirst = new Map(first.map((character, i) => [character, i]));
  const isInFirst = (character: string) => indexInFirst.has(character) !== isComplement;
  const secondSet = new Set(second);
  let previous = "";
  return eachLine(call, [], (line, ending) => {
    let output = "";
    call.spend(line.length / 2);
    for (let character of line + ending) {
      if (deletes && isInFirst(character)) continue;
      if (second && !deletes && isInFirst(character))
        character = second[indexInFirst.get(character) ?? Infinity] ?? second.at(-1)!;
      if (
        squeezes &&
        character === previous &&
        (second ? secondSet.has(character) : isInFirst(character))
      )
        continue;
      output += previous = character;
    }
    call.stdout(output);
  });
}

async function column(call: Call): Promise<void> {
  const { options, operands } = parseOptions(
    call.args,
    "t|table s|separator= o|output-separator= N|table-columns=",
  );
  if (!options.has("t")) throw new NotSimulated("column without -t");
  const [separators] = options.get("s") ?? [];
  const separator =
    separators === undefined
      ? /[ \t]+/
      : new RegExp(`[${separators.replace(/[\\\]^-]/g, "\\$&")}]`);
  const lines = (await allLines(call, operands)).filter((line) => line.trim() !== "");
  const rows = [
    ...(options.get("N") ?? []).map((names) => names.split(",")),
    ...lines.map((line) => (separators === undefined ? line.trim() : line).split(separator)),
  ];
  const widths: number[] = [];
  for (const row of rows)
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length);
  for (const row of rows) {
    const cells = widths.map((width, i) =>
      (row[i] ?? "").padEnd(i === widths.length - 1 ? 0 : width),
    );
    const line = cells.join(options.get("o")?.[0] ?? "  ");
    call.spend(cells.length + line.length / 50);
    call.stdout(`${line}\n`);
  }
}

async function paste(call: Call): Promise<void> {
  const { options, operands } = parseOptions(call.args, "s|serial d|delimiters=");
  const delimiters = unescaped(options.get("d")?.[0] ?? "\t");
  const joined = (cells: readonly string[]) =>
    cells.reduce(
      (line, cell, i) =>
        limited(line + (i > 0 ? (delimiters[(i - 1) % delimiters.length] ?? "") : "") + cell),
      "",
    );
  const names = operands.length > 0 ? operands : ["-"];
  const inputs = new Map<string, string[]>();
  for (const name of new Set(names)) inputs.set(name, await allLines(call, [name]));
  // Each `-` takes the next line of standard input.
  const columns = names.map((name) => (name === "-" ? inputs.get(name)! : [...inputs.get(name)!]));
  if (options.has("s")) return printLines(call, columns.map(joined));
  for (const lines of new Set(columns)) lines.reverse();
  while (columns.some((lines) => lines.length > 0)) {
    call.spend(columns.length);
    call.stdout(`${joined(columns.map((lines) => lines.pop() ?? ""))}\n`);
  }
}

export const columnCommands: Readonly<Record<string, Command>> = { cut, tr, column, paste };
