import { type GroupView, putFailureFirst, type ReportView } from "./view";

interface StageLayout {
  readonly listed: readonly GroupView[];
  /** The stages behind one fold, at the end of the list. */
  readonly folded: readonly GroupView[];
}

interface Situation {
  readonly onServer: boolean;
  readonly inExperiment: boolean;
}

/** Puts a report's stages in order, and folds away those that are not the student's concern now. */
export function layOutStages(view: ReportView, { onServer, inExperiment }: Situation): StageLayout {
  if (inExperiment) {
    // The student has broken the code on purpose, so that is no news.
    const groups = putFailureFirst(view).map((group) => ({
      ...group,
      isBroken: false,
      failsNewTests: false,
    }));
    return splitAt(groups, view.firstFailure ? 1 : 0);
  }

  const groups = onServer ? putFailureFirst(view) : view.groups;
  const lastBegun = groups.findLastIndex(
    ({ id, state, isKept }) => state !== "not-begun" || isKept || id === view.current?.id,
  );
  // The next stage stays in view, and a fold for a single stage would save nothing.
  const firstLater = lastBegun + 2;
  return splitAt(groups, groups.length - firstLater > 1 ? firstLater : groups.length);
}

function splitAt(groups: readonly GroupView[], index: number): StageLayout {
  return { listed: groups.slice(0, index), folded: groups.slice(index) };
}
