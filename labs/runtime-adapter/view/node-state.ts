import type { Json } from "@/lib/sim";
import { fieldsOf, objectsOf, type Fields } from "@/lib/ui/trace-viewer/read-json";

export interface ShownContainer {
  readonly name: string;
  /** Docker's words, which the CRI runtime uses in its state, too: created, running, exited. */
  readonly state: string;
}

export interface ShownPod {
  readonly name: string;
  readonly ready: boolean;
  readonly ip: string;
  readonly containers: readonly ShownContainer[];
}

export interface ShownNode {
  readonly pods: readonly ShownPod[];
  /** Containers that share no pod's network. */
  readonly others: readonly ShownContainer[];
}

/**
 * What an engine or a runtime has on its node, from its state in a trace. Docker knows no pods: there a sandbox is a container whose name says so, or
 * whose network others share.
 */
export function nodeOf(state: Json | undefined): ShownNode {
  const containers = listOf(state, "containers");
  const sandboxes = listOf(state, "sandboxes");
  const owners = new Set(containers.map(({ sandbox }) => sandbox));
  const isSandbox = ({ id, name }: Fields) => owners.has(id) || String(name).startsWith("k8s_POD_");
  const pausing = containers.filter(isSandbox).map(({ id, name, state: is, ip }) => ({
    id,
    name: String(name).split("_")[2] ?? String(name),
    ready: is === "running",
    ip,
  }));
  const pods = [
    ...sandboxes.map(({ id, name, state: is, ip }) => ({ id, name, ready: is === "ready", ip })),
    ...pausing,
  ];
  return {
    pods: pods.map(({ id, name, ready, ip }) => ({
      name: String(name),
      ready,
      ip: String(ip ?? ""),
      containers: containers.filter(({ sandbox }) => sandbox === id).map(shown),
    })),
    others: containers
      .filter(
        (container) => !isSandbox(container) && !pods.some(({ id }) => id === container.sandbox),
      )
      .map(shown),
  };
}

/** `k8s_app_web_default_<uid>_0` is the container app. */
function shown({ name, state }: Fields): ShownContainer {
  const parts = String(name).split("_");
  return {
    name: (parts[0] === "k8s" ? parts[1] : undefined) ?? String(name),
    state: String(state),
  };
}

function listOf(state: Json | undefined, field: string): Fields[] {
  return objectsOf(fieldsOf(state)[field]).filter((each) => "id" in each);
}
