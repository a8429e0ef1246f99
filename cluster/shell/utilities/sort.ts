import { order } from "../conditions";
import { allLines, eachLine, printLines } from "../input";
import { CommandError, NotSimulated, parseOptions, type Call } from "../process";

/** A line's sort key. Its items are compared one after another. */
type Key = readonly (string | number)[];

function compare(a: Key, b: Key): number {
  for (let i = 0; i < a.length && i < b.length; i++) if (a[i] !== b[i]) return order(a[i], b[i]);
  return a.length - b.length;
}

function keyOf(text: string, flags: string): Key {
  const [, digits = "", unit = ""] = /^\s*(-?\d*\.?\d*)(.?)/.exec(text)!;
  const number = Number(digits) || 0;
  if (flags.includes("h"))
    return [Math.sign(number) * (unit ? "KMGTPE".indexOf(unit.replace("k", "K")) + 1 : 0), number];
  if (flags.includes("n")) return [number];
  if (flags.includes("g")) return [Number.isNaN(parseFloat(text)) ? -Infinity : parseFloat(text)];
  if (flags.includes("V"))
    return text.split(/(\d+)/).map((piece, i) => (i % 2 === 1 ? Number(piece) : piece));
  return [flags.includes("f") ? text.toUpperCase() : text];
}

/** A key such as `2`, `2,2n` or `1.3`. Without a separator, a field includes the blanks before it. */
function fieldKey(
  spec: string,
  globalFlags: string,
  separator: string | undefined,
): { flags: string; of(line: string): Key } {
  const [, from, offset = "1", first = "", to, last = ""] =
    /^([1-9]\d*)(?:\.([1-9]\d*))?([bfghnrV]*)(?:,([1-9]\d*)([bfghnrV]*))?$/.exec(spec) ?? [];
  if (!from) throw new NotSimulated(`the key ${spec}`);
  const flags = first + last || globalFlags;
  return {
    flags,
    of(line) {
      const fields = separator ? line.split(separator) : line.split(/(?<![ \t])(?=[ \t])/);
      const text = fields
        .slice(Number(from) - 1, to ? Number(to) : undefined)
        .join(separator ?? "");
      return keyOf(
        (flags.includes("b") ? text.trimStart() : text).slice(Number(offset) - 1),
        flags,
      );
    },
  };
}

export async function sort(call: Call): Promise<void> {
  const { options, operands } = parseOptions(
    call.args,
    "n|numeric-sort r|reverse h|human-numeric-sort g V|version-sort f|ignore-case b u|unique s|stable k|key= t|field-separator=",
  );
  const [separator] = options.get("t") ?? [];
  if (separator !== undefined && separator.length !== 1)
    throw new CommandError(`multi-character tab '${separator}'`, 2);
  const flags = [...options.keys()].filter((name) => "bfghnrV".includes(name)).join("");
  const keys = (options.get("k") ?? ["1"]).map((spec) => fieldKey(spec, flags, separator));
  const lines = await allLines(call, operands, 2);
  call.spend(lines.length * keys.length * 20);
  const rows = lines.map((line) => ({ line, values: keys.map((key) => key.of(line)) }));
  type Row = (typeof rows)[number];
  function byKeys(a: Row, b: Row): number {
    for (let i = 0; i < keys.length; i++) {
      const result = compare(a.values[i]!, b.values[i]!);
      if (result !== 0) return keys[i]!.flags.includes("r") ? -result : result;
    }
    return 0;
  }
  const direction = options.has("u") || options.has("s") ? 0 : options.has("r") ? -1 : 1;
  rows.sort((a, b) => byKeys(a, b) || direction * order(a.line, b.line));
  printLines(
    call,
    rows
      .filter((row, i) => !options.has("u") || i === 0 || byKeys(rows[i - 1]!, row) !== 0)
      .map(({ line }) => line),
  );
}

export async function uniq(call: Call): Promise<void> {
  const { options, operands } = parseOptions(
    call.args,
    "c|count d|repeated u|unique i|ignore-case",
  );
  if (operands.length > 1) throw new NotSimulated("uniq INPUT OUTPUT");
  const folded = (line: string) => (options.has("i") ? line.toLowerCase() : line);
  const needsCount = ["c", "d", "u"].some((name) => options.has(name));
  let first = "";
  let count = 0;
  function finishGroup(): void {
    if (needsCount && count > 0 && !options.has(count > 1 ? "u" : "d"))
      call.stdout(`${options.has("c") ? `${String(count).padStart(7)} ` : ""}${first}\n`);
  }
  await eachLine(call, operands, (line) => {
    if (count > 0 && folded(line) === folded(first)) return void count++;
    finishGroup();
    [first, count] = [line, 1];
    if (!needsCount) call.stdout(`${line}\n`);
  });
  finishGroup();
}
