import type { Random, RuntimeService } from "@reconcile/api";
import { RpcError } from "@reconcile/api";
import { containerOf, sandboxOf } from "./node-scene";

/** One call, of a pod or of a container in it. What has no id yet is called by one that never existed. */
interface Call {
  readonly verb: (typeof verbs)[number];
  readonly pod: string;
  readonly container: string;
}

const verbs = [
  "runPodSandbox",
  "createContainer",
  "startContainer",
  "stopContainer",
  "removeContainer",
  "stopPodSandbox",
  "removePodSandbox",
  "podSandboxStatus",
  "containerStatus",
] as const;

export function drawCalls(random: Random, count: number): Call[] {
  return Array.from({ length: count }, () => ({
    // More beginnings than endings, so that there is something to end.
    verb: random.pick([...verbs, ...verbs.slice(0, 3), ...verbs.slice(0, 3)]),
    pod: random.pick(["web", "db"]),
    container: random.pick(["app", "sidecar"]),
  }));
}

/** Makes the calls, and tells after each how it ended and what the runtime then lists. */
export async function play(cri: RuntimeService, calls: readonly Call[]): Promise<string[]> {
  const ids = new Map<string, string>();
  const told: string[] = [];
  for (const { verb, pod, container } of calls) {
    const name = `${pod}/${container}`;
    const sandbox = ids.get(pod) ?? "gone";
    const id = ids.get(name) ?? "gone";
    // The CRI says nothing of a second start, nor of one in a sandbox that has ended.
    if (verb === "startContainer" && !(await canStart(cri, sandbox, id))) continue;
    let ended = "no error";
    try {
      if (verb === "runPodSandbox") ids.set(pod, await cri.runPodSandbox(sandboxOf(pod)));
      else if (verb === "createContainer")
        ids.set(name, await cri.createContainer(sandbox, containerOf(container), sandboxOf(pod)));
      else if (verb === "stopContainer") await cri.stopContainer(id, 1_000);
      else if (verb === "startContainer" || verb === "removeContainer") await cri[verb](id);
      else if (verb === "containerStatus") ended = (await cri.containerStatus(id)).state;
      else if (verb === "podSandboxStatus") ended = (await cri.podSandboxStatus(sandbox)).state;
      else await cri[verb](sandbox);
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      ended = error.code;
    }
    told.push(`${verb} ${name}: ${ended}`, ...(await listed(cri)));
  }
  return told;
}

async function canStart(cri: RuntimeService, sandbox: string, id: string): Promise<boolean> {
  const created = await cri.listContainers({ id, state: "CONTAINER_CREATED" });
  const ready = await cri.listPodSandbox({ id: sandbox, state: "SANDBOX_READY" });
  return created[0]?.podSandboxId === ready[0]?.id && created.length > 0;
}

async function listed(cri: RuntimeService): Promise<string[]> {
  const sandboxes = await cri.listPodSandbox();
  const containers = await cri.listContainers();
  const names = new Map(sandboxes.map(({ id, metadata }) => [id, metadata.name]));
  return [
    ...sandboxes.map(({ metadata, state }) => `  ${metadata.name} ${state}`),
    ...containers.map(
      ({ metadata, podSandboxId, state }) =>
        `  ${names.get(podSandboxId) ?? "?"}/${metadata.name} ${state}`,
    ),
  ].sort();
}
