import { limited, linesOf, type Call } from "./process";
import { contentOf } from "./redirection";

/** Reads the named files line by line, or standard input if there are none. Each line has its line break. */
export function readerOf(
  call: Call,
  names: readonly string[],
  exitCode = 1,
): () => Promise<string | undefined> {
  const waiting = names.length > 0 ? [...names] : ["-"];
  let lines: string[] = [];
  let next = 0;
  let isStdin = false;
  return async () => {
    for (;;) {
      const line = isStdin ? await call.readLine() : lines[next++];
      call.spend(2 + (line?.length ?? 0) / 50);
      if (line !== undefined) return line;
      const name = waiting.shift();
      if (name === undefined) return undefined;
      isStdin = name === "-" || name === "/dev/stdin";
      if (!isStdin) [lines, next] = [linesOf(contentOf(call, name, exitCode)), 0];
    }
  };
}

export const chomp = (line: string): string => (line.endsWith("\n") ? line.slice(0, -1) : line);

/** Passes on each line as it arrives, without its line break, until `onLine` returns false. */
export async function eachLine(
  call: Call,
  names: readonly string[],
  onLine: (line: string, ending: string) => unknown,
  exitCode = 1,
): Promise<void> {
  const read = readerOf(call, names, exitCode);
  for (let line; (line = await read()) !== undefined;)
    if (onLine(chomp(line), line.endsWith("\n") ? "\n" : "") === false) return;
}

/** The text of the named files, or of standard input if there are none. */
export async function inputOf(call: Call, names: readonly string[], exitCode = 1): Promise<string> {
  let text = "";
  await eachLine(call, names, (line, ending) => (text = limited(text + line + ending)), exitCode);
  return text;
}

export const allLines = async (
  call: Call,
  names: readonly string[],
  exitCode = 1,
): Promise<string[]> => {
  const lines: string[] = [];
  for (const name of names.length > 0 ? names : ["-"])
    for (const line of linesOf(await inputOf(call, [name], exitCode))) lines.push(chomp(line));
  return lines;
};

export function printLines({ stdout }: Call, lines: readonly (string | number)[]): void {
  if (lines.length > 0) stdout(`${lines.join("\n")}\n`);
}
