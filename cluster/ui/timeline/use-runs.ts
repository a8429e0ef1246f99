import { useEffect, useState, useSyncExternalStore } from "react";
import type { Status } from "@/cluster/session/worker/protocol";
import type { Moment } from "@/cluster/session/timeline/history";
import type { PanelProps } from "../store/store";
import { Runs, type RunServices, type RunsState } from "./runs";

export interface RunsProps extends PanelProps {
  readonly runs: Runs;
  readonly view: RunsState;
}

/** Whether the page shows something other than the original's present, whose clock must then stand still. */
export const isAway = ({ moment, shown, compared }: RunsState): boolean =>
  (moment ?? shown ?? compared) !== undefined;

export function statusAt({ snapshot, grade, incident, prompt }: Moment): Status {
  const idle = { isBooting: false, isBusy: false, isUrgent: false, draft: undefined };
  return { ...idle, snapshot, grade, incident, prompt };
}

/** Takes the original run, and returns what the panels draw: that run or a branch, now or at the selected moment. */
export function useRuns(original: PanelProps, services: RunServices): RunsProps {
  const { locale } = original;
  const [runs] = useState(() => new Runs(original.store, services, locale));
  const view = useSyncExternalStore(runs.subscribe, runs.state, runs.state);
  useEffect(() => runs.start(), [runs]);
  const { store } = runs;
  const { notes, visit, access } = original.state;
  const { moment } = view;
  const state = {
    ...(store === original.store
      ? original.state
      : { ...store.state(), notes, visit, isBranch: true }),
    ...(moment && { moment, status: statusAt(moment), verification: undefined }),
    access,
  };
  return { runs, view, store, state, locale };
}
