/** Up to release 0.3, the terminal refused interactive commands. The rest of such a recording relies on that. */
import { ExplainedError } from "@/cluster/basics/explained-error";
import { commandOf, hasFlag } from "./kubectl-words";

export function refuseInteractive(args: readonly string[]): void {
  const name = commandOf(args);
  const attaches = name === "run" && hasFlag(args, /^(-[it]+|--(rm|stdin|tty|attach)\b.*)$/);
  if (!attaches && !["attach", "debug", "port-forward"].includes(name)) return;
  throw new ExplainedError({
    en: `this use of "kubectl ${name}" was not available when the command was recorded.`,
    zh: `录制这条命令时，还不支持这样使用 kubectl ${name}。`,
  });
}
