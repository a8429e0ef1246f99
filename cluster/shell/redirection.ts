import type { Expansion } from "./expansion";
import type { Redirect } from "./parser";
import { CommandError, linesFrom, NotSimulated, type Call, type Streams } from "./process";

type Place = Pick<Call, "files" | "path" | "terminal">;

/** A function that appends to a file, or to the stream that its name stands for. */
export function writerTo(
  name: string,
  appends: boolean,
  { files, path }: Place,
  streams: Streams,
): (text: string) => void {
  const file = path(name);
  if (file === "/dev/stdout") return streams.stdout;
  if (file === "/dev/stderr") return (text) => streams.stderr(text, true);
  files.write(file, appends ? (files.read(file) ?? "") : "");
  return (text) => files.write(file, (files.read(file) ?? "") + text);
}

export function contentOf({ files, path }: Place, name: string, exitCode = 1): string {
  const text = files.read(path(name));
  if (text !== undefined) return text;
  const why = files.list(path(name)) ? "Is a directory" : "No such file or directory";
  throw new CommandError(`can't open '${name}': ${why}`, exitCode);
}

/**
 * Runs a command with its redirections. In the terminal, `>` empties an existing file only when the command writes to it, or ends
 * without an error message. A mistyped command therefore doesn't destroy the student's manifest.
 */
export async function withRedirects(
  redirects: readonly Redirect[],
  place: Place,
  expansion: Expansion,
  outerStreams: Streams,
  run: (streams: Streams) => Promise<number>,
): Promise<number> {
  let hasError = false;
  const streams = { ...outerStreams };
  streams.stderr = (text, isWarning) => {
    hasError ||= !isWarning;
    outerStreams.stderr(text, isWarning);
  };
  const deferredOpens: (() => unknown)[] = [];
  for (const { operator, descriptor, target } of redirects) {
    if (operator.startsWith("<<")) {
      const text = (await expansion.text(target)) + (operator === "<<<" ? "\n" : "");
      Object.assign(streams, { readLine: linesFrom(text), isTerminal: false });
      continue;
    }
    const [name, another] = await expansion.fields([target]);
    if (name === undefined || another !== undefined) throw new CommandError("ambiguous redirect");
    if (operator === "<") {
      Object.assign(streams, { readLine: linesFrom(contentOf(place, name)), isTerminal: false });
      continue;
    }
    if (operator === ">&" && /^([03-9]|-)$/.test(name)) throw new NotSimulated(`>&${name}`);
    const stream =
      operator === ">&"
        ? ({ 1: "/dev/stdout", 2: "/dev/stderr" } as Record<string, string>)[name]
        : undefined;
    const before = { ...streams };
    let writer: ((text: string) => void) | undefined;
    const open = () => (writer ??= writerTo(stream ?? name, operator === ">>", place, before));
    if (place.terminal && !stream && place.files.read(place.path(name))) deferredOpens.push(open);
    else open();
    const write = (text: string) => open()(text);
    if (descriptor !== "2") streams.stdout = write;
    if (descriptor === "2" || descriptor === "&" || (operator === ">&" && !stream))
      streams.stderr = write;
  }
  const status = await run(streams);
  if (status === 0 || !hasError) for (const open of deferredOpens) open();
  return status;
}
