import { isShell } from "@/cluster/shell/shell-names";
import type { Commands, Invocation } from "./command";
import { ExplainedError } from "@/cluster/basics/explained-error";
import { ExitError } from "./errors";
import { defaultContainer, podOf } from "./logs";
import { canUseTty, connect } from "./remote-command";
import { targets } from "./targets";

async function exec(call: Invocation): Promise<void> {
  const { args, rest: command, flag, has, stdin, keyboard } = call;
  const [name] = args;
  if (name === undefined) throw new Error("pod, type/name or --filename must be specified");
  if (args.length > 1) {
    throw new Error(
      "exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead",
    );
  }
  if (command.length === 0)
    throw new Error("you must specify at least one command for the container");
  const hasStdin = has("stdin");
  if (
    command.length === 1 &&
    isShell(command[0]!) &&
    !(hasStdin && (keyboard ?? stdin) !== undefined)
  ) {
    throw new ExplainedError({
      en: `the shell would end at once, because it has no input. Run "kubectl exec -it ${name} -- sh" in the foreground, or pass the commands: kubectl exec ${name} -- sh -c 'env; ls /'`,
      zh: `这个 shell 没有输入，会立即退出。请在前台运行 kubectl exec -it ${name} -- sh，或者直接传入命令：kubectl exec ${name} -- sh -c 'env; ls /'`,
    });
  }
  const [target] = await targets(call, [name.includes("/") ? name : `pods/${name}`]);
  const { path, object: pod } = await podOf(call, target!);
  const { phase } = pod.status ?? {};
  if (phase === "Succeeded" || phase === "Failed")
    throw new Error(`cannot exec into a container in a completed pod; current phase is ${phase}`);
  const exitCode = await connect(call, {
    path: `${path}/exec`,
    container: flag("container") ?? defaultContainer(call, pod),
    hasStdin,
    hasTty: hasStdin && has("tty") && canUseTty(call),
    query: command.map((word) => ["command", word]),
  });
  if (exitCode !== 0)
    throw new ExitError(`command terminated with exit code ${exitCode}`, exitCode);
}

export const execCommands: Commands = {
  exec: {
    summary: { en: "Run a command in a container", zh: "在容器中执行命令" },
    usage: "[-it] POD|TYPE/NAME -- COMMAND [ARG…]",
    flags: "container|c= stdin|i tty|t quiet|q",
    run: exec,
  },
};
