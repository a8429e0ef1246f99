import { chomp, inputOf, readerOf } from "../input";
import { CommandError, limited, NotSimulated, parseOptions, type Call } from "../process";
import { Pattern, type Match } from "../regexp";

/** A line number, `first~step`, `+count`, `$` or a pattern. */
type Address = string | Pattern;

interface Instruction {
  readonly from: Address | undefined;
  readonly to: Address | undefined;
  readonly isNegated: boolean;
  readonly name: string;
  /** The text of `a`, `i` and `c`, a label, or the replacement of `s` and `y`. */
  text: string;
  /** The flags of `s`, or the characters that `y` replaces. */
  flags: string;
  pattern?: Pattern;
  /** For `{`, the index of its `}`. For a branch, the index of its label. */
  target: number;
  /** The number of the line at which its range began, while the range lasts. */
  rangeStart: number | undefined;
}

const characterEscape = /\\(?:x[\da-fA-F]{1,2}|o[0-7]{1,3}|d\d{1,3}|[^])/g;
const controls: Readonly<Record<string, string>> = {
  a: "\x07",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
};

/** Replaces the escapes that stand for a character, such as `\t` and `\x20`. The others stay as they are. */
const withCharacters = (text: string): string =>
  text.replace(characterEscape, (escape) => {
    const [, kind = "", ...digits] = escape;
    if (kind === "c") throw new NotSimulated("\\c");
    if (digits.length === 0) return controls[kind] ?? escape;
    const code = parseInt(digits.join(""), kind === "x" ? 16 : kind === "o" ? 8 : 10);
    const character = String.fromCharCode(code);
    if (code > 127 || /[\\^$.*+?()[\]{}|&]/.test(character)) throw new NotSimulated(escape);
    return character;
  });

