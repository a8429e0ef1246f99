import { Parser } from "./parser";
import { ShellSyntaxError } from "./syntax";

/**
 * The commands in a pasted text or in a code block of a lesson's `<Cluster>`, each with all the lines that it continues on.
 * As in bash's history, a line that ends with a backslash, `|`, `&&` or `||` is joined with the next.
 * After a syntax error in a command of several lines, the rest of the text belongs to that command, so that no part of it runs alone.
 */
export function commandsIn(block: string): string[] {
  const parser = new Parser(block);
  const commands: string[] = [];
  while (parser.findCommand()) {
    const start = parser.at;
    try {
      parser.skipCommand();
    } catch (error) {
      if (!(error instanceof ShellSyntaxError)) throw error;
      const [line = ""] = block.slice(start).split("\n", 1);
      // The error is confined to its line unless that line starts a here-document or ends in a
      // continuation.
      const isOneLine =
        !error.isIncomplete &&
        parser.at <= start + line.length &&
        !/<<|(?:[|&\\{(]|\bdo|\bthen)\s*$/.test(line.slice(-200));
      parser.at = isOneLine ? start + line.length : block.length;
    }
    let command = "";
    let copied = start;
    for (const [from, to] of parser.continuations.splice(0)) {
      if (from < start) continue;
      command += `${block.slice(copied, from)} `;
      copied = to;
    }
    commands.push((command + block.slice(copied, parser.at)).replace(/\n$/, ""));
  }
  return commands;
}

/** Whether a text ends inside a command, and so continues on the next line. */
export function isUnfinished(text: string): boolean {
  try {
    new Parser(text).parse();
    return false;
  } catch (error) {
    if (error instanceof ShellSyntaxError) return error.isIncomplete;
    throw error;
  }
}
