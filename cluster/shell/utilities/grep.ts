import { allLines, eachLine } from "../input";
import { CommandError, NotSimulated, numberOf, parseOptions, type Call } from "../process";
import { escapePattern, Pattern, translateRegExp } from "../regexp";

const spec = [
  "E|extended-regexp F|fixed-strings P|perl-regexp G e|regexp= f|file= i|ignore-case v|invert-match w|word-regexp x|line-regexp",
  "c|count l|files-with-matches L o|only-matching q|quiet|silent s m|max-count= n|line-number H h r|R|recursive",
  "A|after-context= B|before-context= C|context= line-buffered color|colour a|text",
].join(" ");

/** The files in and below a path. */
const filesBelow = (call: Call, name: string): string[] =>
  call.files
    .list(call.path(name))
    ?.flatMap((one) => filesBelow(call, name ? `${name.replace(/\/$/, "")}/${one}` : one)) ?? [
    name,
  ];

export async function grep(call: Call): Promise<number> {
  if (call.args.includes("--color=always")) throw new NotSimulated("--color=always");
  const { options, operands } = parseOptions(
    call.args.map((arg, i) =>
      // `-3` is short for `-C3`, unless it is the value of the previous option.
      /^-[eABCm]?-?$/.test(call.args[i - 1] ?? "") ? arg : arg.replace(/^-(?=\d+$)/, "-C"),
    ),
    spec,
  );

  const patternArgs =
    options.has("e") || options.has("f") ? (options.get("e") ?? []) : operands.splice(0, 1);
  if (patternArgs.length === 0 && !options.has("f"))
    throw new CommandError("usage: grep [OPTION]... PATTERN [FILE]...", 2);
  const sources = [
    ...patternArgs.flatMap((one) => one.split("\n")),
    ...(options.has("f") ? await allLines(call, options.get("f")!, 2) : []),
  ];
  const dialect = options.has("P") ? "perl" : options.has("E") ? "extended" : "basic";
  const alternatives = sources
    .map((one) => (options.has("F") ? escapePattern(one) : translateRegExp(one, dialect)))
    .join("|");
  const source = options.has("x")
    ? `^(?:${alternatives})$`
    : options.has("w") && !options.has("o")
      ? `(?:^|\\W)(?:${alternatives})(?:\\W|$)`
      : alternatives;
  const pattern = new Pattern(
    source,
    "perl",
    call.spend,
    options.has("i") ? "i" : "",
    dialect !== "perl",
  );

  const numericOption = (name: string, otherwise: string) =>
    numberOf(options.get(name)?.at(-1) ?? otherwise);
  const context = options.get("C")?.at(-1) ?? "0";
  const after = numericOption("A", context);
  const before = numericOption("B", context);
  const hasGroups = ["A", "B", "C"].some((name) => options.has(name));
  const endsAtFirst = ["q", "l", "L"].some((name) => options.has(name));
  const maxMatches = endsAtFirst ? 1 : options.has("m") ? numericOption("m", "") : Infinity;

  const names = options.has("r")
    ? (operands.length > 0 ? operands : [""]).flatMap((name) => filesBelow(call, name))
    : operands;
  const showsName =
    options.has("H") || (!options.has("h") && (names.length > 1 || names[0] !== operands[0]));
  let total = 0;
  let hasFailed = false;
  let hasPrinted = false;

  async function search(name: string): Promise<void> {
    const label = name === "-" ? "(standard input)" : name;
    let number = 0;
    let matches = 0;
    let trailingLeft = 0;
    let lastPrintedLine = -1;
    const leadingLines: string[] = [];

    function print(text: string, at: number, separator: string): void {
      if (hasGroups && hasPrinted && at > lastPrintedLine + 1) call.stdout("--\n");
      [lastPrintedLine, hasPrinted] = [at, true];
      call.stdout(
        `${showsName ? label + separator : ""}${options.has("n") ? at + separator : ""}${text}\n`,
      );
    }

    function onLine(line: string): boolean {
      number++;
      if (matches < maxMatches && (sources.length > 0 && pattern.test(line)) !== options.has("v")) {
        matches++;
        if (endsAtFirst || options.has("c")) return matches < maxMatches;
        if (options.has("o")) {
          for (const { start, end, groups } of pattern.findAll(line)) {
            if (
              end > start &&
              !(options.has("w") && /\w/.test(line.charAt(start - 1) + line.charAt(end)))
            )
              print(groups[0]!, number, ":");
          }
          return matches < maxMatches;
        }
        for (const [i, one] of leadingLines.entries())
          print(one, number - leadingLines.length + i, "-");
        print(line, number, ":");
        [leadingLines.length, trailingLeft] = [0, after];
      } else if (trailingLeft-- > 0) print(line, number, "-");
      else if (leadingLines.push(line) > before) leadingLines.shift();
      return matches < maxMatches || trailingLeft > 0;
    }

    await eachLine(call, [name], onLine, 2);
    total += matches;
    if (options.has("q")) return;
    if (options.has(matches > 0 ? "l" : "L")) call.stdout(`${label}\n`);
    else if (options.has("c")) call.stdout(`${showsName ? `${label}:` : ""}${matches}\n`);
  }

  for (const name of names.length > 0 ? names : ["-"]) {
    try {
      await search(name);
    } catch (error) {
      if (!(error instanceof CommandError) || name === "-") throw error;
      if (!options.has("s")) call.stderr(`grep: ${error.message}\n`);
      hasFailed = true;
    }
  }
  return hasFailed && !(options.has("q") && total > 0) ? 2 : total > 0 ? 0 : 1;
}
