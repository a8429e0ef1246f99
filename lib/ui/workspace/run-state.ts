import type { FinishedRun } from "@/lib/contract/work";

/**
 * idle ──start──▶ running ──finished──▶ reported
 *                    │  ▲                   │
 *                 stopped └──────start──────┘      (a start while running supersedes the run before it)
 *
 * `last` is the newest finished run: its results stay in view while the next run is under way or after it was cancelled.
 */
export type RunState =
  | { readonly phase: "idle" }
  | { readonly phase: "running"; readonly id: number; readonly last?: FinishedRun }
  | {
      readonly phase: "cancelled";
      readonly id: number;
      readonly last?: FinishedRun;
      /** How far the run got. It arrives a moment after the stop, and is never stored. */
      readonly unfinished?: FinishedRun;
    }
  | {
      readonly phase: "reported";
      readonly last: FinishedRun;
      /** Set if the run is from an earlier visit. */
      readonly isRestored?: true;
    };

export type RunEvent =
  | { readonly type: "start"; readonly id: number }
  | { readonly type: "restored"; readonly run: FinishedRun }
  | { readonly type: "finished"; readonly id: number; readonly run: FinishedRun }
  | { readonly type: "stopped"; readonly id: number };

export function lastRun(state: RunState): FinishedRun | undefined {
  return state.phase === "idle" ? undefined : state.last;
}

export function runReducer(state: RunState, event: RunEvent): RunState {
  const last = lastRun(state);
  // The results of the last visit come late, and only where there are none yet.
  if (event.type === "restored") {
    if (state.phase !== "idle") return state;
    return { phase: "reported", last: event.run, isRestored: true };
  }
  if (event.type === "start") return { phase: "running", id: event.id, ...(last && { last }) };
  // News of a run that was superseded changes nothing.
  if (!("id" in state) || state.id !== event.id) return state;
  if (event.type === "finished" && event.run.report.stop?.code === "cancelled")
    return { ...state, phase: "cancelled", unfinished: event.run };
  if (state.phase === "cancelled") return state;
  if (event.type === "stopped") return { ...state, phase: "cancelled" };
  return { phase: "reported", last: event.run };
}
