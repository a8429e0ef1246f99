import { ExplainedError } from "@/cluster/basics/explained-error";

/** Replaces the words `!!`, `!$`, `!3` and `!-2` in the first line of a command, outside quotes. */
export const withHistory = (command: string, history: readonly string[]): string =>
  command.replace(
    // Escapes, quoted text, a comment and the later lines are matched only to skip them. The last
    // alternative captures what follows the `!`.
    /\\[^]|'[^']*'|"(?:\\[^]|[^"\\])*"|(?<!\S)#.*|\n[^]*|(?<![^\s(|;&])!(!|\$|-?\d+)/g,
    (match, event?: string) => {
      if (event === undefined) return match;
      const found = /\d/.test(event)
        ? history[(event[0] === "-" ? history.length : -1) + Number(event)]
        : history.at(-1);
      if (found === undefined) {
        throw new ExplainedError({
          en: `${match}: event not found`,
          zh: `历史记录里没有 ${match}`,
        });
      }
      return event === "$" ? (found.match(/(?:'[^']*'|"[^"]*"|\S)+/g)?.at(-1) ?? "") : found;
    },
  );
