import type { Container, Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import type { Context, Modules } from "./student";

type Status = Parameters<Modules["actions"]["computePodActions"]>[1];
type Actions = ReturnType<Modules["actions"]["computePodActions"]>;
type ProbeType = "startup" | "liveness" | "readiness";

export interface SeenNode {
  /** `ready 0`: state and attempt. The newest first; none unless given. */
  readonly sandboxes?: readonly string[];
  /** `running`, `exited 1`, `created`, `unknown`, by the container's name. ` before`: in the sandbox before the newest. Several containers of one name are separated by commas, the newest first. */
  readonly containers?: Readonly<Record<string, string>>;
  /** What was started from another image than the manifest has now. */
  readonly outdated?: readonly string[];
  /** `liveness failure`, by the container's name. */
  readonly probes?: Readonly<Record<string, string>>;
}

/** A pod's manifest in short: containers by name, and whatever else of its spec. */
export function manifest(
  containers: readonly (string | Container)[],
  spec: Partial<NonNullable<Pod["spec"]>> = {},
  metadata: Pod["metadata"] = {},
): Pod {
  return frozen({
    metadata: { name: "web", namespace: "default", uid: "uid-web", ...metadata },
    spec: { containers: containers.map(containerOf), ...spec },
  });
}

export function containerOf(container: string | Container): Container {
  return typeof container === "string"
    ? { name: container, image: "web:1" }
    : { image: "web:1", ...container };
}

export function sidecar(name: string, more: Partial<Container> = {}): Container {
  return { name, image: "web:1", restartPolicy: "Always", ...more };
}

/** The status that the runtime reports. Ids are made of names: container `app` has the id `id-app`, and the one before it `id-app-1`. */
export function runtimeStatus({
  sandboxes = [],
  containers = {},
  outdated = [],
}: SeenNode): Status {
  const list = sandboxes.map((text) => {
    const [state = "", attempt = "0"] = text.split(" ");
    const ready = state === "ready";
    return {
      id: `sandbox-${attempt}`,
      state: ready ? ("ready" as const) : ("notReady" as const),
      attempt: Number(attempt),
      ip: ready ? "10.244.1.2" : "",
      hostNetwork: false,
    };
  });
  return frozen({
    sandboxes: list,
    containers: Object.entries(containers).flatMap(([name, history]) =>
      history.split(", ").map((text, age) => {
        const words = text.split(" ");
        return {
          id: age === 0 ? `id-${name}` : `id-${name}-${age}`,
          name,
          sandboxId: words.includes("before") ? "sandbox-before" : (list[0]?.id ?? ""),
          state: words[0] as "running",
          exitCode: words[0] === "exited" ? Number(words[1]) : 0,
          image: outdated.includes(name) ? "web:0" : "web:1",
          imageRef: "sha256:a1",
          restartCount: 0,
          startedAt: 0,
          finishedAt: 0,
        };
      }),
    ),
  });
}

/** Each case is a situation in English and in Chinese, the pod, the node, and the actions that should follow. */
export function expectDecisions(
  t: Context,
  ...cases: readonly (readonly [en: string, zh: string, Pod, SeenNode, string[]])[]
): void {
  for (const [en, zh, pod, seen, expected] of cases) {
    t.expect(decide(t, pod, seen), {
      en: `${en}. computePodActions returned the wrong actions`,
      zh: `${zh}。computePodActions 返回的动作不正确`,
    }).toEqual(expected);
  }
}

/** A node with a ready sandbox and these containers. */
export function inSandbox(containers: SeenNode["containers"] = {}, more: SeenNode = {}): SeenNode {
  return { sandboxes: ["ready 0"], containers, ...more };
}

/** What the student's kubelet decides to do, in words. The node that it sees is in the trace. */
export function decide(t: Context, pod: Pod, seen: SeenNode): string[] {
  const sim = t.sim();
  sim.state("containerd", shown(pod, runtimeStatus(seen)));
  const decided = decisionOf(t.student, pod, seen);
  sim.state("kubelet", { decides: decided });
  return decided;
}

/** What these modules decide, in words. */
export function decisionOf(
  { actions, probe_results: { ProbeResults } }: Modules,
  pod: Pod,
  seen: SeenNode,
): string[] {
  const probes = {
    startup: new ProbeResults(),
    liveness: new ProbeResults(),
    readiness: new ProbeResults(),
  };
  for (const [name, text] of Object.entries(seen.probes ?? {})) {
    const [type, result] = text.split(" ");
    probes[type as ProbeType].set(`id-${name}`, result as "success");
  }
  return inWords(pod, actions.computePodActions(pod, runtimeStatus(seen), probes));
}

function inWords({ spec }: Pod, actions: Actions): string[] {
  const names = (list: readonly Container[] = [], indexes: readonly number[], what: string) =>
    indexes.map((i) => `start ${what}${list[i]?.name ?? `number ${i}, which does not exist`}`);
  const words = [
    // The end of the pod includes every container, so it makes no difference which are named as well.
    ...(actions.killPod
      ? ["stop the pod"]
      : actions.containersToKill.map(({ id, reason }) => `stop ${id.slice(3)} (${reason})`).sort()),
    ...(actions.createSandbox ? [`create sandbox ${actions.attempt}`] : []),
    ...names(spec?.ephemeralContainers, actions.ephemeralContainersToStart, ""),
    ...names(spec?.initContainers, actions.initContainersToStart, "init container "),
    ...names(spec?.containers, actions.containersToStart, ""),
  ];
  return words.length === 0 ? ["nothing"] : words;
}

/** The node as containerd would show it. */
function shown({ metadata }: Pod, { sandboxes, containers }: Status) {
  return {
    sandboxes: sandboxes.map(({ id, state, ip }) => ({
      id,
      name: metadata?.name ?? "",
      state: state === "ready" ? "ready" : "not ready",
      ip,
    })),
    containers: containers.map(({ id, name, state, image, sandboxId }) => ({
      id,
      name,
      image,
      state,
      ip: "",
      sandbox: sandboxId,
    })),
  };
}
