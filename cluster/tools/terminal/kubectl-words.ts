/** What the shell has to know about a kubectl command before it runs it. */
import { globalFlags, parseFlags } from "../kubectl/flags";

/** The empty word is the value of a flag at the end, which kubectl itself will complain about. */
export const commandOf = (args: readonly string[]): string =>
  parseFlags([...args, ""], globalFlags).args[0] ?? "";

export const hasFlag = (args: readonly string[], flag: RegExp): boolean =>
  args.slice(0, args.includes("--") ? args.indexOf("--") : undefined).some((arg) => flag.test(arg));

/** kubectl takes standard input only when it is told to, which leaves a `while read` loop its lines. */
export const readsInput = (args: readonly string[]): boolean =>
  hasFlag(args, /^(-f=?|.*=)?-$/) ||
  (["exec", "attach", "run", "debug"].includes(commandOf(args)) &&
    hasFlag(args, /^(-[qt]*i[qt]*|--stdin(=true)?)$/));
