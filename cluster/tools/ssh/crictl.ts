/** crictl on a machine. It needs neither the API server nor the kubelet. */
import type { HttpResponse, Pod } from "@reconcile/api";
import { podNameLabel, podNamespaceLabel, podUidLabel } from "@/labs/kubelet/solution/pod_config";
import { logOf } from "@/cluster/live/machines/component-log";
import { podNameOf, staticPodsOf } from "@/cluster/live/machines/layout";
import { containerIdOf } from "@/cluster/live/machines/mirror-pods";
import { containerLogs } from "@/cluster/kubernetes/node/kubelet/containers";
import { logResponse } from "@/cluster/kubernetes/node/kubelet/log-response";
import type { Call } from "@/cluster/shell/process";
import { alignColumns } from "../kubectl/output";
import { formatTimeAgo, printLines, type MachineCommand, type Remote } from "./machine-command";

interface Container {
  readonly id: string;
  readonly image: string;
  readonly createdAt: number;
  readonly state: string;
  readonly name: string;
  readonly attempt: number;
  readonly pod: string;
  readonly namespace: string;
  log(url: string): HttpResponse | Promise<HttpResponse>;
  stop(): void | Promise<void>;
}

function staticContainers({ live, machine }: Remote): Container[] {
  return staticPodsOf(live.cluster, machine).flatMap((pod) =>
    (live.recorder.runs.get(pod.process) ?? []).map((run) => ({
      id: containerIdOf(pod, run),
      image: pod.image,
      createdAt: run.startedAt,
      state: run.finishedAt === undefined ? "Running" : "Exited",
      name: pod.component,
      attempt: run.attempt,
      pod: podNameOf(pod),
      namespace: "kube-system",
      log: (url) => logResponse(url, live.sim.clock, logOf(pod, run)),
      stop: () => live.faults.kill(pod.process),
    })),
  );
}

const states: Readonly<Record<string, string>> = {
  CONTAINER_CREATED: "Created",
  CONTAINER_RUNNING: "Running",
  CONTAINER_EXITED: "Exited",
};

async function podContainers({ live, machine }: Remote): Promise<Container[]> {
  const node = live.cluster.machines.get(machine);
  if (!node) return [];
  return (await node.runtime.listContainers()).map(({ id, metadata, labels, ...one }) => {
    const name = labels[podNameLabel] ?? "";
    const namespace = labels[podNamespaceLabel] ?? "";
    const pod: Pod = live.stored.get(`pods/${namespace}`, name) ?? {};
    const uid = labels[podUidLabel];
    return {
      id,
      namespace,
      pod: name,
      name: metadata.name,
      attempt: metadata.attempt,
      image: one.image.image,
      createdAt: one.createdAt,
      state: states[one.state] ?? "Unknown",
      log: (url) =>
        containerLogs(
          url,
          node,
          live.sim.clock,
          { ...pod, metadata: { name, uid } },
          metadata.name,
          id,
        ),
      stop: () => node.runtime.stopContainer(id, 0),
    };
  });
}

const containersOn = async (remote: Remote) =>
  [...staticContainers(remote), ...(await podContainers(remote))].sort(
    (a, b) => b.createdAt - a.createdAt,
  );

/** @param prefix the start of a container's id */
async function find(prefix: string | undefined, remote: Remote): Promise<Container> {
  if (!prefix)
    throw new remote.sh.CommandError("ID cannot be empty. List the IDs with crictl ps -a");
  const [found, another] = (await containersOn(remote)).filter(({ id }) => id.startsWith(prefix));
  if (found && !another) return found;
  throw new remote.sh.CommandError(
    `${found ? "more than one" : "no"} container has an ID that starts with "${prefix}". List the IDs with crictl ps -a`,
  );
}

async function ps(call: Call, remote: Remote): Promise<void> {
  const { options } = remote.sh.parseOptions(call.args, "a|all q|quiet l|latest name= s|state=");
  const [state = options.has("a") ? undefined : "running"] = options.get("s") ?? [];
  const name = options.get("name")?.[0] ?? "";
  if (!/^[\w-]*$/.test(name)) throw new remote.sh.NotSimulated("a regular expression in --name");
  const found = (await containersOn(remote))
    .filter(
      (one) =>
        one.name.includes(name) && (!state || one.state.toLowerCase() === state.toLowerCase()),
    )
    .slice(0, options.has("l") ? 1 : undefined);
  if (options.has("q")) {
    return printLines(
      call,
      found.map(({ id }) => id),
    );
  }
  const rows = found.map((one) => [
    ...[one.id.slice(0, 13), one.image.replace(/^.*\//, ""), formatTimeAgo(remote, one.createdAt)],
    ...[one.state, one.name, String(one.attempt), one.pod, one.namespace],
  ]);
  const header = ["CONTAINER", "IMAGE", "CREATED", "STATE", "NAME", "ATTEMPT", "POD", "NAMESPACE"];
  printLines(call, [alignColumns([header, ...rows])]);
}

async function logs(call: Call, remote: Remote): Promise<void> {
  const { sh } = remote;
  const { options, operands } = sh.parseOptions(call.args, "f|follow t|timestamps tail=");
  const [tail = "-1"] = options.get("tail") ?? [];
  const lines = sh.numberOf(tail) < 0 ? "" : `&tailLines=${sh.numberOf(tail)}`;
  const container = await find(operands[0], remote);
  if (container.state === "Created") return;
  const { body } = await container.log(
    `?follow=${options.has("f")}&timestamps=${options.has("t")}${lines}`,
  );
  if (typeof body === "string") return call.stdout(body);
  try {
    for (let text; (text = await call.signals.during(body.read())) !== undefined;)
      call.stdout(text);
  } finally {
    body.close();
  }
}

async function stop(call: Call, remote: Remote): Promise<void> {
  const { operands } = remote.sh.parseOptions(call.args, "");
  for (const prefix of operands.length > 0 ? operands : [undefined]) {
    const container = await find(prefix, remote);
    if (container.state === "Running") {
      call.terminal?.onChange?.();
      await call.signals.during(Promise.resolve(container.stop()));
    }
    printLines(call, [prefix!]);
  }
}

const verbs = new Map([
  ["ps", ps],
  ["logs", logs],
  ["stop", stop],
]);

export const crictl: MachineCommand = (call, remote) => {
  const [verb = "", ...args] = call.args;
  const run = verbs.get(verb);
  if (!run) throw new remote.sh.NotSimulated(`crictl ${verb} (use ps, logs or stop)`);
  return run({ ...call, args }, remote);
};
