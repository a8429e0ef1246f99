import type { Container, ContainerStatus, Pod } from "@reconcile/api";
import { withFlags, type Commands, type Invocation } from "./command";
import { defaultContainer, podOf } from "./logs";
import { canUseTty, connect } from "./remote-command";
import { targets, type Target } from "./targets";
import { poll } from "./waiting";

/** The flags of the commands that attach to a container, in the format of `Command.flags`. */
export const attaching = "stdin|i tty|t quiet|q pod-running-timeout=";

export const containersOf = ({ spec }: Pod): Container[] =>
  [spec?.containers, spec?.initContainers, spec?.ephemeralContainers].flatMap((list) => list ?? []);

export const statusOf = ({ status }: Pod, container: string): ContainerStatus | undefined =>
  [status?.containerStatuses, status?.initContainerStatuses, status?.ephemeralContainerStatuses]
    .flatMap((list) => list ?? [])
    .find(({ name }) => name === container);

/** Whether `run` or `debug` attaches to the container that it creates. */
export function wantsAttach({ flag, has }: Invocation): boolean {
  if (has("tty") && !has("stdin"))
    throw new Error("-i/--stdin is required for containers with -t/--tty=true");
  return has(flag("attach") === undefined ? "stdin" : "attach");
}

/** @param isNew the container was created for this session, which therefore shows its whole output */
async function attach(
  call: Invocation,
  { path, name, object: pod }: Target<Pod>,
  containerName: string,
  isNew: boolean,
): Promise<void> {
  const container = containersOf(pod).find((one) => one.name === containerName);
  if (!container) {
    throw new Error(
      `cannot attach to the container: container ${containerName} not found in pod ${name}`,
    );
  }
  const inform = (line: string) => call.has("quiet") || call.warn(line);
  if (call.has("tty") && !container.tty)
    inform(`error: Unable to use a TTY - container ${containerName} did not allocate one`);
  const isRunning = statusOf(pod, containerName)?.state?.running !== undefined;
  const hasStdin = call.has("stdin") && Boolean(container.stdin) && isRunning;
  const hasTty = hasStdin && Boolean(container.tty) && canUseTty(call);
  if (isRunning) {
    inform(
      "All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.",
    );
    inform("If you don't see a command prompt, try pressing enter.");
  }
  await connect(call, {
    path: `${path}/attach`,
    container: containerName,
    hasStdin,
    hasTty,
    query: isNew ? [["logs", "true"]] : [],
  });
  if (call.has("quiet") || !hasTty || pod.spec?.restartPolicy !== "Always") return;
  const attachCommand = `'kubectl attach ${name} -c ${containerName} -i -t'`;
  call.print(
    pod.spec.ephemeralContainers?.some((one) => one.name === containerName)
      ? `Session ended, the ephemeral container will not be restarted but may be reattached using ${attachCommand} if it is still running`
      : `Session ended, resume using ${attachCommand} command when the pod is running`,
  );
}

/** Reads a pod until `isDone` holds for it or `--pod-running-timeout` runs out. */
export async function waitForPod(
  call: Invocation,
  { path }: Target,
  isDone: (pod: Pod) => boolean,
): Promise<Pod> {
  let pod: Pod = {};
  const timeout = call.flag("pod-running-timeout") ?? "1m";
  await poll(
    withFlags(call, { timeout }),
    async () => isDone((pod = await call.api.json<Pod>("GET", path))),
    { period: 250 },
  );
  return pod;
}

/** Waits until a new container has started, and attaches to it. */
export async function attachWhenStarted(
  call: Invocation,
  target: Target,
  container: string,
): Promise<void> {
  const reported = new Set<string>();
  const object = await waitForPod(call, target, (pod) => {
    const { state, lastState } = statusOf(pod, container) ?? {};
    const { message } = state?.waiting ?? {};
    if (state?.running ?? state?.terminated ?? lastState?.terminated) return true;
    if (message && !reported.has(message) && !call.has("quiet"))
      call.warn(`Warning: container ${container}: ${message}`);
    reported.add(message ?? "");
    return false;
  });
  await attach(call, { ...target, object }, container, true);
}

export const attachCommands: Commands = {
  attach: {
    summary: { en: "Connect to a container's main process", zh: "连接到容器的主进程" },
    usage: "[-it] POD|TYPE/NAME",
    flags: `container|c= ${attaching}`,
    async run(call) {
      const { args } = call;
      if (args.length === 0) throw new Error("at least 1 argument is required for attach");
      const isPodName = args.length === 1 && !args[0]!.includes("/");
      const [target] = await targets(call, isPodName ? ["pods", ...args] : args);
      const pod = await podOf(call, target!);
      const { phase } = pod.object.status ?? {};
      if (phase === "Succeeded" || phase === "Failed")
        throw new Error(`cannot attach a container in a completed pod; current phase is ${phase}`);
      await attach(call, pod, call.flag("container") ?? defaultContainer(call, pod.object), false);
    },
  },
};