function parse(script: string, isExtended: boolean, spend: Call["spend"]): Instruction[] {
  let at = 0;
  /** The patterns so far, and those of the instruction that is being read. */
  const patterns: Pattern[] = [];
  let firstPatternOfInstruction = 0;
  const invalid = (why: string) => new CommandError(`-e expression #1, char ${at}: ${why}`);

  function take(pattern: RegExp): string | undefined {
    pattern.lastIndex = at;
    const found = pattern.exec(script)?.[0];
    at += found?.length ?? 0;
    return found;
  }

  function readUntil(delimiter: string | undefined, isPattern = false): string {
    let text = "";
    for (
      let piece;
      (piece = take(isPattern ? /\[\^?\]?(?:\[:\w+:\]|[^\][]|\[(?!:))*\]|\\?[^]/y : /\\?[^]/y)) !==
        delimiter || !piece;
    ) {
      if (piece === undefined) throw invalid("unterminated command or address");
      text += piece === `\\${delimiter}` && (isPattern || delimiter !== "&") ? delimiter : piece;
    }
    return withCharacters(text);
  }

  function compilePattern(source: string, flags: string): Pattern {
    if (source) {
      patterns.push(
        new Pattern(source, isExtended ? "extended" : "basic", spend, /i/i.test(flags) ? "i" : ""),
      );
    }
    // An empty pattern stands for the last one that was tried, which is only known here if there is no choice.
    else if (patterns.length > 1 && patterns.length !== firstPatternOfInstruction + 1) {
      throw new NotSimulated("an empty pattern after several others");
    }
    const previous = patterns.at(-1);
    if (!previous) throw invalid("no previous regular expression");
    return previous;
  }

  function address(): Address | undefined {
    const delimiter = take(/\/|\\[^]/y)?.at(-1);
    return delimiter
      ? compilePattern(readUntil(delimiter, true), take(/I?/y)!)
      : take(/\+?\d+(~\d+)?|\$/y);
  }

  const program: Instruction[] = [];
  const blocks: Instruction[] = [];

  while (take(/(?:[\s;]|#.*)*/y) !== undefined && at < script.length) {
    firstPatternOfInstruction = patterns.length;
    const from = address();
    if (take(/ *, *~/y)) throw new NotSimulated("ADDRESS,~N");
    const to = take(/ *, */y) && address();
    if (from === "0" && typeof to !== "object") throw invalid("invalid usage of line address 0");

    const isNegated = take(/ *!? */y)!.includes("!");
    const name = take(/[^]/y) ?? "";
    const instruction: Instruction = {
      from,
      to,
      isNegated,
      name,
      text: "",
      flags: "",
      target: Infinity,
      rangeStart: from === "0" ? 0 : undefined,
    };

    if (name === "{") blocks.push(instruction);
    else if (name === "}") {
      if (blocks.length === 0) throw invalid("unexpected `}'");
      blocks.pop()!.target = program.length;
    } else if (name === "s" || name === "y") {
      const delimiter = take(/[^]/y);
      const source = readUntil(delimiter, name === "s");
      instruction.text = readUntil(delimiter);
      instruction.flags = name === "y" ? source.replaceAll("\\\\", "\\") : take(/\w*/y)!;
      if (name === "y") instruction.text = instruction.text.replaceAll("\\\\", "\\");
      if (name === "s" && /(?<!\d)0+(?!\d)/.test(instruction.flags))
        throw invalid("number option to `s' command may not be zero");
      if (
        name === "y" &&
        Array.from(instruction.flags).length !== Array.from(instruction.text).length
      )
        throw invalid("strings for `y' command are different lengths");
      if (name === "s" && /[mMew]/.test(instruction.flags))
        throw new NotSimulated(`s///${instruction.flags}`);
      if (name === "s" && /[^gpiI\d]/.test(instruction.flags))
        throw invalid("unknown option to `s'");
      if (name === "s") instruction.pattern = compilePattern(source, instruction.flags);
    } else if (/[aic]/.test(name)) {
      take(/ *(\\\n|\\(?=[^\n]))?/y);
      instruction.text = take(/(?:\\[^]|[^\n])*/y)!.replace(
        /\\([^])/g,
        (_, sign: string) => ({ n: "\n", t: "\t" })[sign] ?? sign,
      );
    } else if (/[:btTqQ]/.test(name)) instruction.text = take(/[^;\n}]*/y)!.trim();
    else if (/[rRwWelzF]/.test(name)) throw new NotSimulated(`the command ${name}`);
    else if (!/[pPdDnNgGhHx=]/.test(name))
      throw invalid(name ? `unknown command: \`${name}'` : "missing command");

    if (name !== "{" && take(/ *(?=[;\n}#]|$)/y) === undefined)
      throw invalid("extra characters after command");
    program.push(instruction);
  }

  if (blocks.length > 0) throw invalid("unmatched `{'");
  for (const instruction of program.filter(({ name, text }) => /[btT]/.test(name) && text)) {
    instruction.target = program.findIndex(
      ({ name, text }) => name === ":" && text === instruction.text,
    );
    if (instruction.target < 0)
      throw invalid(`can't find label for jump to \`${instruction.text}'`);
  }
  return program;
}

/** The replacement of `s`, with `&`, `\1`, and the changes of case `\U`, `\L`, `\u`, `\l` and `\E`. */
function replacementFor(template: string, { groups }: Match): string {
  let mode = "E";
  let nextCharCase = "";
  const changeCase = (text: string, how: string) =>
    /u/i.test(how) ? text.toUpperCase() : /l/i.test(how) ? text.toLowerCase() : text;
  return template.replace(/\\([^])|&|[^\\&]+/g, (all, sign: string = "") => {
    if (/[ULE]/.test(sign)) return ((mode = sign), "");
    if (/[ul]/.test(sign)) return ((nextCharCase = sign), "");
    if (/\d/.test(sign) && Number(sign) >= groups.length)
      throw new CommandError(`invalid reference ${all} on \`s' command's RHS`);
    const text = changeCase(
      all === "&" || /\d/.test(sign) ? (groups[Number(sign)] ?? "") : sign || all,
      mode,
    );
    const result = changeCase(text.slice(0, 1), nextCharCase) + text.slice(1);
    nextCharCase = "";
    return result;
  });
}

const transliterated = (text: string, from: readonly string[], to: readonly string[]): string =>
  Array.from(text, (sign) => to[from.indexOf(sign)] ?? sign).join("");

/** Runs a program on one stream, and returns the exit code. */
async function edit(
  call: Call,
  program: readonly Instruction[],
  names: readonly string[],
  isQuiet: boolean,
  write: (text: string) => void,
): Promise<number> {
  const read = readerOf(call, names, 2);
  let patternSpace = "";
  let holdSpace = "";
  let lineNumber = 0;
  let appended = "";
  let hasReplaced = false;
  let hasEnding = true;
  let needsLineBreak = false;
  /** The next line is only read ahead when `$` asks, so that a stream's lines are printed as they arrive. */
  let nextLine: Promise<string | undefined> | undefined;
  const isLast = async () => (await (nextLine ??= read())) === undefined;

  function print(text: string, ends = true): void {
    write((needsLineBreak ? "\n" : "") + text + (ends ? "\n" : ""));
    needsLineBreak = !ends;
  }

  async function readNextLine(keeps = false): Promise<boolean> {
    if (appended) print(chomp(appended));
    const line = await (nextLine ?? read());
    [nextLine, appended] = [undefined, ""];
    if (line === undefined) return false;
    [patternSpace, hasEnding] = [
      limited((keeps ? `${patternSpace}\n` : "") + chomp(line)),
      line.endsWith("\n"),
    ];
    lineNumber++;
    return true;
  }

  async function isAt(address: Address): Promise<boolean> {
    if (typeof address !== "string") return address.test(patternSpace);
    const [first = 0, step = 0] = address.split("~").map(Number);
    return address === "$"
      ? isLast()
      : step > 0
        ? lineNumber >= first && (lineNumber - first) % step === 0
        : lineNumber === first;
  }

  async function applies(instruction: Instruction): Promise<boolean> {
    const { from, to } = instruction;
    if (!from || !to) return !from || isAt(from);
    const isStart = instruction.rangeStart === undefined;
    if (isStart && !(await isAt(from))) return false;
    instruction.rangeStart ??= lineNumber;
    const isEnd =
      typeof to === "string" && to !== "$"
        ? lineNumber >= Number(to) + (to[0] === "+" ? instruction.rangeStart : 0)
        : (!isStart || to === "$") && (await isAt(to));
    if (isEnd) instruction.rangeStart = undefined;
    return true;
  }

  for (let keepsSpace = false; keepsSpace || (await readNextLine());) {
    let prints = !isQuiet;
    keepsSpace = hasReplaced = false;

    for (let i = 0; i < program.length; i++) {
      const instruction = program[i]!;
      const { name, text, flags } = instruction;
      call.spend(3 + patternSpace.length / 100);
      if ((await applies(instruction)) === instruction.isNegated) {
        if (name === "{") i = instruction.target;
        continue;
      }

      if (name === "s") {
        const first = Number(/\d+/.exec(flags)?.[0] ?? 1);
        let isChanged = false;
        patternSpace = instruction.pattern!.replace(patternSpace, (match, n) =>
          n === first || (n > first && flags.includes("g"))
            ? ((isChanged = true), replacementFor(text, match))
            : undefined,
        );
        hasReplaced ||= isChanged;
        if (isChanged && flags.includes("p")) print(patternSpace, hasEnding);
      } else if (name === "y")
        patternSpace = transliterated(patternSpace, Array.from(flags), Array.from(text));
      else if (name === "p") print(patternSpace, hasEnding);
      else if (name === "P") print(patternSpace.split("\n", 1)[0]!);
      else if (name === "=") print(String(lineNumber));
      else if (name === "i") print(text);
      else if (name === "a") appended = limited(`${appended}${text}\n`);
      else if (name === "h" || name === "H")
        holdSpace = limited(name === "H" ? `${holdSpace}\n${patternSpace}` : patternSpace);
      else if (name === "g" || name === "G")
        patternSpace = limited(name === "G" ? `${patternSpace}\n${holdSpace}` : holdSpace);
      else if (name === "x") [patternSpace, holdSpace] = [holdSpace, patternSpace];
      else if (name === "c" || name === "d" || name === "D") {
        if (name === "c" && instruction.rangeStart === undefined) print(text);
        keepsSpace = name === "D" && patternSpace.includes("\n");
        [patternSpace, prints, i] = [
          patternSpace.slice(patternSpace.indexOf("\n") + 1),
          false,
          Infinity,
        ];
      } else if (name === "n" || name === "N") {
        if (await isLast()) break;
        if (name === "n" && prints) print(patternSpace);
        await readNextLine(name === "N");
      } else if (name === "q" || name === "Q") {
        if (name === "q" && prints) print(patternSpace, hasEnding);
        if (name === "q" && appended) print(chomp(appended));
        return Number(text) || 0;
      } else if (name === "b" || name === "t" || name === "T") {
        if (name === "b" || hasReplaced === (name === "t")) i = instruction.target;
        hasReplaced &&= name === "b";
      }
    }

    if (prints) print(patternSpace, hasEnding);
  }
  return 0;
}

export async function sed(call: Call): Promise<number> {
  const suffix = call.args.map((arg) => /^(?:-i|--in-place=)(.+)/.exec(arg)?.[1]).find(Boolean);
  const args = call.args.map((arg) => arg.replace(/^-i.+/, "-i"));
  const { options, operands } = parseOptions(
    args,
    "n|quiet|silent e|expression= f|file= E|r|regexp-extended i|in-place u|unbuffered",
  );
  if (options.has("f") && options.has("e")) throw new NotSimulated("-f together with -e");
  const scripts = options.has("f")
    ? [await inputOf(call, options.get("f")!)]
    : (options.get("e") ?? operands.splice(0, 1));
  if (scripts.length === 0) throw new CommandError("usage: sed [-nEi] SCRIPT [FILE]...");
  const run = (names: readonly string[], write: (text: string) => void) =>
    edit(
      call,
      parse(scripts.join("\n"), options.has("E"), call.spend),
      names,
      options.has("n") || /^#n(\n|$)/.test(scripts[0]!),
      write,
    );
  if (!options.has("i")) return run(operands, call.stdout);
  if (operands.length === 0) throw new CommandError("no input files");
  for (const name of operands) {
    let output = "";
    await run([name], (text) => void (output = limited(output + text)));
    if (suffix) call.files.write(call.path(name + suffix), await inputOf(call, [name]));
    call.files.write(call.path(name), output);
  }
  return 0;
}
