import type { Pod, Service } from "@reconcile/api";
import type { Reply } from "@/cluster/basics/protocols/client";
import { execMediaType, type ForwardedRequest } from "@/cluster/basics/protocols/exec-protocol";
import { messageOf } from "@/lib/contract/message-of";
import { containersOf } from "./attach";
import type { Commands, Invocation } from "./command";
import { podOf } from "./logs";
import { targets, type Target } from "./targets";

/** Where the search for a free local port begins. */
const firstFreePort = 40_000;

const foregroundHint = {
  en: '(This terminal has one window. To use the port, press Ctrl+C and run the command again with " &" at its end.)',
  zh: "（这个终端只有一个窗口。要使用这个端口，请按 Ctrl+C，在命令末尾加上 & 后重新运行。）",
};

function portNumber(text: string, side: string): number {
  if (!/^\d{1,5}$/.test(text) || Number(text) > 65_535)
    throw new Error(`error parsing ${side} port '${text}'`);
  return Number(text);
}

function namedPort(pod: Pod, name: string): number {
  const found = containersOf(pod)
    .flatMap(({ ports = [] }) => ports)
    .find((port) => port.name === name);
  if (!found) throw new Error(`Pod '${pod.metadata?.name}' does not have a named port '${name}'`);
  return found.containerPort;
}

/** Reads `8080`, `8080:80`, `:80` or `8080:http`. For a Service, the remote port is one of its ports. A local port of 0 means any. */
function portsOf(text: string, target: Target, pod: Pod): { local: number; remote: number } {
  const [first = "", second, more] = text.split(":");
  if (more !== undefined) throw new Error(`invalid port format '${text}'`);
  const wanted = second ?? first;
  const isNumber = /^\d+$/.test(wanted);
  const localFor = (port: number) =>
    second === undefined ? port : portNumber(first || "0", "local");
  if (target.resource.kind !== "Service") {
    const remote = isNumber ? portNumber(wanted, "remote") : namedPort(pod, wanted);
    if (remote === 0) throw new Error("remote port must be > 0");
    return { local: localFor(remote), remote };
  }
  const { spec } = target.object as Service;
  const found = spec?.ports?.find(({ name, port }) => (isNumber ? String(port) : name) === wanted);
  if (!found) {
    throw new Error(
      isNumber
        ? `Service ${target.name} does not have a service port ${wanted}`
        : `Service '${target.name}' does not have a named port '${wanted}'`,
    );
  }
  const { port, targetPort = port } = found;
  const remote = spec?.clusterIP === "None" ? port : targetPort;
  return {
    local: localFor(port),
    remote: typeof remote === "string" ? namedPort(pod, remote) : remote,
  };
}

/** Like kubectl, it stays with the pod that it chose first, and ends when a connection to that pod fails. */
async function portForward(call: Invocation): Promise<void> {
  const [name = "", ...wanted] = call.args;
  if (wanted.length === 0)
    throw new Error("TYPE/NAME and list of ports are required for port-forward");

  const [target] = await targets(call, [name.includes("/") ? name : `pods/${name}`]);
  const { path, object: pod } = await podOf({ ...call, warn: () => {} }, target!);
  const pairs = wanted.map((text) => portsOf(text, target!, pod));
  if (pod.status?.phase !== "Running") {
    throw new Error(
      `unable to forward port because pod is not running. Current status=${pod.status?.phase}`,
    );
  }

  const post = (body?: ForwardedRequest) =>
    call.api.send("POST", `${path}/portforward`, { accept: execMediaType, body });
  await post().catch((error: unknown) => {
    throw new Error(`error upgrading connection: ${messageOf(error)}`, { cause: error });
  });

  let disconnect = () => {};
  const disconnected = new Promise<void>((resolve) => (disconnect = resolve));

  async function forward(local: number, port: number, page: string): Promise<Reply> {
    call.print(`Handling connection for ${local}`);
    try {
      const reply = JSON.parse(
        String(await post({ uid: pod.metadata?.uid, port, path: page })),
      ) as Reply;
      if (!reply.failure) return reply;
      throw new Error(
        `failed to connect to localhost:${port} inside namespace: dial tcp4 127.0.0.1:${port}: connect: connection refused`,
      );
    } catch (error) {
      call.warn(
        `an error occurred forwarding ${local} -> ${port}: error forwarding port ${port} to pod ${pod.metadata?.name}: ${messageOf(error)}`,
      );
      disconnect();
      return { failure: "closed" };
    }
  }

  const listening = pairs.filter(({ local: asked, remote }) => {
    let local = asked || firstFreePort;
    for (; !call.listen(local, (page) => forward(local, remote, page)); local++) {
      if (asked === 0) continue;
      call.warn(
        `Unable to listen on port ${local}: listen tcp4 127.0.0.1:${local}: bind: address already in use`,
      );
      return false;
    }
    for (const address of ["127.0.0.1", "[::1]"])
      call.print(`Forwarding from ${address}:${local} -> ${remote}`);
    return true;
  });

  if (listening.length === 0) {
    const list = pairs.map(({ local, remote }) => `{${local} ${remote}}`).join(" ");
    throw new Error(`unable to listen on any of the requested ports: [${list}]`);
  }

  if (call.keyboard) call.warn(foregroundHint[call.locale]);
  await disconnected;
  throw new Error("lost connection to pod");
}

export const portForwardCommands: Commands = {
  "port-forward": {
    summary: {
      en: "Let curl reach a pod at a port of localhost",
      zh: "把 localhost 的端口转发到 Pod，供 curl 访问",
    },
    usage: "POD|TYPE/NAME [LOCAL_PORT:]REMOTE_PORT… &",
    flags: "",
    run: portForward,
  },
};
