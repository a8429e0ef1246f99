import type { Json, Trace, TraceEvent } from "@/lib/sim";

/** One call of `onEvent`, as behaviours/controller-process.ts shows it. */
export interface Call {
  readonly event: string;
  readonly delivery?: number;
  readonly writes: readonly string[];
  readonly error?: string;
}

export interface ControllerState {
  readonly "now handling"?: string;
  readonly "waiting for onEvent"?: readonly string[];
  readonly "lost on the way"?: readonly string[];
  readonly calls?: number;
  readonly "last call"?: Call;
}

export interface Cluster {
  readonly desired: number;
  readonly pods: readonly {
    readonly name: string;
    readonly ending: boolean;
    readonly ready?: boolean;
  }[];
  /** Ready pods that are gone. */
  readonly deleted?: readonly string[];
}

/** What behaviours/scene.ts puts into the API server's state. */
export function clusterOf(state: Json | undefined): Cluster | undefined {
  const { shows } = (state ?? {}) as {
    readonly shows?: { desired: number | null } & Omit<Cluster, "desired">;
  };
  return (
    shows?.pods && { desired: shows.desired ?? 0, pods: shows.pods, deleted: shows.deleted ?? [] }
  );
}

export function controllerOf(state: Json | undefined): ControllerState {
  return (state ?? {}) as ControllerState;
}

/** A pod is added and deleted only once, so two such events of one name are the same event. Two MODIFIED events may differ. */
export function happensOnce(event: string): boolean {
  return /^(ADDED|DELETED) /.test(event);
}

export function writesOf({ writes }: Call, start: string): readonly string[] {
  return writes.filter((line) => line.startsWith(start));
}

interface EndedCall extends Call {
  /** Index of the event at which it had ended. */
  readonly index: number;
  readonly from: number;
  readonly to: number;
  /** How many pods too many there were by then; negative if too few. */
  readonly surplus: number;
  /** It deleted a ready pod, and left one that is not ready. */
  readonly isOutOfOrder: boolean;
}

export function callsOf({ events }: Trace): EndedCall[] {
  const calls: EndedCall[] = [];
  let cluster: Cluster = { desired: 0, pods: [] };
  let before: ControllerState = {};
  let began: number | undefined;
  events.forEach(({ kind, process, detail, time }, index) => {
    if (kind !== "state") return;
    if (process !== "controller") {
      cluster = clusterOf(detail) ?? cluster;
      return;
    }
    const now = controllerOf(detail);
    if (now["last call"] && now.calls !== before.calls) {
      const call = now["last call"];
      const left = cluster.pods.filter(({ ending }) => !ending);
      const deletesReady = writesOf(call, "delete pods").some((line) =>
        cluster.deleted?.some((name) => line.endsWith(`/${name}`)),
      );
      calls.push({
        ...call,
        index,
        from: began ?? time,
        to: time,
        surplus: left.length - cluster.desired,
        isOutOfOrder: deletesReady && left.some(({ ready }) => !ready),
      });
      began = undefined;
    }
    if (now["now handling"] || now["waiting for onEvent"]?.length) began ??= time;
    before = now;
  });
  return calls;
}

/** The call that was still running when the run ended, and since when. */
export function openCall(trace: Trace): { event: string; from: number } | undefined {
  let open: ReturnType<typeof openCall>;
  let calls: number | undefined;
  for (const { kind, process, detail, time } of trace.events) {
    if (kind !== "state" || process !== "controller") continue;
    const now = controllerOf(detail);
    const event = now["now handling"];
    if (event === undefined) open = undefined;
    else if (!open || now.calls !== calls) open = { event, from: time };
    calls = now.calls;
  }
  return open;
}

/** The limit of stage 7. */
const mostWrites = 10;

/**
 * Where a failed run went wrong: the first call since the last kubectl command that did too much, deleted the wrong pod or threw.
 * Otherwise it is the last call, but only if that left the wrong number of pods.
 */
function findWrongCall(trace: Trace): number | undefined {
  const command = trace.events.findLastIndex(({ kind }) => kind === "note");
  const calls = callsOf(trace).filter(({ index }) => index > command);
  const overdoes = (call: EndedCall) => {
    const created = writesOf(call, "create pods").length;
    const deleted = writesOf(call, "delete pods").length;
    return (
      Math.max(created, deleted) > mostWrites ||
      (created > 0 && call.surplus > 0) ||
      (deleted > 0 && call.surplus < 0)
    );
  };
  const last = calls.at(-1);
  const wrong =
    calls.find((call) => overdoes(call) || call.isOutOfOrder) ??
    calls.find(({ error }) => error) ??
    (last?.surplus === 0 ? undefined : last);
  return wrong?.index;
}

/** The viewer asks about every event, so each trace is searched only once. */
const wrongCalls = new WeakMap<Trace, number>();

export function endsWrongCall(event: TraceEvent, trace: Trace): boolean {
  if (!wrongCalls.has(trace)) wrongCalls.set(trace, findWrongCall(trace) ?? -1);
  return event === trace.events[wrongCalls.get(trace)!];
}
