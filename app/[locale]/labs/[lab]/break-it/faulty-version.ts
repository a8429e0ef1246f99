import { showBorrowed } from "@/lib/contract/borrowed-files";
import {
  type BreakIt,
  breakItId,
  breakItMinutes as minutes,
  breakItStage,
  type Bug,
  starterWith,
} from "@/lib/contract/break-it";
import type { WorkspaceLab } from "@/lib/ui/workspace/types";

export interface FaultyVersion extends Pick<Bug, "source" | "neededStages"> {
  /** The bug's number if it is for practice, and absent for the viewer's own bug. */
  readonly bug?: number;
  /** The numbers of the bugs that the viewer may open. */
  readonly openBugs: readonly number[];
  readonly lab: WorkspaceLab;
}

/** The exercise with one bug, as a lab for the workspace. It has nothing of the other bugs. */
export function faultyVersion(
  exercise: BreakIt,
  bug: Bug,
  isOwn: boolean,
  locale: string,
): Omit<FaultyVersion, "openBugs"> {
  const { version, title, files, groups, tests, api } = exercise;
  return {
    ...(!isOwn && { bug: bug.number }),
    ...(bug.source && { source: bug.source }),
    neededStages: bug.neededStages,
    lab: {
      version,
      title,
      files,
      groups,
      tests,
      api,
      minutes,
      id: breakItId(exercise.lab, isOwn ? undefined : bug.number),
      isBreakIt: true,
      built: bug.debrief,
      stages: { [breakItStage]: minutes },
      points: 0,
      starter: starterWith(exercise, bug),
      given: {
        ...(locale === "zh" && exercise.translated.zh),
        ...showBorrowed(exercise.borrowed, locale === "zh" ? "zh" : "en"),
      },
      fuel: { limit: exercise.fuel },
    },
  };
}
