/** The commands that select, count or encode lines. */
import { decodeBase64, encodeBase64, utf8Bytes } from "@/cluster/basics/serializer/base64";
import { allLines, eachLine, inputOf, printLines } from "../input";
import { CommandError, linesOf, numberOf, parseOptions, type Call, type Command } from "../process";

/** Turns `-5` into `-n5`, unless it is the value of `-n` or `-c`. */
const withLineCount = (args: readonly string[]) =>
  args.map((arg, i) => (/^-[nc]$/.test(args[i - 1] ?? "") ? arg : arg.replace(/^-(?=\d+$)/, "-n")));

/** Runs `head` or `tail` on each file, with a heading if there are several. */
async function perFile(
  call: Call,
  names: readonly string[],
  run: (names: string[]) => Promise<void>,
): Promise<void> {
  if (names.length === 0) return run([]);
  for (const [i, name] of names.entries()) {
    if (names.length > 1) call.stdout(`${i > 0 ? "\n" : ""}==> ${name} <==\n`);
    await run([name]);
  }
}

function head(call: Call): Promise<void> {
  const { options, operands } = parseOptions(withLineCount(call.args), "n|lines= c|bytes=");
  const count = numberOf((options.get("c") ?? options.get("n"))?.at(-1) ?? "10");
  return perFile(call, operands, async (names) => {
    let left = count;
    if (count < 0) {
      const text = await inputOf(call, names);
      call.stdout(options.has("c") ? text.slice(0, count) : linesOf(text).slice(0, count).join(""));
    } else if (count > 0) {
      await eachLine(call, names, (line, ending) => {
        call.stdout((line + ending).slice(0, options.has("c") ? left : undefined));
        return (left -= options.has("c") ? line.length + 1 : 1) > 0;
      });
    }
  });
}

async function tail(call: Call): Promise<void> {
  const args = withLineCount(call.args).map((arg, i) =>
    i === 0 ? arg.replace(/^(?=\+\d+$)/, "-n") : arg,
  );
  const { options, operands } = parseOptions(args, "n|lines= c|bytes= f|F");
  const countText = (options.get("c") ?? options.get("n"))?.at(-1) ?? "10";
  const count = Math.abs(numberOf(countText));
  const isFromStart = countText[0] === "+";
  const [name] = operands;
  const current = () => call.files.read(call.path(name!));
  const isFollowing = options.has("f") && name !== undefined;
  if (!isFollowing || current() !== undefined) {
    await perFile(call, operands, async (names) => {
      let number = 0;
      if (isFromStart && !options.has("c")) {
        return eachLine(
          call,
          names,
          (line, ending) => void (++number >= count && call.stdout(line + ending)),
        );
      }
      const text = await inputOf(call, names);
      const items = options.has("c") ? text.split("") : linesOf(text);
      call.stdout(
        items.slice(Math.max(0, isFromStart ? count - 1 : items.length - count)).join(""),
      );
    });
  }
  for (let text = isFollowing && (current() ?? ""); text !== false;) {
    await call.sleep(name === "/dev/null" ? Infinity : 1_000);
    const next = current() ?? "";
    call.stdout(next.startsWith(text) ? next.slice(text.length) : next);
    text = next;
  }
}

const counters: Readonly<Record<string, (text: string) => number>> = {
  l: (text) => text.split("\n").length - 1,
  w: (text) => text.split(/\s+/).filter(Boolean).length,
  m: (text) => Array.from(text).length,
  c: (text) => (/[^ -~\n\t]/.test(text) ? utf8Bytes(text) : text).length,
};

async function wc(call: Call): Promise<void> {
  const { options, operands } = parseOptions(call.args, "l|lines w|words m|chars c|bytes");
  const kinds =
    options.size > 0 ? Object.keys(counters).filter((kind) => options.has(kind)) : ["l", "w", "c"];
  const rows: [text: string, name: string][] = [];
  for (const name of operands.length > 0 ? operands : [""])
    rows.push([await inputOf(call, name ? [name] : []), name]);
  const all = rows.map(([text]) => text).join("");
  const width =
    kinds.length === 1 && rows.length === 1
      ? 0
      : operands.length === 0
        ? 7
        : String(counters.c!(all)).length;
  if (rows.length > 1) rows.push([all, "total"]);
  printLines(
    call,
    rows.map(([text, name]) =>
      [...kinds.map((kind) => String(counters[kind]!(text)).padStart(width)), name]
        .join(" ")
        .trimEnd(),
    ),
  );
}

async function cat(call: Call): Promise<number> {
  const { options, operands } = parseOptions(call.args, "n|number");
  let number = 0;
  let status = 0;
  for (const name of operands.length > 0 ? operands : ["-"]) {
    try {
      await eachLine(call, [name], (line, ending) =>
        call.stdout((options.has("n") ? `${String(++number).padStart(6)}\t` : "") + line + ending),
      );
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      call.stderr(`cat: ${error.message}\n`);
      status = error.exitCode;
    }
  }
  return status;
}

async function base64(call: Call): Promise<void> {
  const { options, operands } = parseOptions(call.args, "d|decode w|wrap=");
  const input = await inputOf(call, operands);
  call.spend(input.length);
  const output = options.has("d") ? decodeBase64(input) : encodeBase64(input);
  if (output === undefined) throw new CommandError("invalid input");
  const width = options.has("d") ? 0 : numberOf(options.get("w")?.[0] ?? "76");
  if (width < 1) return call.stdout(output);
  for (let at = 0; at < output.length; at += width)
    call.stdout(`${output.slice(at, at + width)}\n`);
}

/** The terminal has no pager, so `less` and `more` print everything, and their options have nothing to change. */
const pager: Command = (call) =>
  cat({ ...call, args: call.args.filter((arg) => !/^[-+]./.test(arg)) });

export const lineCommands: Readonly<Record<string, Command>> = {
  cat,
  head,
  tail,
  wc,
  base64,
  less: pager,
  more: pager,
  tac: async (call) =>
    printLines(call, (await allLines(call, parseOptions(call.args, "").operands)).reverse()),
  rev: (call) =>
    eachLine(call, parseOptions(call.args, "").operands, (line, ending) =>
      call.stdout(Array.from(line).reverse().join("") + ending),
    ),
  nl(call) {
    let number = 0;
    return eachLine(call, parseOptions(call.args, "").operands, (line) =>
      call.stdout(line ? `${String(++number).padStart(6)}\t${line}\n` : "       \n"),
    );
  },
  envsubst(call) {
    const [shellFormat] = parseOptions(call.args, "").operands;
    const reference = /\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g;
    const names =
      shellFormat === undefined
        ? undefined
        : [...shellFormat.matchAll(reference)].map(([, bare, braced]) => bare ?? braced);
    const valueOf = (all: string, bare?: string, braced = bare) =>
      names?.includes(braced) === false ? all : (call.env.get(braced!) ?? "");
    return eachLine(call, [], (line, ending) =>
      call.stdout(line.replace(reference, valueOf) + ending),
    );
  },
};
