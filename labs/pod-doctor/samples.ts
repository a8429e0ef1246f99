// Made-up pods and events in the formats that the kubelet and the scheduler use.
import type { ContainerState, ContainerStatus, Event, Pod, PodStatus } from "@reconcile/api";

export const image = "registry.example/web:2.1";

export const messages = {
  noTag: `Failed to pull image "${image}": failed to resolve reference: ${image}: not found`,
  noAccess: `Failed to pull image "${image}": failed to authorize: 403 Forbidden`,
  noSecret: 'secret "db-password" not found',
  noSecretFile: 'MountVolume.SetUp failed for volume "db" : secret "db-password" not found',
  mountTimeout: "Unable to attach or mount volumes: timed out waiting for the condition",
  noAddress: 'failed to setup network for sandbox "c41d": no IP addresses available in range set',
  liveness: "Container app failed liveness probe, will be restarted",
  readiness: "Readiness probe failed: HTTP probe failed with statuscode: 503",
  quota: 'Error creating: pods "mail-x7" is forbidden: exceeded quota: compute, requested: cpu=2',
} as const;

const at = (minute: number) => `2026-05-04T10:${String(minute).padStart(2, "0")}:00Z`;

export function container(
  state: ContainerState,
  more: Partial<ContainerStatus> = {},
): ContainerStatus {
  return { name: "app", image, imageID: "", ready: false, restartCount: 0, state, ...more };
}

/** A run that lasted from minute 10 to minute 20. */
export function exited(exitCode: number, reason = "Error", message = ""): ContainerState {
  return { terminated: { exitCode, reason, message, startedAt: at(10), finishedAt: at(20) } };
}

export const waiting = (reason: string, message = "") =>
  container({ waiting: { reason, message } });
export const pullBackOff = () => waiting("ImagePullBackOff", `Back-off pulling image "${image}"`);
export const crashing = (lastState: ContainerState) =>
  container({ waiting: { reason: "CrashLoopBackOff" } }, { lastState, restartCount: 5 });
export const running = (ready: boolean, lastState: ContainerState = {}) =>
  container({ running: { startedAt: at(21) } }, { ready, lastState });

export function event(reason: string, message: string, minute = 19): Event {
  const type = /^Failed|Unhealthy|NotReady/.test(reason) ? "Warning" : "Normal";
  return { metadata: {}, involvedObject: {}, type, reason, message, lastTimestamp: at(minute) };
}

/** A scheduled pod whose spec, phase and readiness follow from its containers. */
export function podWith(
  containerStatuses: ContainerStatus[],
  status: PodStatus = {},
  sidecar = false,
): Pod {
  const specOf = ({ name }: ContainerStatus) => ({ name, image });
  const started = containerStatuses.every((one) => !one.state?.waiting || one.restartCount > 0);
  return {
    metadata: { namespace: "shop", name: "web-1" },
    spec: {
      nodeName: "n1",
      containers: containerStatuses.map(specOf),
      initContainers: (status.initContainerStatuses ?? []).map((one) =>
        sidecar ? { ...specOf(one), restartPolicy: "Always" } : specOf(one),
      ),
    },
    status: {
      phase: started ? "Running" : "Pending",
      conditions: [
        { type: "PodScheduled", status: "True" },
        { type: "Ready", status: containerStatuses.every(({ ready }) => ready) ? "True" : "False" },
      ],
      containerStatuses,
      ...status,
    },
  };
}

export function unscheduled(message: string, reason = "Unschedulable"): Pod {
  const schedulingGates = reason === "SchedulingGated" ? [{ name: "example.com/budget" }] : [];
  return {
    metadata: { namespace: "shop", name: "web-1" },
    spec: { containers: [{ name: "app", image }], schedulingGates },
    status: {
      phase: "Pending",
      conditions: [{ type: "PodScheduled", status: "False", reason, message }],
    },
  };
}

/** The pods and events of a cluster, added one pod at a time. */
export class Snapshot {
  readonly pods: Pod[] = [];
  readonly events: Event[] = [];

  add(name: string, pod: Pod, events: readonly Event[] = [], nodeName = "n1"): this {
    const metadata = { namespace: "shop", name, uid: `uid-${name}` };
    this.pods.push({
      ...pod,
      metadata,
      ...(pod.spec?.nodeName ? { spec: { ...pod.spec, nodeName } } : {}),
    });
    for (const one of events) {
      this.events.push({
        ...one,
        involvedObject: { kind: "Pod", ...metadata, ...one.involvedObject },
      });
    }
    return this;
  }
}
