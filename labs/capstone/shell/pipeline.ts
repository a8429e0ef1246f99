import { parse } from "shell-quote";
import { ExplainedError, integer } from "../kubectl/command";
import { parseFlags } from "../kubectl/flags";
import { refuseStrangeSigns } from "./signs";

const unsupported = (what: string) =>
  new ExplainedError({
    en: `this shell doesn't support "${what}". It has quotes, "> FILE", and pipes to grep, head, tail and wc -l.`,
    zh: `这个 shell 不支持“${what}”。它支持引号、“> 文件”，以及接 grep、head、tail、wc -l 的管道。`,
  });

/** Splits `kubectl get pods | grep web > out.txt`. */
export function parsePipeline(line: string): {
  argv: string[];
  filters: string[][];
  file?: string;
} {
  const bare = line.replace(/\\.|'[^']*'|"(?:\\.|[^"\\])*"|#.*/g, "");
  refuseStrangeSigns(bare);
  if (/['"]/.test(bare))
    throw new ExplainedError({ en: "a quote is not closed", zh: "有引号没有闭合" });
  const argv: string[] = [];
  const filters: string[][] = [];
  const tokens = parse(line, (name) => `$${name}`);
  for (const [i, token] of tokens.entries()) {
    const words = filters.at(-1) ?? argv;
    const next = tokens[i + 1];
    if (typeof token === "string") words.push(token);
    else if ("comment" in token) break;
    else if (token.op === "glob") words.push(token.pattern);
    else if (token.op === "|") filters.push([]);
    else if (token.op === ">" && typeof next === "string" && i === tokens.length - 2)
      return { argv, filters, file: next };
    else throw unsupported(token.op);
  }
  return { argv, filters };
}

export interface Sink {
  write(text: string): void;
  end(): void;
}

function byLine(next: Sink, onLine: (line: string) => unknown, onEnd = () => {}): Sink {
  let rest = "";
  return {
    write(text) {
      const lines = (rest + text).split("\n");
      rest = lines.pop() ?? "";
      lines.forEach((line) => onLine(line));
    },
    end() {
      if (rest) onLine(rest);
      onEnd();
      next.end();
    },
  };
}

/** Puts a filter in front of `next`. */
export function piped(next: Sink, argv: readonly string[]): Sink {
  const print = (line: string | number) => next.write(`${line}\n`);
  const {
    args: [name, argument],
    values,
    unknown,
  } = parseFlags(argv, argv[0] === "grep" ? "i|i v|v E|E A|A=" : "n|n= l|l");
  if (unknown.length > 0) throw unsupported(argv.join(" "));
  let count = 0;
  if (name === "grep" && argument !== undefined) {
    const pattern = new RegExp(argument, values.has("i") ? "i" : "");
    const after = integer(values.get("A")?.[0] ?? "0");
    return byLine(next, (line) => {
      if (pattern.test(line) !== values.has("v")) count = after + 1;
      if (count-- > 0) print(line);
    });
  }
  if (name === "wc" && values.has("l"))
    return byLine(
      next,
      () => count++,
      () => print(count),
    );
  if (name !== "head" && name !== "tail") throw unsupported(argv.join(" "));
  const limit = Math.abs(integer(values.get("n")?.[0] ?? argument ?? "10"));
  if (name === "head") return byLine(next, (line) => count++ < limit && print(line));
  const last: string[] = [];
  return byLine(
    next,
    (line) => last.push(line) > limit && last.shift(),
    () => last.forEach(print),
  );
}
